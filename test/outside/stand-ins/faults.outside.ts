/** Each stand-in is searched under all faults that leave its disk. No correct client is blamed. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { faultNames, type FaultName } from '../../../sim/faults/model.ts';
import { simulate } from '../../../sim/index.ts';
import { http, mqtt, redis, sentinel } from '../../../sim/programs/stand-ins/index.ts';
import type { SimulateOptions } from '../../../sim/frontends/simulate/options.ts';
import { runFile } from '../../programs/run-programs.ts';
import { amount, isSoak } from '../../helpers/amount.ts';
import { firstFailure } from '../first-failure.ts';

/** RUNS and SEED make the search longer, or another one. */
const { RUNS = '40', SEED = '1' } = process.env;

/** The services send no datagrams, and most look up no names. */
const HIT_NOTHING = ['duplicate', 'replay-old', 'dns'];

/** Processes are ended only among the services: the client's memory is what checks them. */
function underFaults(options: SimulateOptions, without: readonly FaultName[] = ['upgrade']) {
  const services = Object.keys(options.programs).filter((name) => name !== 'app');
  const leftOut = [...without, ...HIT_NOTHING, 'wipe', 'destroy', 'corrupt'];
  const kinds = faultNames.filter(
    (kind) => ![...leftOut, 'clock-bump', 'clock-strobe'].includes(kind),
  );
  const faults = Object.fromEntries(kinds.map((kind) => [kind, services]));
  return { faults, duration: '40s', time: '30m', runs: +RUNS, seed: +SEED, ...options };
}

const search = (...given: Parameters<typeof underFaults>) => simulate(underFaults(...given));
const found = (options: SimulateOptions) =>
  firstFailure({ ...underFaults(options), runs: 1000 }, import.meta.filename);

/** With the default `repl_timeout`, a blackhole would stop replication for most of a run. */
const durable = { append_only: 'always', repl_timeout: 5, repl_ping_replica_period: 1 } as const;
const client = { run: './clients/ioredis.ts' };

const always: NonNullable<SimulateOptions['always']> = {
  'no confirmed write is lost': ({ app = [] }) => !app[0]?.['lost'] || 'a write is lost',
};

const eventually: NonNullable<SimulateOptions['eventually']> = {
  'the client is served again': ({ app = [] }, { nowMs, sinceFaultMs }) =>
    Number(app[0]?.['servedAt']) > nowMs - sinceFaultMs,
};

function withSentinels(replicas: number): SimulateOptions['programs'] {
  const env = { SENTINELS: 'sentinel-1,sentinel-2,sentinel-3', REPLICAS: replicas };
  return {
    primary: { run: redis(durable) },
    replica: { run: redis({ ...durable, replica_of: 'primary:6379' }) },
    sentinel: { run: sentinel({ name: 'main', primary: 'primary:6379' }), count: 3 },
    app: { ...client, env },
  };
}

test('Redis with appendfsync always keeps every acknowledged write', async () => {
  await search({ programs: { redis: { run: redis(durable) }, app: client }, always, eventually });
});

const lossy = [{ append_only: 'everysec' }, { save: '1 1' }] as const;

test.each(lossy.slice(0, amount(1, 2)))(
  'Redis with %j may lose writes, and starts again',
  async (options) => {
    const programs = { redis: { run: redis(options) }, app: client };
    await search({ programs, eventually });
    expect(await found({ programs, always })).toContain('a write is lost');
  },
);

test('a failover keeps every write that WAIT has confirmed', async () => {
  const programs = withSentinels(1);
  await search({ programs, always, duration: '20s' });
});

test.runIf(isSoak)('writes resume after a failover', async () => {
  const programs = withSentinels(1);
  // Sentinel knows servers by IP address, so it may never find those that have moved.
  await search({ programs, always, eventually, duration: '70s' }, ['upgrade', 'new-address']);
});

test('without WAIT the search finds a write that a failover loses', async () => {
  const failure = await found({ programs: withSentinels(0), always, faults: ['partition'] });
  expect(failure).toContain('a write is lost');
});

test('an MQTT broker with sessions on disk delivers every acknowledged message', async () => {
  await search(
    {
      programs: {
        broker: { run: mqtt({ sessions: 'disk' }) },
        app: { run: './clients/messages.ts' },
      },
      eventually: {
        'all messages arrive': ({ app = [] }) =>
          (app[0]?.['acknowledged'] === 20 && app[0]['missing'] === '') || JSON.stringify(app),
      },
    },
    ['upgrade', 'error-reply'],
  );
});

test('an HTTP service answers from its table', async () => {
  const api = { run: http([{ path: '/price', body: '7' }]) };
  await search(
    {
      programs: { api, app: { run: './clients/fetching.ts' } },
      always: { 'the body is whole': ({ app = [] }) => (app[0]?.['body'] ?? '7') === '7' },
      eventually,
    },
    ['upgrade', 'torn-write'],
  );
});

test('node-redis follows a failover', async () => {
  const programs = {
    primary: { run: 'redis' },
    replica: { run: 'redis', options: { replica_of: 'primary:6379' } },
    sentinel: { run: 'sentinel', options: { name: 'main', primary: 'primary:6379' } },
    app: { run: './clients/node-redis.ts' },
  };
  const faults = [{ at: '2800ms', kill: 'primary' }];
  const text = JSON.stringify({ name: 'failover', programs, faults, duration: '10s' });
  const { said, violation } = await runFile(text, fileURLToPath(import.meta.url), '1');
  expect(violation).toBe(null);
  expect(said.filter((line) => line.startsWith('app:')).slice(0, 5)).toEqual(
    [1, 2, 3, 4, 5].map((count) => `app: ${count} from 10.0.0.${count <= 3 ? 1 : 2}`),
  );
});
