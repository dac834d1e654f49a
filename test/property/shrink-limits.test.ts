/** A property's shrink ends: with its work, before the timeout of its test, and for a stall. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  plugin,
  scenarios,
  schedules,
  subject,
  type Schedule,
} from '../../sim/frontends/property/index.ts';
import { readTrace } from '../../sim/trace/index.ts';
import { moduleWith } from '../classes/project.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { withSlashes } from '../helpers/paths.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const warn = vi.spyOn(console, 'warn');
const warnings = () => warn.mock.calls.join('\n');
beforeEach(() => void warn.mockImplementation(() => {}));
afterEach(() => void warn.mockClear());

const holds = (run: Schedule) => run.holds();
const raft = { protocol: 'raft', cluster_config: { nodes: 3 } };
const stalling = subject({
  ...raft,
  mutants: ['fixed-timeout'],
  network_assumptions: { shape: 'fixed' },
  duration: '8s',
});

function reportOf<T>(property: fc.IProperty<T>, options: fc.Parameters<T> = {}): string {
  try {
    fc.assert<T>(property, {
      seed: 1,
      numRuns: 500,
      plugins: [plugin({ out: folder })],
      ...options,
    });
  } catch (error) {
    return (error as Error).message;
  }
  throw new Error('the property passes');
}

/** Schism then reads that the running test has this timeout. Vitest keeps its own. */
function withTimeout<Result>(ms: number, work: () => Result): Result {
  const task = Reflect.get(globalThis, '__vitest_worker__').current;
  const { timeout } = task;
  task.timeout = ms;
  try {
    return work();
  } finally {
    task.timeout = timeout;
  }
}

slow('a stall has no candidate but its shrunk run', () => {
  const anyRun = schedules(stalling);
  const found = fc.check(fc.property(anyRun, holds), { seed: 1, endOnFailure: true });
  const [run] = found.counterexample as [Schedule];
  expect(run.steps.length).toBeGreaterThan(10);
  const candidates = [...anyRun.shrink(run)].map(({ value }) => value);
  expect(candidates.map(({ steps }) => steps)).toEqual([[]]);
  expect(candidates[0]?.world.violation?.invariant).toBe('raft/liveness');
});

slow('endOnFailure reports the same shrunk stall, with its trace', () => {
  const property = fc.property(schedules(stalling), holds);
  const report = reportOf(property, { endOnFailure: true });
  const path = /replay (\S+\.msgpack)/.exec(report)?.[1] ?? '';
  expect(readTrace(readFileSync(path)).trace?.footer?.violation?.invariant).toBe('raft/liveness');
  expect(report).toContain('The stall needs no particular order of events.');
  expect(report).toBe(reportOf(property));
});

slow('endOnFailure shrinks no other run, unless a path names it', () => {
  const anyRun = schedules(subject({ ...raft, mutants: ['vote-not-persisted'] }), { batch: 16 });
  const property = fc.property(anyRun, (run) => run.holds('raft/election-safety'));
  const report = reportOf(property, { endOnFailure: true });
  expect(report).not.toContain('Shrunk');
  const path = /path: "(\d+)"/.exec(report)?.[1] ?? '';
  expect(reportOf(property, { endOnFailure: true, path })).toContain('Shrunk');
});

slow('at the timeout, the report has the wrong step, and says how to continue', () => {
  const anyRun = schedules(subject({ ...raft, mutants: ['vote-not-persisted'] }), { batch: 16 });
  const property = fc.property(anyRun, (run) => run.holds('raft/election-safety'));
  const report = withTimeout(1, () => reportOf(property));
  expect(report).toMatch(/forgets its vote[^]*stopped early[^]*Continue .* shrink /);
  expect(warnings()).toMatch(/^warning: the shrink ran out of time; raise the timeout [^\n]*$/);
  expect(Number(/(\d+)_000/.exec(warnings())?.[1])).toBeGreaterThanOrEqual(30);
  expect(reportOf(property)).not.toContain('stopped early');
});

test.each([
  ['schedules', schedules(subject(raft))],
  ['scenarios', scenarios({ base: { protocol: 'raft' }, faultFreeMs: 100 })],
])('at the timeout, fast-check gets no candidate of %s', (_, values: fc.Arbitrary<unknown>) => {
  const shrinks = () =>
    fc.check(
      fc.property(values, () => false),
      { seed: 1 },
    ).numShrinks;
  expect(withTimeout(1, shrinks)).toBe(0);
  expect(shrinks()).toBeGreaterThan(0);
});

/** Each node evaluates a package of this length, and by default decides its own id. */
function classWithPackage(characters: number, decision = 'host.id') {
  const name = `long-${characters}`;
  const library = join(folder, 'node_modules', name);
  mkdirSync(library, { recursive: true });
  writeFileSync(join(library, 'index.js'), `exports.text = '${'x'.repeat(characters)}';`);
  const body = `let ticks = 0;
    const tick = () => (++ticks === 3 ? decisions.push(${decision}) : host.send('n1', { ticks }));
    setInterval(tick, 50);`;
  const protocol = `./${withSlashes(relative('.', folder))}/${name}.js`;
  writeFileSync(protocol, moduleWith(body, '', `import '${name}';`));
  return subject({ protocol, cluster_config: { nodes: 5 } });
}

slow('a class that starts slowly gets fewer tries, and `shrink` goes on from there', async () => {
  const report = (characters: number) =>
    reportOf(fc.property(schedules(classWithPackage(characters)), holds));
  expect(report(1)).not.toContain('stopped early');
  const stopped = report(5_000_000);
  expect(stopped).toContain('stopped early');
  const trace = /Continue .* shrink (\S+)/.exec(stopped)?.[1] ?? '';
  const { out } = await cli([
    'shrink',
    trace,
    '-j1',
    '--json',
    '--allow-outside',
    '--out',
    `${folder}/`,
  ]);
  expect(JSON.parse(out)).toMatchObject({ outcome: 'minimal' });
});

slow('the candidates for a predicate of its own end with the work too', () => {
  const anyRun = schedules(classWithPackage(5_000_001, '1'));
  let calls = 0;
  fc.check(
    fc.property(anyRun, () => ++calls > 1),
    { seed: 1 },
  );
  expect(calls).toBeLessThan(20);
  expect(warnings()).toContain('the shrink has used up its budget of work');
});
