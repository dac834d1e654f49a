/** Redis and Sentinel in a simulation, under scripted faults. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runFile, runPrograms } from '../../run-programs.ts';
import { slow } from '../../../helpers/slow.ts';

/** `ask(host, line)` returns the last line of the reply. */
const prelude = `
  import { connect } from 'node:net';
  import { setTimeout as sleep } from 'node:timers/promises';
  const ask = (host, line) => new Promise((done) => {
    let text = '';
    connect(6379, host).on('data', (chunk) => (text += chunk))
      .on('close', () => done(text.split('\\r\\n').at(-3))).write(line + '\\r\\nQUIT\\r\\n');
  });`;

async function replies(body: string, primary: object, faults: object[] = []): Promise<string[]> {
  const programs = {
    primary: { run: 'redis', options: primary },
    replica: { run: 'redis', options: { replica_of: 'primary:6379' } },
    app: { run: './app.ts' },
  };
  const { said } = await runPrograms({ app: prelude + body }, { programs, faults, duration: '8s' });
  return said.flatMap((line) => (line.startsWith('app: ') ? [line.slice(5)] : []));
}

test('a replica follows its primary again after a power cut', async () => {
  const body = `await sleep(2000); await ask('primary', 'SET k new');
    await sleep(2000); console.log(await ask('replica', 'GET k'));`;
  const faults = [{ at: '1200ms', crash: 'primary', for: '500ms' }];
  expect(await replies(body, {}, faults)).toEqual(['new']);
});

test.each([
  ['stop', {}, 'v'],
  ['stop', { save: '' }, '$-1'],
  ['kill', {}, '$-1'],
  ['crash', { append_only: 'always' }, 'v'],
])('after a %s with %j a key is %s', async (fault, options, expected) => {
  const body = `await sleep(500); await ask('primary', 'SET k v');
    await sleep(3000); console.log(await ask('primary', 'GET k'));`;
  const faults = [{ at: '1s', [fault]: 'primary', for: '1s' }];
  expect(await replies(body, options, faults)).toEqual([expected]);
});

test('a push just after the timeout still reaches the blocked client', async () => {
  const app = `${prelude} await sleep(500);
    ask('db', 'BLPOP k 0.02').then(console.log);
    await sleep(50); await ask('db', 'LPUSH k late');`;
  const { said } = await runPrograms(
    { app },
    {
      programs: { db: { run: 'redis' }, app: { run: './app.ts' } },
      network_assumptions: { latency_ms: 1 },
    },
  );
  expect(said).toEqual(['app: late']);
});

test('min-replicas-to-write stops a cut-off primary until the partition heals', async () => {
  const body = `for (const ms of [500, 3000, 4000]) {
    await sleep(ms); console.log((await ask('primary', 'SET k v')).split(' ')[0]); }`;
  const options = { min_replicas_to_write: 1, min_replicas_max_lag: 1 };
  const faults = [{ at: '1s', partition: [['primary', 'app'], ['replica']], for: '3s' }];
  expect(await replies(body, options, faults)).toEqual(['+OK', '-NOREPLICAS', '+OK']);
});

test('WAIT counts a replica only when the first copy has reached it', async () => {
  const body = `await ask('primary', 'SET k v'); await sleep(3000);
    console.log(await ask('primary', 'WAIT 1 100'));
    await sleep(2000); console.log(await ask('primary', 'WAIT 1 100'));`;
  const faults = [{ at: '0ms', 'one-way': { from: 'primary', to: 'replica' }, for: '4s' }];
  expect(await replies(body, {}, faults)).toEqual([':0', ':1']);
});

test.each(['CONFIG SET maxmemory 1mb', 'CLIENT TRACKING'])('%s is not simulated', async (line) => {
  await expect(replies(`await ask('primary', '${line}');`, {})).rejects.toMatchObject({
    name: 'NotSimulatedError',
    message: expect.stringContaining(`${line} is not simulated`) as string,
  });
});

slow('a failover loses the writes that a cut-off primary acknowledges', async () => {
  const file = 'scenarios/programs/failover.yaml';
  const text = readFileSync(file, 'utf8');
  expect((await runFile(text, file, '1')).violation).toBe('invoice 2 is issued twice');
  const killed = await runFile(
    text.replace(/partition: .*\]\]/, 'kill: primary').replace(', for: 3s', ''),
    file,
    '1',
  );
  expect(killed.said.join()).toContain('+switch-master');
  expect(killed.violation).toBe(null);
});
