/** The bench of held-out mutants, tried on errors that are not among them, and early warnings. */
import { expect, test } from 'vitest';
import { readSets } from '../bench/held-out/set.ts';
import { trialsOf } from '../bench/held-out/trials.ts';

const world = { cluster_config: { nodes: 1 }, workload: { clients: 2, operations: 'register' } };
const NEXT = 'state.given++;';

async function trial(
  find: string,
  replace: string,
  { runs = 50, controlRuns = 0, mutants = [] as string[] },
) {
  const set = {
    protocol: 'unique-ids',
    worlds: { one: { ...world, mutants } },
    mutants: [{ id: 'tried', world: 'one', file: 'unique-ids/index.ts', find, replace }],
  };
  const budget = {
    seed: '1',
    mutant: { runs },
    ...(controlRuns > 0 && { control: { runs: controlRuns } }),
  };
  const trials = [];
  for await (const one of trialsOf(set, budget)) trials.push(one);
  return trials;
}

// The control is the same search for every patch, so only the first has one.
test.each([
  ['unique-ids/uniqueness', 'effects.persist();', "state.latest = 'same';", 50],
  ['protocol/handlers-do-not-throw', `state.lastMs = ms; ${NEXT}`, "throw new Error('no');", 0],
])('a patch that breaks %s is found by it', async (invariant, find, replace, controlRuns) => {
  const trials = await trial(find, replace, { runs: 20_000, controlRuns });
  expect(trials).toMatchObject([{ outcome: 'found', invariant }]);
});

test.each([
  ['is harmless', 'missed', NEXT, 'state.given += 1;'],
  ['fits nowhere', 'does not apply', 'no such text', ''],
  ['fits in several places', 'does not apply', 'state.', ''],
  ['ends the process', 'search fails', 'export const', 'process.exit(1); export const'],
])('a patch that %s is reported as "%s"', async (_what, outcome, find, replace) => {
  expect(await trial(find, replace, {})).toMatchObject([{ outcome }]);
});

test('nothing is found in a world that fails without the patch', async () => {
  const trials = await trial(NEXT, NEXT, { controlRuns: 20_000, mutants: ['id-time-forgotten'] });
  expect(trials).toMatchObject([{ outcome: 'control fails' }]);
});

// No rule of these protocols can express the bugs, so only a patch shows that the warning works.
test.each([
  ['raft/candidacy', 'past-vote-request'],
  ['raft/candidacy', 'candidate-stays'],
  ['multi-paxos/recovery-complete', 'last-adopted-of-last-promise'],
  ['multi-paxos/promise-on-disk', 'promise-counted-twice'],
  ['multi-paxos/campaigns-again', 'no-timer-after-stepping-down'],
  ['pbft/votes-valid', 'prepare-not-written'],
  ['consistent-cut/reliable-channels', 'receipt-not-written'],
  ['consistent-hashing/confirmations-current', 'taken-outlives-ring'],
  ['transactions/vote-covers-work', 'partial-workspace-votes'],
  ['transactions/answer-is-committed', 'reads-take-no-locks'],
])('the early warning %s catches the known mutant %s', async (invariant, id) => {
  const budget = { seed: '1', mutant: { runs: 100_000 } };
  const trials = [];
  for (const set of [...readSets(), ...readSets('second')]) {
    const mutants = set.mutants.filter((mutant) => mutant.id === id);
    if (mutants.length === 0) continue;
    for await (const one of trialsOf({ ...set, mutants }, budget)) trials.push(one);
    // Raft has a mutant of the same name as one of Multi-Paxos.
    break;
  }
  expect(trials).toMatchObject([{ outcome: 'found', invariant }]);
});
