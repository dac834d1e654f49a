/** Starts a Redis server or a Sentinel from the same options: the real one, or the stand-in. */
import { EventEmitter } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { redisOptions } from '../../../sim/programs/stand-ins/redis/options.ts';
import { start as startRedis } from '../../../sim/programs/stand-ins/redis/start.ts';
import { sentinelOptions } from '../../../sim/programs/stand-ins/sentinel/options.ts';
import { start as startSentinel } from '../../../sim/programs/stand-ins/sentinel/start.ts';
import { spawnRedis, type Stop } from './real-redis.ts';

export type Start = (options: Readonly<Record<string, unknown>>) => Promise<Stop> | Stop;

/** A server that starts again keeps its file, which it may have rewritten. */
function configFile(directory: string, port: number, lines: readonly string[]): string {
  const file = join(directory, 'real.conf');
  if (!existsSync(file))
    writeFileSync(file, [`port ${port}`, `dir ${directory}`, ...lines].join('\n'));
  return file;
}

export const realRedis: Start = (options) => {
  const { port, directory, append_only, save, replica_of, password, ...numbers } =
    redisOptions.parse(options);
  const lines = [
    'repl-diskless-sync-delay 0',
    `save ${save || '""'}`,
    ...Object.entries(numbers).map(([name, value]) => `${name.replaceAll('_', '-')} ${value}`),
    ...(append_only === 'no' ? [] : ['appendonly yes', `appendfsync ${append_only}`]),
    ...(replica_of === null ? [] : [`replicaof ${replica_of.replace(':', ' ')}`]),
    ...(password === null ? [] : [`requirepass ${password}`, `masterauth ${password}`]),
  ];
  return spawnRedis([configFile(directory, port, lines)]);
};

export const realSentinel: Start = (options) => {
  const settings = sentinelOptions.parse(options);
  const { name, primary, quorum, password } = settings;
  const lines = [
    `sentinel monitor ${name} ${primary.replace(':', ' ')} ${quorum ?? 1}`,
    `sentinel down-after-milliseconds ${name} ${settings.down_after_ms}`,
    `sentinel failover-timeout ${name} ${settings.failover_timeout_ms}`,
    ...(password === null ? [] : [`sentinel auth-pass ${name} ${password}`]),
  ];
  return spawnRedis([configFile(settings.directory, settings.port, lines), '--sentinel']);
};

export const ourRedis: Start = (options) => {
  const owner = Object.assign(new EventEmitter(), { exit: () => void owner.emit('exit') });
  const close = closerOf(startRedis(redisOptions.parse(options), owner));
  return async (signal) => {
    if (signal === 'SIGTERM') await new Promise((done) => owner.once('exit', done).emit(signal));
    await close();
  };
};

export const ourSentinel: Start = async (options) =>
  closerOf(await startSentinel(sentinelOptions.parse(options)));

function closerOf(server: Server): () => Promise<void> {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket));
  return async () => {
    for (const socket of sockets) socket.destroy();
    await new Promise((done) => server.close(done));
  };
}

/** A network path to a server. */
export interface Relay {
  /** `cut`: nothing gets through. `forget`: the next bytes on an old connection reset it. */
  mode: 'open' | 'cut' | 'forget';
  readonly close: () => Promise<void>;
}

export function startRelay(port: number, target: number): Relay {
  const server = createServer((near) => {
    if (relay.mode === 'forget') relay.mode = 'open';
    const far = connect(target, '127.0.0.1');
    near.on('data', (bytes) => {
      if (relay.mode === 'open') far.write(bytes);
      else if (relay.mode === 'forget') near.resetAndDestroy();
    });
    far.on('data', (bytes) => relay.mode === 'open' && near.write(bytes));
    near.on('error', () => {}).on('close', () => far.destroy());
    far.on('error', () => {}).on('close', () => relay.mode === 'open' && near.destroy());
  }).listen(port, '127.0.0.1');
  const relay: Relay = { mode: 'open', close: closerOf(server) };
  return relay;
}
