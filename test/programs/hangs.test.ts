/** A hang is a violation. Reaching a limit of Schism is inconclusive. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { always, type Programs } from '../../sim/programs/cluster/checks/rules.ts';
import type { WorldView } from '../../sim/engine/index.ts';
import { checkSimulated } from '../../sim/programs/cluster/not-simulated.ts';
import { simulate } from '../../sim/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { runPrograms } from './run-programs.ts';
import { slow } from '../helpers/slow.ts';
import { withSlashes } from '../helpers/paths.ts';

const observe = withSlashes(join(import.meta.dirname, '../../sim/programs/node/observe.ts'));
const calling = (type: string, ms: number) => `
  import { operation } from '${observe}';
  setInterval(() => {}, 1000);
  await operation('${type}', 'x', () => new Promise((done) => setTimeout(done, ${ms}, null)));`;
const writing = `await operation('write', 'x', 1, async () => {});
  await operation('read', 'x', async () => 1);`;
const long = { duration: '30s' };

test('an operation that never ends is named', async () => {
  const { violation } = await runPrograms({ one: calling('read', 1e6) }, long);
  expect(violation).toBe(`one's operation {"type":"read","key":"x"} is still open after 30000 ms`);
});

test('an operation that its program has stopped waiting for is no violation', async () => {
  const one = `import { operation } from '${observe}';
    const write = operation('write', 'x', 1, () => new Promise(() => {}));
    await Promise.race([write, new Promise((done) => setTimeout(done, 10))]);`;
  expect((await runPrograms({ one })).violation).toBe(null);
});

test.each([
  ['is slow', calling('read', 25_000), {}],
  ['may block', calling('dequeue', 1e6), {}],
  ['had a late fault', calling('read', 1e6), { faults: [{ at: '24s', pause: 'one', for: '1s' }] }],
  ['is skipped', calling('read', 1e6), { skip: ['programs/operations-end'] }],
])('an operation that %s is not a hang', async (_why, one, rest) => {
  expect((await runPrograms({ one }, { ...long, ...rest })).violation).toBe(null);
});

const folder = temporaryFolder();
function searched(name: string, text: string, more = {}) {
  const run = `${folder}/${name}.mjs`;
  writeFileSync(run, text);
  return simulate({
    programs: { one: { run } },
    faults: [],
    runs: 2,
    seed: 1,
    time: '100s',
    ...more,
  });
}

slow('a search extends a short run until an open operation has had enough time', async () => {
  await expect(searched('never', calling('read', 1e6))).rejects.toThrow('is still open after');
  const { covered } = await searched('slow', calling('read', 60_000) + writing);
  expect(covered.operations).toEqual({ ok: 6 });
});

const leased = (ms: number) => `import { observe } from '${observe}';
  setInterval(() => observe({ leads: performance.now() > ${ms} }), 4000);`;
const eventually = { leads: ({ one }: Programs) => one?.[0]?.['leads'] === true };

slow('an eventually rule waits for a lease, unless the test states a duration', async () => {
  await searched('lease', leased(15_000), { eventually });
  const stated = searched('lease', leased(15_000), { eventually, duration: '10s' });
  await expect(stated).rejects.toThrow('never became true in 10000 ms');
});

const noting = {
  client: ({ note }: { note: (name: string) => void }) =>
    process.uptime() > 5 &&
    new Promise<string>((done) => setTimeout(done, 120_000, 'done')).then(note),
  finally: ({ noted }: { noted: (name: string) => unknown[] }) => noted('done').length > 0,
};

slow.each([
  ['eventually', leased(120_000), { eventually }],
  ['eventually before a quiet time', leased(220_000), { eventually, quiet: '1s' }],
  ['an operation', calling('read', 120_000) + writing, {}],
  ['finally', leased(0), noting],
])('%s gets the recovery time that the test sets', async (name, text, more) => {
  const search = (time: object) => searched(name, text, { ...more, ...time });
  await expect(search({})).rejects.toThrow('set `recoveryTime`');
  await expect(search({ recoveryTime: '30s' })).rejects.toThrow('set `recoveryTime`');
  await search({ recoveryTime: '5m' });
});

slow('a search extends a run until a grace period is over', async () => {
  const deaf = `setInterval(() => {}, 1000); process.on('SIGTERM', () => {});`;
  await expect(
    searched('deaf', deaf, { faults: ['stop'], duration: '3s', runs: 10 }),
  ).rejects.toThrow('did not exit within 10000 ms of SIGTERM');
});

test('skip refuses an unknown id', async () => {
  const run = runPrograms({ one: '' }, { skip: ['programs/stop-in-time'] });
  await expect(run).rejects.toThrow('programs/stops-in-time');
});

const stop = { at: '1s', stop: { nodes: 'one', grace_ms: 2000 } };
test.each([
  [2500, [stop], 'one did not exit within 2000 ms of SIGTERM, and had to be killed'],
  [1500, [stop], null],
  [1500, [stop, { at: '2s', pause: 'one', for: '2s' }], null],
  [2500, [stop, { at: '2s', kill: 'one' }], null],
])('a shutdown of %i ms under %j', async (ms, faults, violation) => {
  const one = `setInterval(() => {}, 1000);
    process.on('SIGTERM', () => setTimeout(() => process.exit(0), ${ms}));`;
  expect((await runPrograms({ one }, { faults })).violation).toBe(violation);
});

test('a rule that reads the clock is evaluated again although no state has changed', () => {
  const at = (now: number) =>
    ({ protocol: {}, nodes: [], now, lastFaultAt: 1000, faultsPending: 0 }) as unknown as WorldView;
  const [rule] = always({ soon: (_, { sinceFaultMs }) => sinceFaultMs < 5 || 'late' }, []);
  const down = (now: number) => ({ ...at(now), nodes: [{ id: 'a', state: null }] }) as never;
  const monitor = rule?.create(at(0));
  expect(monitor?.afterEvent(down(5999), 0)).toBe(null);
  expect(monitor?.atStop?.(down(6000))?.message).toBe('late');
});

test.each([
  ["(await import('node:child_process')).spawn('true')", 'child_process.spawn cannot run'],
  ["setTimeout(() => process.binding('fs'), 100)", 'process.binding is not simulated'],
  ["(await import('net')).connect(6379, 'db').write('LCS a b\\r\\n')", 'LCS is not simulated'],
])('%s is a limit of Schism', async (one, words) => {
  const programs = { db: { run: 'redis' }, one: { run: './one.ts' } };
  await expect(runPrograms({ one: `${one}; export {};` }, { programs })).rejects.toMatchObject({
    name: 'NotSimulatedError',
    message: expect.stringContaining(words) as string,
  });
});

test('a bug in a stand-in is a limit of Schism, and a full disk is not', () => {
  const end = (error: string) => () =>
    checkSimulated({ life: { isUserCode: false }, shown: {} } as never, { code: 1, error }, 'db');
  expect(end('TypeError: x is not a function')).toThrow('the stand-in db crashed (TypeError');
  expect(end('Error: ENOSPC: no space left on device')).not.toThrow();
});
