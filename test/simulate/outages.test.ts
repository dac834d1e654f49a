/** Runs differ in shape without blaming a correct program, and a search goes on after a failure. */
import { writeFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { shapeOf } from '../../sim/search/index.ts';
import { simulate } from '../../sim/index.ts';
import type { Programs } from '../../sim/programs/cluster/index.ts';
import { resolveFaults } from '../../sim/scenario/index.ts';
import { redis } from '../../sim/programs/stand-ins/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

function program(name: string, code: string) {
  const head = `import http from 'node:http'; import net from 'node:net';
    import { observe } from 'schism/observe'; setInterval(() => {}, 60_000);`;
  writeFileSync(`${folder}/${name}.mjs`, `${head}\n${code}`);
  return { run: `${folder}/${name}.mjs` };
}

const said = (options: object) =>
  simulate({ programs: {}, time: '100s', ...options }).then(
    () => 'passes',
    (error: Error) => error.message,
  );

// See sim/search/shapes.ts.
const [SHORT, ONE_KEY, OUTAGE, BURSTS, REPEATS] = [9, 10, 5, 6, 8];
const BRIEF_OUTAGE = 7;

const db = program('db', `net.createServer((one) => one.on('error', () => {})).listen(80)`);
/** It gives up when the database has refused it for 20 s. */
const givingUp = (name: string, how: string) =>
  program(
    name,
    `http.createServer((_, response) => response.end()).listen(80);
  let failures = 0;
  const open = () => net.connect(80, 'db', () => (failures = 0)).on('error', () => {}).resume()
    .on('close', () => { if (++failures > 10) ${how}; else setTimeout(open, 2000); });
  open();`,
  );
const impatient = givingUp('impatient', `throw new Error('no db')`);
const outage = { faults: { kill: ['db'] }, machine: 'mild', seed: OUTAGE, runs: 1 };

slow('a report has the length of outage that a failure needs', async () => {
  const given = {
    ...outage,
    programs: { db, api: givingUp('silent', 'observe({ idle: true })') },
    always: { tries: ({ api }: Programs) => !api?.[0]?.['idle'] },
  };
  const text = await said(given);
  const [, fails, passes] =
    /Needs an outage of ([\d.]+)s; with ([\d.]+)s it passes/.exec(text) ?? [];
  expect([Number(passes) <= 20.1, Number(fails) >= 19.9, Number(fails) < 23], text).toEqual([
    true,
    true,
    true,
  ]);
  expect(await said({ ...given, duration: '10s' })).toBe('passes');
});

slow('a program that gives up loudly is not blamed, whether or not it is restarted', async () => {
  expect(await said({ ...outage, programs: { db, api: impatient } })).toBe('passes');
  const programs = { db, api: { ...impatient, restart: '1s' } };
  expect(await said({ ...outage, programs, checks: ['no-exit'] })).toBe('passes');
});

slow('a pass warns of a program that gives up late in an outage', async () => {
  const given: object = { ...outage, programs: { db, api: impatient } };
  const { warnings } = await simulate({ programs: {}, time: '100s', ...given });
  const exit = 'api exited with an uncaught error: Error: no db';
  expect(warnings).toMatchObject([
    { code: 'exit-in-outage', data: { runs: 1, exit, fault: 'kill', afterMs: 20_000 } },
  ]);
});

const flags = program('flags', `http.createServer((_, response) => response.end()).listen(80)`);
const poller = program(
  'poller',
  `let failures = 0;
  const fail = () => { if (++failures > Number(process.env.RETRIES)) throw new Error('no flags'); };
  setInterval(() => http.get('http://flags', (answer) => {
    if (answer.resume().statusCode === 200) failures = 0; else fail();
  }).on('error', fail), 500);`,
);

slow.each([
  { kind: 'kill', seed: OUTAGE, retries: 16 },
  { kind: 'kill', seed: BRIEF_OUTAGE, retries: 6 },
  { kind: 'error-reply', seed: BRIEF_OUTAGE, retries: 6, duration: '6s' },
])('an outage outlasts retries of a few seconds: %j', async ({ kind, retries, ...more }) => {
  const polling = (most: number): Promise<string> => {
    const programs = { flags, api: { ...poller, env: { RETRIES: String(most) } } };
    return said({ ...outage, programs, faults: { [kind]: ['flags'] }, maxFailures: 1, ...more });
  };
  expect(await polling(retries)).toContain('Error: no flags');
  expect(await polling(Infinity)).toBe('passes');
});

slow('a program whose last attempt times out after the outage is not blamed', async () => {
  const slow = givingUp('slow', `setTimeout(() => { throw new Error('no db'); }, 18_000)`);
  // Some of these outages last 35 s.
  const given = { ...outage, programs: { db, api: slow } };
  for (const seed of [OUTAGE, 17, 23, 35, 41, 53]) {
    expect(shapeOf(String(seed)).sequel).toBe('outage');
    expect(await said({ ...given, seed })).toBe('passes');
  }
});

slow.each([
  ['a defect', 'null.page()', 'TypeError'],
  ['a missing listener', "net.connect(80, 'db')", 'ECONNREFUSED'],
])('%s late in an outage is no way to give up', async (_, how, error) => {
  expect(await said({ ...outage, programs: { db, api: givingUp(error, how) } })).toContain(error);
});

slow('a program that fails on the return of its server is blamed', async () => {
  const how = `setInterval(() => net.connect(80, 'db', () => null.x).on('error', () => {}), 2000)`;
  const programs = { db, api: givingUp('returning', how) };
  expect(await said({ ...outage, programs })).toContain('TypeError');
});

slow('a long run repeats one fault more often than a pool has connections', async () => {
  const api = givingUp('patient', 'open()');
  const given = { programs: { db, api }, faults: { kill: ['db'] }, time: '100s' } as const;
  const { covered } = await simulate({ ...given, seed: REPEATS, runs: 1 });
  expect(covered.faults['kill']).toBeGreaterThan(20);
});

test('a program that has done its work before the faults begin is not tested', async () => {
  const batch = program('batch', 'setTimeout(() => process.exit(), 3000)');
  const given = { faults: ['kill'], quiet: '1s', strategy: 'timelines', seed: 1, runs: 1 };
  expect(await said({ ...given, programs: { db, batch: { ...batch, ready: 'exit' } } })).toBe(
    'passes',
  );
  expect(await said({ ...given, programs: { db, batch } })).toMatch(
    /^inconclusive: batch had exited/,
  );
});

slow('a rule that holds only for a run of the usual length is not blamed in another', async () => {
  const app = program('ticks', 'let n = 0; setInterval(() => observe({ n: ++n }), 1000)');
  const given = { programs: { db, app }, faults: { kill: ['db'] }, runs: 1 };
  const count = ({ app }: Programs) => Number(app?.[0]?.['n'] ?? 0);
  const eventually = { counts: (all: Programs) => count(all) > 7 };
  expect(await said({ ...given, eventually, seed: SHORT })).toBe('passes');
  const always = { small: (all: Programs) => count(all) < 20 };
  expect(await said({ ...given, always, seed: OUTAGE })).toMatch(/^inconclusive: .*checkedUntil/);
  const checkedUntil = { small: '10s' };
  expect(await said({ ...given, always, checkedUntil, seed: OUTAGE })).toBe('passes');
});

slow('in some runs clients meet on one of many keys, and in some they call in bursts', async () => {
  const api = program(
    'keys',
    `const seen = new Set(); let times = [];
    http.createServer(({ url }, response) => {
      times = [...times.filter((at) => at > Date.now() - 250), Date.now()];
      if (seen.has(url)) observe({ met: true });
      if (times.length > 6) observe({ burst: true });
      seen.add(url);
      response.end();
    }).listen(80)`,
  );
  const given = {
    programs: { api },
    client: `${folder}/client.mjs`,
    faults: [],
    runs: 1,
  };
  writeFileSync(
    given.client,
    `export default ({ pick }) => fetch('http://api/' + pick(...Array(50_000).keys()))`,
  );
  const never = (field: string) => ({ never: ({ api }: Programs) => !api?.[0]?.[field] });
  expect(await said({ ...given, always: never('met'), seed: 1 })).toBe('passes');
  expect(await said({ ...given, always: never('met'), seed: ONE_KEY })).toContain('load: one-key');
  expect(await said({ ...given, always: never('burst'), seed: BURSTS })).toContain('load: bursts');
});

slow("the search goes on after a failure, and puts the test's own rule first", async () => {
  const app = program(
    'two-bugs',
    `setTimeout(() => { if (Math.random() < 0.7) throw new Error('early'); }, 100);
    setTimeout(() => observe({ lost: true }), 200);`,
  );
  const always = { kept: ({ app }: Programs) => !app?.[0]?.['lost'] };
  const warn = vi.spyOn(console, 'warn');
  onTestFinished(() => warn.mockRestore());
  const text = await said({ programs: { app }, always, faults: [], seed: 1, runs: 30 });
  const run = /Found in run (\d+)/.exec(text)?.[1];
  expect(warn).toHaveBeenCalledWith(expect.stringContaining(`Run ${run} violates always/kept`));
  expect(text).toMatch(/^✗ always\/kept: the rule "kept" returned false[^]*Found in run (?!1 )/);
  expect(text).toMatch(
    /2 distinct failures\n +1 +always\/kept.*\n +found in run \d+.*\n +2 +programs.*early/,
  );
});

test('destroy spares the last machine of a service, and replaces no member of a quorum', () => {
  const programs = {
    db: { run: 'postgres' },
    etcd: { run: 'etcd', count: 3 },
    primary: { run: 'redis' },
    standby: { run: 'redis', options: { replica_of: 'primary:6379' } },
  };
  expect(resolveFaults(['destroy'], { programs, nodes: 0 }).model).toEqual({
    destroy: ['etcd-1', 'etcd-2', 'etcd-3', 'primary', 'standby'],
    wipe: ['db', 'primary', 'standby'],
  });
});

slow('finally asks a peer in place of a destroyed machine', async () => {
  const roles = new Set<unknown>();
  await simulate({
    programs: {
      primary: { run: redis() },
      standby: { run: redis({ replica_of: 'primary:6379' }) },
    },
    faults: { destroy: ['primary'] },
    finally: async ({ primary }) => void roles.add(((await primary.call('ROLE')) as unknown[])[0]),
    duration: '2s',
    time: '100s',
    seed: 1,
    runs: 6,
  });
  expect(roles).toEqual(new Set(['master', 'slave']));
});
