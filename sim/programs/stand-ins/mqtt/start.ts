/** An MQTT 3.1 and 3.1.1 broker, based on Aedes. */
import { createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { Aedes } from 'aedes';
import { misused } from '../misuse.ts';
import { unsupported } from '../unsupported.ts';
import { persistSessions, distinguishReleases, type Persistence } from './sessions.ts';
import type { MqttSettings } from './options.ts';

/** Errors that the client causes. The network may cause the others, such as a late keep-alive. */
const BAD_PACKET = /invalid|malformed|cannot parse|not supported|not allowed/i;

/** Restores the saved sessions, and then starts listening. */
export async function start({ port, sessions, directory }: MqttSettings): Promise<Server> {
  const broker = await Aedes.createBroker({
    preConnect(_client, { protocolVersion }, done) {
      // Aedes speaks it, but the saved sessions have neither its properties nor its expiry.
      if (protocolVersion === 5) unsupported('MQTT 5');
      done(null, protocolVersion !== 5);
    },
  });
  const { persistence } = broker as unknown as { persistence: Persistence };
  distinguishReleases(persistence);
  const path = join(directory, 'schism-mqtt.log');
  const commits = sessions === 'disk' ? await persistSessions(persistence, path) : undefined;
  const reportBadPacket = (client: { id: string | null }, error: Error) => {
    if (!BAD_PACKET.test(error.message)) return;
    misused(`${client.id ?? 'a client'} sent an invalid MQTT packet: ${error.message}`);
  };
  broker.on('clientError', reportBadPacket);
  broker.on('connectionError', reportBadPacket);
  const server = createServer((socket) => void broker.handle(commits?.guard(socket) ?? socket));
  server.on('close', () => broker.close());
  return server.listen(port);
}
