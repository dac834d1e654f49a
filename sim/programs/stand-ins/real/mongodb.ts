/** MongoDB. `count` servers form one replica set, whose first primary is the first host. */
import { z } from 'zod';
import { bson, type Document } from './bson.ts';
import { bin, port } from './options.ts';
import type { Probe, Server, ServerNode } from './server.ts';

const name = z.string().min(1);

export const mongodbOptions = z.strictObject({
  port: port(27_017),
  bin,
  database: name.default('app').describe('The database that `finally` reads.'),
  replica_set: name
    .optional()
    .describe("The name of the replica set. Default: 'rs0' with `count`, and otherwise no set."),
  settings: z
    .record(z.string(), z.json())
    .default({})
    .describe('The settings of the replica set, such as electionTimeoutMillis.'),
  users: z
    .array(z.strictObject({ user: name, password: name, database: name.default('admin') }))
    .default([])
    .describe('Users that clients may log in as. A client without a login has all rights.'),
});
export type MongodbOptions = z.input<typeof mongodbOptions>;
type Options = z.output<typeof mongodbOptions>;

type Where = { readonly database?: string };
type Row = Record<string, unknown>;

export interface MongodbView {
  /** The documents that this member has, even if it is a secondary. */
  readonly find: (collection: string, filter?: object, where?: Where) => Promise<Row[]>;
  /** `command({ count: 'orders' })` */
  readonly command: (command: object, where?: Where) => Promise<Row>;
}

/** An OP_MSG has a header, flags, and the kind of its first section. */
const [OP_MSG, BODY_AT] = [2013, 21];
const [ALREADY_INITIALIZED, USER_EXISTS, MOST_VOTERS] = [23, 51_003, 7];

function messageOf(command: object, $db = 'admin'): Buffer {
  const [head, body] = [Buffer.alloc(BODY_AT), bson().serialize({ ...command, $db })];
  head.writeInt32LE(BODY_AT + body.length);
  head.writeInt32LE(OP_MSG, 12);
  return Buffer.concat([head, body]);
}

const isComplete = (reply: Buffer) => reply.length > BODY_AT && reply.length >= reply.readInt32LE();
const bodyOf = (reply: Buffer) => bson().deserialize(reply.subarray(BODY_AT, reply.readInt32LE()));

const setOf = ({ hosts, options }: ServerNode<Options>) =>
  options.replica_set ?? (hosts.length > 1 ? 'rs0' : null);

function probesOf(node: ServerNode<Options>): Probe[] {
  const { host, hosts, options } = node;
  const probe = (command: object, passes: (reply: Document) => unknown, database?: string) => ({
    port: options.port,
    send: messageOf(command, database),
    expect: (reply: Buffer) => isComplete(reply) && Boolean(passes(bodyOf(reply))),
  });
  const hello = { hello: 1 };
  if (host !== hosts[0]) return [probe(hello, (reply) => reply['secondary'] && reply['primary'])];
  const members = hosts.map((one, _id) => ({
    _id,
    host: `${one}:${options.port}`,
    ...(_id >= MOST_VOTERS && { votes: 0, priority: 0 }),
  }));
  const initiate = { replSetInitiate: { _id: setOf(node), members, settings: options.settings } };
  const election = [
    probe(initiate, ({ ok, code }) => ok || code === ALREADY_INITIALIZED),
    // Otherwise the first election waits for its timeout of ten seconds.
    probe({ replSetStepUp: 1 }, ({ ok }) => ok),
  ];
  const roles = [{ role: 'root', db: 'admin' }];
  return [
    ...(setOf(node) === null ? [] : election),
    probe(hello, (reply) => reply['isWritablePrimary']),
    ...options.users.map(({ user: createUser, password: pwd, database }) =>
      probe({ createUser, pwd, roles }, ({ ok, code }) => ok || code === USER_EXISTS, database),
    ),
  ];
}

export const mongodbServer: Server<Options> = {
  executables: ['mongod'],
  install: 'micromamba install -c conda-forge mongodb',
  tested: ['8.3'],
  options: mongodbOptions,
  start: (node) => ({
    args: [
      '--dbpath=/data/db',
      `--port=${node.options.port}`,
      '--bind_ip_all',
      '--nounixsocket',
      '--wiredTigerCacheSizeGB=0.25',
      // It samples /proc once a second.
      '--setParameter=diagnosticDataCollectionEnabled=false',
      ...(setOf(node) === null ? [] : [`--replSet=${setOf(node)}`, '--oplogSize=64']),
    ],
    files: { '/data/db/': '' },
    ready: probesOf(node),
  }),
  view({ connect, refuse }, { options }): MongodbView {
    const command = async (given: object, { database = options.database }: Where = {}) => {
      const request = messageOf({ ...given, $readPreference: { mode: 'nearest' } }, database);
      const reply = bodyOf(connect(options.port)(request, isComplete));
      return reply['ok'] ? reply : refuse(`${reply['errmsg']}, in: ${Object.keys(given)[0]}`);
    };
    return {
      command,
      async find(find, filter = {}, where = {}) {
        const { cursor } = await command({ find, filter, batchSize: 1_000_000 }, where);
        const { id, firstBatch } = cursor as { id: unknown; firstBatch: Row[] };
        return Number(id) === 0 ? firstBatch : refuse(`${find} has more than 16 MB`);
      },
    };
  },
  hidesPeers: true,
  logLine(line) {
    const [, level, text = ''] = /"s":"(\w)".*?"msg":"(.*?)"[,}]/.exec(line) ?? [];
    if (level === 'F') return text;
    const [, state] =
      /state transition","attr":\{"newState":"(PRIMARY|SECONDARY|ROLLBACK)"/.exec(line) ?? [];
    return state === undefined ? null : `became ${state}`;
  },
};
