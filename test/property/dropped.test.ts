/** A property says so if its predicate lets a violation pass by mistake. */
import * as fc from 'fast-check';
import { plugin, schedules, subject, type Schedule } from 'schism/property';
import { expect, onTestFinished, test, vi } from 'vitest';

const raft = subject({ protocol: 'raft', cluster_config: { nodes: 3 }, mutants: ['quorum-half'] });
const runs = schedules(raft, { strategy: 'pct', scope: { horizon: 4 }, batch: 1 });

test.each<[string, boolean, (run: Schedule) => boolean | void]>([
  ['drops the result', true, (run) => void run.holds()],
  ['drops that of one invariant', true, (run) => void run.holds('raft/election-safety')],
  ['never looks at the run', true, () => {}],
  ['checks another invariant', false, (run) => run.holds('protocol/handlers-do-not-throw')],
  ['has its own check', false, (run) => run.world.now >= 0],
  ['judges the violation', false, (run) => run.holds() || run.violation !== null],
  ['discards violations', false, (run) => fc.pre(run.holds())],
  ['discards all else', false, (run) => fc.pre(!run.holds())],
])('a predicate that %s gets a warning: %s', (_, isWarned, predicate) => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  fc.assert(fc.property(runs, predicate), { seed: 1, numRuns: 8, plugins: [plugin()] });
  expect(warn.mock.calls.join().includes('let them pass')).toBe(isWarned);
});
