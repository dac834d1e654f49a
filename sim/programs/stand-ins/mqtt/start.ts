/** Aedes as the broker; it speaks MQTT 3.1, 3.1.1 and 5. */
import { createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { Aedes } from 'aedes';
import { misused } from '../misuse.ts';
import { keepSessions, type Persistence } from './sessions.ts';
import type { MqttSettings } from './options.ts';

/** Other errors, such as a keep-alive that is late, are the network's. */
const BAD_PACKET = /invalid|malformed|cannot parse|not supported|not allowed|unacceptable/i;

/** Answers when the sessions of before are back; then it listens. */
export async function start({ port, sessions, directory }: MqttSettings): Promise<Server> {
  const broker = await Aedes.createBroker();
  if (sessions === 'disk') {
    const { persistence } = broker as unknown as { persistence: Persistence };
    await keepSessions(persistence, join(directory, 'sessions.jsonl'));
  }
  const complain = (client: { id: string | null }, error: Error) => {
    if (!BAD_PACKET.test(error.message)) return;
    misused(`${client.id ?? 'a client'} does not speak MQTT as it should: ${error.message}`);
  };
  broker.on('clientError', complain);
  broker.on('connectionError', complain);
  const server = createServer((socket) => void broker.handle(socket));
  server.on('close', () => broker.close());
  return server.listen(port);
}
