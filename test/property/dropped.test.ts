/** A property fails if Schism has seen a violation that its predicate has not judged. */
import * as fc from 'fast-check';
import { reportingTo, scenarios, schedules, subject, type Schedule } from 'schism/property';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { called, inFolder } from '../pipeline/table/results.ts';

const folder = temporaryFolder();
const base = { protocol: 'raft', mutants: ['quorum-half'] };
const raft = subject({ ...base, cluster_config: { nodes: 3 } });
const runs = schedules(raft, { strategy: 'pct', scope: { horizon: 4 } });
const asserted = <T>(property: fc.IProperty<T>, options: object = {}) =>
  inFolder(folder, () => called(() => fc.assert(property, { seed: 1, numRuns: 8, ...options })));

type Predicate = (run: Schedule) => boolean | void;

test.each<[string, boolean, Predicate]>([
  ['drops the result', true, (run) => void run.holds()],
  ['drops that of one invariant', true, (run) => void run.holds('raft/election-safety')],
  ['never looks at the run', true, () => {}],
  ['reads only the history', true, (run) => void run.history],
  ['checks another invariant', false, (run) => run.holds('protocol/handlers-do-not-throw')],
  ['has its own check', false, (run) => run.world.now >= 0],
  ['judges the violation', false, (run) => run.holds() || run.violation !== null],
  ['discards violations', false, (run) => fc.pre(run.holds())],
])('a predicate that %s is blamed: %s', async (_, isBlamed, predicate) => {
  const { outcome, text = '' } = await asserted(fc.property(runs, predicate));
  expect(/values violated an invariant/.test(text)).toBe(isBlamed);
  if (isBlamed) expect(outcome).toBe('failed');
});

test('the report of a dropped violation has the path of its value', async () => {
  const { counterexamplePath } = fc.check(
    fc.property(runs, (run) => run.holds()),
    { seed: 3, endOnFailure: true },
  );
  const dropping = fc.property(runs, (run) => void run.holds());
  for (const judge of [{}, { reporter: reportingTo('out') }]) {
    const { text } = await asserted(dropping, { seed: 3, ...judge });
    expect(text).toContain(`{ seed: 3, path: "${counterexamplePath}", endOnFailure: true }`);
  }
});

test('so does a generated scenario whose result is dropped', async () => {
  const property = fc.property(scenarios({ base }), (one) => void one.holds());
  expect(await asserted(property)).toMatchObject({
    outcome: 'failed',
    text: expect.stringContaining('the predicate let them pass'),
  });
});

/** Interrupts as a time limit does: after the first violating value has been generated. */
function cutAtViolation(predicate: Predicate) {
  const options = { seed: 3, endOnFailure: true };
  const { numRuns } = fc.check(
    fc.property(runs, (run) => run.holds()),
    options,
  );
  expect(numRuns).toBeGreaterThan(1);
  let values = 0;
  const property = fc.property(runs, (run) => {
    if (++values === numRuns) throw new fc.PreconditionFailure(true);
    return predicate(run);
  });
  return { property, path: String(numRuns - 1) };
}

test.each<[string, Predicate]>([
  ['all invariants', (run) => run.holds()],
  ['the violated one', (run) => run.holds('raft/election-safety')],
  ['the violation', (run) => run.violation === null],
])('a time limit drops no violation from a predicate that asks for %s', async (_, predicate) => {
  const { property, path } = cutAtViolation(predicate);
  expect(await asserted(property, { seed: 3, numRuns: 100 })).toMatchObject({
    outcome: 'failed',
    text: expect.stringMatching(`^The time limit came[^]*seed: 3, path: "${path}"`),
  });
});

test('nor does it add one for which the predicate does not ask', async () => {
  const { property } = cutAtViolation((run) => run.holds('protocol/handlers-do-not-throw'));
  expect((await asserted(property, { seed: 3, numRuns: 100 })).outcome).not.toBe('failed');
});
