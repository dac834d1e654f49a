/** An invariant that had nothing to check says so, and fails no older test. */
import { expect, test } from 'vitest';
import { addTally, coveredBy, type Tally } from '../../../sim/evidence/index.ts';
import { vacuousWarnings } from '../../../sim/evidence/vacuous.ts';
import { runFact } from '../../../sim/engine/index.ts';
import { subject } from '../../../sim/load/run/index.ts';
import { cli } from '../../cli/harness.ts';

const ID = 'unique-ids/uniqueness';
const ONE_ID = {
  protocol: 'unique-ids',
  cluster_config: { nodes: 1 },
  duration: '100ms',
  schedule: ['request n1 id'],
};

const run = (scenario: object, ...flags: string[]) =>
  cli(['run', '-', '--seed', '1', '--no-trace', ...flags], { input: JSON.stringify(scenario) });

async function result(scenario: object, ...flags: string[]) {
  return JSON.parse((await run(scenario, '--json', ...flags)).out);
}

test('one id says nothing about uniqueness', async () => {
  expect((await run(ONE_ID)).out).toMatch(/untested +unique-ids\/uniqueness +had nothing to check/);
  const { invariants, covered, verdict } = await result(ONE_ID);
  expect(invariants).toContainEqual({ id: ID, outcome: 'holds', isVacuous: true });
  expect(covered.untested).toContain(ID);
  expect(verdict.warnings).toMatchObject([{ code: 'holds-vacuously' }]);
});

test('two ids do', async () => {
  const { invariants, verdict } = await result({
    ...ONE_ID,
    schedule: ['request n1 id', 'request n1 id'],
  });
  expect(invariants).toContainEqual({ id: ID, outcome: 'holds' });
  expect(verdict.warnings).toBeUndefined();
});

test.each([
  [{}, 0],
  [{ invariants: [ID] }, 3],
  [{ expect: { [ID]: 'holds' } }, 3],
  [{ strict: true }, 3],
])('with %j the exit code is %i', async (keys, code) => {
  expect((await run({ ...ONE_ID, ...keys })).code).toBe(code);
  expect((await run({ ...ONE_ID, ...keys }, '--runs', '2', '--jobs', '1')).code).toBe(code);
});

test('a history of writes alone has nothing to check', async () => {
  const workload = { clients: 1, operations: { kind: 'register', reads: 0, cas: 0 } };
  const raft = { protocol: 'raft', cluster_config: { nodes: 1 }, duration: '600ms', workload };
  expect((await result(raft)).covered.untested).toContain('history/linearizable');
});

test('one run with a subject closes the gap of a search', () => {
  const { scenario } = subject(ONE_ID);
  const tally: Tally = { runs: 3, [runFact('vacuous', ID)]: 2, [runFact('open', ID)]: 1 };
  expect(coveredBy(tally).untested).toEqual([ID]);
  expect(vacuousWarnings(scenario, tally)).toHaveLength(1);
  addTally(tally, { runs: 1 });
  expect(coveredBy(tally).untested).toBeUndefined();
  expect(vacuousWarnings(scenario, tally)).toEqual([]);
});
