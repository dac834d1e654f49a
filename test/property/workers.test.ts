/** A property has the same result with workers, and they cannot hide a failure. */
import { utimesSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import * as fc from 'fast-check';
import { plugin, schedules, subject } from 'schism/property';
import type { Schedule, SchedulesOptions, Subject } from 'schism/property';
import { paperRules, raft } from 'schism/protocols/raft';
import { afterEach, expect, test, vi } from 'vitest';
import { Evidence } from '../../sim/frontends/property/evidence.ts';
import { SeededRuns } from '../../sim/frontends/property/seeded-runs.ts';
import { Staffing } from '../../sim/frontends/property/staffing.ts';
import { isSameInWorkers } from '../../sim/frontends/property/subject.ts';
import { Ahead, FreeCores, threadsOfMachine } from '../../sim/support/threads/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { sequencer } from '../classes/sequencer.ts';
import { withSlashes } from '../helpers/paths.ts';
import { slow } from '../helpers/slow.ts';
import { waitForWorkers } from '../threads/wait.ts';

afterEach(() => void vi.restoreAllMocks().unstubAllEnvs());

const folder = temporaryFolder();
const cluster_config = { nodes: 3 };
const builtIn = subject({ protocol: 'raft', cluster_config });
/** Workers leave the first values to the main thread. */
const VALUES = 60;

function written(name: string, source: string): string {
  writeFileSync(join(folder, name), source);
  return join(folder, name);
}

const classOf = (name: string, source: string): Subject =>
  subject({ protocol: written(name, source), cluster_config, duration: '1s' });

type Predicate = (run: Schedule) => boolean;

/** All that the property shows, and how many runs this thread has made for it. */
function resultOf(
  jobs: number,
  tested: Subject,
  predicate: Predicate,
  options: SchedulesOptions = {},
) {
  vi.stubEnv('SCHISM_PROPERTY_JOBS', String(jobs));
  waitForWorkers(VALUES - 16);
  const made = vi.spyOn(SeededRuns.prototype, 'count');
  const added = vi.spyOn(Evidence.prototype, 'addCounts');
  const printed = [vi.spyOn(console, 'log'), vi.spyOn(console, 'warn')];
  for (const spy of printed) spy.mockImplementation(() => {});
  const values: unknown[] = [];
  const property = fc.property(schedules(tested, options), (run) => {
    values.push([run.seed, run.subject.text]);
    return predicate(run);
  });
  const plugins = [plugin({ out: join(folder, 'out') })];
  let error: unknown = null;
  try {
    const numRuns = VALUES / (options.batch ?? 1);
    fc.assert(property, { seed: 1, numRuns, verbose: true, endOnFailure: true, plugins });
  } catch (thrown) {
    error = (thrown as Error).message;
  }
  const counts = added.mock.calls.map(([, one]) => one);
  const shown = { values, counts, error, printed: printed.map(({ mock }) => mock.calls) };
  const result = { shown, madeHere: made.mock.calls.length };
  vi.restoreAllMocks();
  return result;
}

const holds: Predicate = (run) => run.holds();

slow.each([1, 3])('the built-in Raft passes alike, with batches of %i', (batch) => {
  const alone = resultOf(1, builtIn, holds, { batch });
  const helped = resultOf(2, builtIn, holds, { batch });
  expect(helped.shown).toEqual(alone.shown);
  expect(helped.madeHere).toBeLessThan(alone.madeHere - 30);
});

slow('a class has the same tallies, with the functions that only some runs reach', () => {
  const rare = Array.from({ length: 12 }, (_, i) => `function rare${i}() { return ${i}; }`);
  const source = sequencer.replace(
    'const save',
    `const rare = [${rare.join()}]; rare[Math.floor(Math.random() * 300)]?.(); $&`,
  );
  const short = { strategy: 'random-walk', scope: { horizon: 40 } };
  const alone = resultOf(1, classOf('rare.js', source), holds, short);
  const helped = resultOf(2, classOf('rare.js', source), holds, short);
  expect(helped.shown).toEqual(alone.shown);
  expect(helped.madeHere).toBeLessThan(alone.madeHere - 20);
});

slow('this thread finds the violations in the runs of workers, and can read any run', () => {
  const mutant = subject({ protocol: 'raft', cluster_config, mutants: ['quorum-half'] });
  const [alone, helped] = [1, 2].map((jobs) => {
    const read: unknown[] = [];
    const { shown } = resultOf(jobs, mutant, (run) => {
      read.push([run.violation?.invariant, read.length % 9 === 0 && [run.world.now, run.steps]]);
      return true;
    });
    return { shown, read };
  });
  expect(helped).toEqual(alone);
  const late = JSON.stringify(alone?.read.slice(20));
  expect([late.includes('["raft/'), late.includes('[null')]).toEqual([true, true]);
});

slow('a worker whose run differs is not believed', () => {
  const { count } = Object.getOwnPropertyDescriptors(SeededRuns.prototype);
  let calls = 0;
  const changeRunsFrom = (first: number, change: object = {}): Predicate => {
    calls = 0;
    return () => {
      if (++calls !== first) return true;
      vi.spyOn(SeededRuns.prototype, 'count').mockImplementation(function (
        this: SeededRuns,
        ...all
      ) {
        const run = count.value?.apply(this, all) as ReturnType<SeededRuns['count']>;
        return { ...run, ...change, counts: { ...run.counts, work: 0 } };
      });
      return true;
    };
  };
  const early = resultOf(2, builtIn, changeRunsFrom(1));
  expect([early.shown.error, early.madeHere]).toEqual([null, VALUES]);
  // By now, passes of the worker have been counted.
  const late = resultOf(2, builtIn, changeRunsFrom(25));
  expect(late.shown.error).toBeNull();
  expect(late.madeHere).toBeGreaterThanOrEqual(VALUES);
  const failing = changeRunsFrom(25, { violation: { invariant: 'raft/election-safety' } });
  expect(resultOf(2, builtIn, failing).shown.error).toMatch(/^a run passed in a worker thread/);
});

slow('workers get no code that the test could have changed', () => {
  expect(isSameInWorkers(builtIn)).toBe(true);
  expect(isSameInWorkers({ ...builtIn })).toBe(false);
  const module = { protocol: raft(paperRules) };
  expect(isSameInWorkers(subject({ protocol: './own.mjs', cluster_config }, module))).toBe(false);
  const rules = written('rules.mjs', 'export const runs = (nodes) => nodes.length > 0;');
  const always = withSlashes(relative('.', rules));
  expect(isSameInWorkers(subject({ protocol: 'raft', cluster_config, always }))).toBe(false);
});

slow('workers get no class whose file has changed, or to which the test adds exports', () => {
  const loaded = classOf('changed.js', sequencer);
  expect(isSameInWorkers(loaded)).toBe(true);
  const protocol = join(folder, 'changed.js');
  expect(isSameInWorkers(subject({ protocol, cluster_config }, { invariants: [] }))).toBe(false);
  utimesSync(protocol, 1, 1);
  expect(isSameInWorkers(loaded)).toBe(false);
});

const long = { runs: 201, ms: 5000, worldsRead: 0 };

test.each([
  ["the guide's test", { ...long, runs: 200 }, { kept: 0, free: 2 }, 0],
  ['many quick runs', { ...long, runs: 5000, ms: 1000 }, { kept: 0, free: 2 }, 0],
  ['a long property', long, { kept: 0, free: 8 }, 1],
  ['a long property on busy cores', long, { kept: 1, free: 1 }, 0],
  ['a predicate that reads worlds', { ...long, worldsRead: 200 }, { kept: 0, free: 2 }, 0],
  ['a short property after a long one', { ...long, runs: 20 }, { kept: 1, free: 8 }, 1],
])('the workers for %s', (_, effort, { kept, free }, workers) => {
  vi.stubEnv('SCHISM_PROPERTY_JOBS', undefined);
  vi.spyOn(Ahead, 'keptWorkers', 'get').mockReturnValue(kept);
  vi.spyOn(FreeCores.prototype, 'poll').mockReturnValue(free);
  expect(new Staffing().wanted(effort, 0)).toBe(Math.min(workers, threadsOfMachine() - 1));
});

test('a wrong number of threads is a mistake', () => {
  vi.stubEnv('SCHISM_PROPERTY_JOBS', 'all');
  expect(() => fc.sample(schedules(builtIn), 1)).toThrow(/^SCHISM_PROPERTY_JOBS: expected/);
});
