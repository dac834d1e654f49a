/** Publishes to a stream, and keeps the sequence numbers that JetStream confirms. */
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'nats';
import { observe } from 'schism/observe';

const servers = (process.env['NATS'] ?? '').split(',');
const options = { maxReconnectAttempts: -1, reconnectTimeWait: 250, waitOnFirstConnect: true };
const nats = await connect({ servers, ...options });
const stream = { name: 'orders', subjects: ['orders'], num_replicas: servers.length };
const booked: number[] = [];

const create = async () => (await nats.jetstreamManager({ timeout: 1000 })).streams.add(stream);

for (let order = 1; ; order++) {
  const sent = nats.jetstream({ timeout: 1000 }).publish('orders', `order ${order}`);
  const ack = await sent.catch(() => null);
  if (ack === null) await create().catch(() => {});
  else booked.push(ack.seq);
  observe({ booked });
  await sleep(500);
}
