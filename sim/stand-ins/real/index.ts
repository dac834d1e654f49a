/** The ready-made servers, by the name that a scenario uses. */
import { etcdServer } from './etcd.ts';
import { natsServer } from './nats.ts';
import { redisServer, sentinelServer } from './redis.ts';
import type { Server } from './server.ts';

export const servers: Readonly<Record<string, Server<unknown>>> = {
  etcd: etcdServer,
  nats: natsServer,
  redis: redisServer,
  sentinel: sentinelServer,
};
