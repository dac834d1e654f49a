/** Writes to each server once. The large value is beyond the first window of HTTP/2. */
import assert from 'node:assert';
import { Redis } from 'ioredis';
import { connect } from 'nats';
import { member } from '../../../scenarios/servers/clients/etcd.ts';

const etcd = member('kv-1');
await etcd.put('a/1').value('ä');
await etcd.put('large').value('x'.repeat(300_000));
assert.equal((await etcd.get('large'))?.length, 300_000);
await new Redis({ host: 'cache-1', password: 'two words' }).set('k', 'ö');
const nats = await connect({ servers: 'bus' });
await (await nats.jetstreamManager()).streams.add({ name: 's', subjects: ['s'] });
await nats.jetstream().publish('s', 'hi');
