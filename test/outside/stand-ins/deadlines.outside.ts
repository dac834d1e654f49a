/** One program measures the deadlines of a stand-in and of its server, on the simulated clock. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { needs, needsLinux, needsTools } from '../../helpers/needs.ts';
import { runFile } from '../../programs/run-programs.ts';
import { hasServer, runClient } from '../postgres/clients.ts';

const EXACT = { machine: 'mild', network_assumptions: { latency_ms: 1, shape: 'fixed' } };
const CUT_MS = 4000;

async function measured(file: string, servers: object, more: object) {
  needsLinux();
  const app = { run: `./deadlines/${file}.ts`, env: { CUT_MS: String(CUT_MS) } };
  const scenario = { name: file, programs: { ...servers, app }, ...EXACT, ...more };
  const path = join(import.meta.dirname, 'deadlines.yaml');
  const { said, violation } = await runFile(JSON.stringify(scenario), path, '1');
  expect(violation).toBe(null);
  const lines = said.flatMap((line) => /^app: (.*)/.exec(line)?.[1] ?? []);
  return Object.fromEntries(lines.map((line) => JSON.parse(line) as [string, unknown]));
}

const between = (least: number, most: number): unknown =>
  expect.toSatisfy((ms: number) => ms >= least && ms <= most, `${least} to ${most} ms`);

test('Redis expires keys and ends blocking calls in the same millisecond', async () => {
  needsTools('cc', 'redis-server');
  const on = (options: object) =>
    measured('redis', { server: { run: 'redis', options } }, { duration: '40s' });
  const real = await on({ engine: 'server' });
  expect(real['seconds between saves']).toBe(2);
  expect(await on({})).toEqual(real);
});

test.each([{}, { engine: 'server' }])('the periodic timeouts of Redis %j', async (engine) => {
  needsTools('cc', 'redis-server');
  const both = { ...engine, repl_timeout: 3, repl_ping_replica_period: 1 };
  const guarded = { min_replicas_to_write: 1, min_replicas_max_lag: 2 };
  const watching = {
    ...engine,
    name: 'main',
    primary: 'server:6379',
    quorum: 2,
    down_after_ms: 2000,
  };
  const servers = {
    server: { run: 'redis', options: { ...both, ...guarded, timeout: 2 } },
    replica: { run: 'redis', options: { ...both, replica_of: 'server:6379' } },
    sentinel: { run: 'sentinel', options: watching },
  };
  const bridge = { sides: [['server'], ['replica', 'sentinel']], bridge: ['app'] };
  const faults = [{ at: `${CUT_MS}ms`, bridge }];
  // Each range is as wide as the periods of the heartbeat and of the check, whose phases differ.
  expect(await measured('redis-seconds', servers, { duration: '12s', faults })).toEqual({
    timeout: between(2000, 3100),
    'min-replicas-max-lag': between(1000, 4000),
    'repl-timeout of the primary': between(2000, 5000),
    'repl-timeout of the replica': between(2000, 5000),
    'down-after-milliseconds': between(2000, 3200),
  });
});

test('MQTT keeps a silent client for one and a half times its keep-alive', async () => {
  needsTools('cc', 'mosquitto');
  const files = { '/data/broker.conf': 'user root\nlistener 1883\nallow_anonymous true\n' };
  const mosquitto = { run: 'mosquitto', start: { args: ['-c', '/data/broker.conf'], files } };
  const on = (server: object) => measured('mqtt', { server }, { duration: '15s' });
  expect(await on({ run: 'mqtt' })).toEqual({ 'keep-alive': between(6000, 6005) });
  // Mosquitto looks for such clients only every few seconds.
  expect(await on(mosquitto)).toEqual({ 'keep-alive': between(6000, 13_000) });
});

// MinIO needs /proc/mounts, so `mail-and-s3.outside.ts` compares with it on the real clock.
test('a presigned URL of S3 is valid in its first and its last millisecond', async () => {
  const server = { run: 's3', options: { access_key: 'tester', secret_key: 'test-secret' } };
  expect(await measured('s3', { server }, { duration: '12s' })).toEqual({
    end: [200, 200, 403],
    beginning: [403, 200, 200],
  });
});

test('the real server behind postgres() wakes at its deadlines', async () => {
  needs('Postgres', hasServer);
  const text = `
    const [a, b] = [await connect(), await connect()];
    const measure = async (work) => {
      const began = performance.now();
      await work;
      log(Math.round(performance.now() - began));
    };
    const ended = ({ client }) => new Promise((done) => client.once('error', done));
    await b('SELECT pg_advisory_lock(1)');
    await measure(a('SELECT pg_sleep(0.05)'));
    await measure(a('SET statement_timeout = 50; SELECT pg_sleep(9)'));
    await measure(a('SET lock_timeout = 50; SELECT pg_advisory_lock(1)'));
    await measure(Promise.all([a('SET idle_session_timeout = 50'), ended(a)]));
    await b('SET idle_in_transaction_session_timeout = 50');
    await measure(Promise.all([b('BEGIN'), ended(b)]));`;
  const { said } = await runClient(text, { engine: 'server' }, EXACT);
  // The round trip takes 2 ms, and the server's clock has microseconds.
  expect(said.map(Number)).toEqual(Array.from({ length: 5 }, () => between(52, 53)));
});
