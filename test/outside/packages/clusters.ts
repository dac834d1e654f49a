/** Small clusters of published packages; their programs lie in `project/`. */

export interface Cluster {
  readonly server: string;
  readonly client: string;
  readonly hasRedis?: true;
  readonly duration?: string;
  /** What is printed beside the answers. */
  readonly prints?: readonly RegExp[];
}

const pair = (server: string, client = server) => ({
  server: `servers/${server}.js`,
  client: `clients/${client}.js`,
});
const peers = (name: string) => ({ server: `peers/${name}.js`, client: `peers/${name}.js` });

export const clusters: Readonly<Record<string, Cluster>> = {
  'express, compression, axios': { ...pair('express', 'axios'), prints: [/timeout of 400ms/] },
  'fastify, got': { ...pair('fastify', 'got'), prints: [/"hostname":"server".*request completed/] },
  'koa, undici': pair('koa', 'undici'),
  'hono, ky': pair('hono', 'ky'),
  'hapi, node-fetch': pair('hapi', 'node-fetch'),
  'NestJS, superagent': {
    server: 'nest/main.ts',
    client: 'clients/superagent.js',
    prints: [/Mapped \{\/square, POST\}/],
  },
  ws: pair('ws'),
  'socket.io': pair('socket-io'),
  'node-redis': { ...pair('node-redis'), hasRedis: true },
  BullMQ: { ...pair('bullmq'), hasRedis: true },
  yjs: peers('yjs'),
  automerge: peers('automerge'),
  'pino, winston, prom-client, p-queue, p-retry, bottleneck': {
    ...pair('logged', 'queued'),
    prints: [/"hostname":"server".*request completed/, /"squares 2","timestamp":"2026-01-01T/],
  },
  'rate-limiter-flexible, ioredis, lru-cache, opossum, cockatiel': {
    ...pair('limited', 'breaker'),
    hasRedis: true,
    prints: [/status 429/, /the breaker closes/],
  },
  'lowdb, write-file-atomic, proper-lockfile, fs-extra, node-cron, croner': {
    server: 'servers/stored.cjs',
    client: 'clients/cron.js',
    prints: [/node-cron 2026-01-01T00:00:05/, /croner 2026-01-01T00:00:07/],
  },
  'tRPC, zod': pair('trpc'),
  'Apollo Server, graphql-request': pair('apollo', 'graphql'),
  'GraphQL Yoga': pair('yoga', 'graphql'),
  // The client only listens: it learns of the crash by keep-alive, after a minute.
  'rxjs, eventsource': { ...pair('events', 'eventsource'), duration: '80s' },
  'dotenv, jsonwebtoken, jose, uuid, nanoid': pair('signed'),
  'http-proxy-middleware': pair('express', 'proxied'),
  gRPC: { ...peers('grpc'), prints: [/OUT_OF_RANGE: negative/, /DEADLINE_EXCEEDED/] },
};

export function scenarioOf({ server, client, hasRedis, duration = '20s' }: Cluster): object {
  const services = hasRedis ? { redis: { run: 'redis' } } : {};
  return {
    name: 'a client gets its answers through a partition and a crash',
    programs: { ...services, server: { run: `./${server}` }, client: { run: `./${client}` } },
    duration,
    faults: [
      { at: '1s', partition: [['client'], ['server', ...Object.keys(services)]], for: '1s' },
      { at: '3500ms', crash: 'server', for: '500ms' },
    ],
  };
}
