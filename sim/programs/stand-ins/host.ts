/** What the code that runs programs needs of the stand-ins. `index.ts` is what users import. */
export { optionsMessage } from './check/options.ts';
export type { Received } from './http/received.ts';
export { missingPeer } from './peers.ts';
export type { Statement } from './postgres/server/statements.ts';
export { decode, encode, errorField, int32, textAt } from './postgres/messages.ts';
export type { EtcdView } from './real/etcd.ts';
export { servers } from './real/index.ts';
export type { MongodbView } from './real/mongodb.ts';
export type { NatsView } from './real/nats.ts';
export { redisView } from './redis/view.ts';
export { afterSteps, repliesTo } from './postgres/host/after-setup.ts';
export { choosePostgres } from './postgres/host/index.ts';
export type { Mail } from './smtp/mailbox.ts';
