/** The ready-made servers, by the name that a scenario uses. */
import { etcdServer } from './etcd.ts';
import { mongodbServer } from './mongodb.ts';
import { mysqlServer } from './mysql.ts';
import { natsServer } from './nats.ts';
import { redisServer, sentinelServer } from './redis.ts';
import type { Server } from './server.ts';

export const servers: Readonly<Record<string, Server<unknown>>> = {
  etcd: etcdServer,
  mongodb: mongodbServer,
  mysql: mysqlServer,
  nats: natsServer,
  redis: redisServer,
  sentinel: sentinelServer,
};
