/** A search, a property, a thread and a campaign make the same run from the same seed. */
import * as fc from 'fast-check';
import { assert, expect, test, vi } from 'vitest';
import { schedules, subject } from '../../sim/api/property.ts';
import { fingerprintText, type AnyProtocol } from '../../sim/engine/index.ts';
import { perform } from '../../sim/frontends/campaign/perform.ts';
import { sourceOf } from '../../sim/load/run/index.ts';
import { task } from '../../sim/pipeline/find/search.ts';
import { failureOf, recordFailure, search, searchFor } from '../../sim/pipeline/index.ts';
import { playNow } from '../../sim/play/index.ts';
import { exploreBatch, runBatch, Runner, type Search } from '../../sim/search/index.ts';
import { StepNotes } from '../../sim/search/record.ts';
import { randomWalk } from '../../sim/search/strategies/random-walk.ts';
import { slow } from '../helpers/slow.ts';

const RUNS = 24;
const SEED = 1;

const leased = {
  protocol: 'raft',
  cluster_config: { nodes: 3 },
  options: { reads: 'lease' },
  workload: { clients: 2, operations: 'register' as const },
};
const lying = {
  protocol: 'pbft',
  cluster_config: { nodes: 4 },
  network_assumptions: { byzantine: true },
};

async function expectSameRuns(scenario: typeof leased | typeof lying): Promise<void> {
  const target = { subject: subject(scenario), seed: String(SEED) };
  const ends: string[] = [];
  const noting: Search = {
    ...searchFor(target),
    count: (world) => void ends.push(fingerprintText(world)),
  };
  exploreBatch(noting, 0, RUNS);
  const values = fc.sample(schedules(target.subject), { seed: SEED, numRuns: RUNS });
  expect(values.map(({ world }) => fingerprintText(world))).toEqual(ends);
  expect(new Set(ends).size).toBe(RUNS);

  const whole = await search(target, { runs: RUNS });
  expect(whole.strategies.size).toBeGreaterThan(3);

  // A thread may get any runs, in any order.
  const division = { from: 0, to: RUNS, isByRun: true, work: Infinity, seen: [] };
  const inThread = await task.open({ ...target, ...division, subject: sourceOf(target.subject) });
  let events = 0;
  for (let run = RUNS - 1; run >= 0; run--) events += (await inThread(run, () => {})).events;
  expect(events).toBe(whole.events);

  const job = { file: 'test.yaml', arm: 'portfolio', seed: target.seed, runs: RUNS, level: 0 };
  expect(await perform(job, target.subject, () => {})).toMatchObject({
    events: whole.events,
    tally: whole.tally,
  });
}

test('with leases', () => expectSameRuns(leased));

slow('with lies', () => expectSameRuns(lying));

slow.each([leased, lying])('no strategy of $protocol remembers an earlier run', (scenario) => {
  const searched = searchFor({ subject: subject(scenario), seed: '1' });
  const used = new Runner(searched);
  for (const { strategy } of searched.portfolio.shares) {
    const ends = [1, 2, 3].map((seed) => fingerprintText(used.run(strategy, seed).world));
    expect(fingerprintText(new Runner(searched).run(strategy, 3).world)).toBe(ends[2]);
  }
});

test('the first run is one step, and gets new notes if it is given up', () => {
  const searched = searchFor({ subject: subject(leased), seed: '1' });
  assert(searched.protocol);
  const protocol: AnyProtocol = {
    ...searched.protocol,
    takeSteps(step, giveUp) {
      while (step());
      giveUp?.();
    },
  };
  const newNotes = vi.fn<() => StepNotes>(() => new StepNotes());
  const again = new Runner({ ...searched, protocol }).noted(randomWalk, 1, newNotes);
  expect(newNotes).toHaveBeenCalledTimes(2);
  expect(again.notes.steps).toEqual(
    new Runner(searched).noted(randomWalk, 1, newNotes).notes.steps,
  );
});

slow.each([
  ['an invariant', 'vote-skip-log-check', 'raft/'],
  ['a check of progress that the search adds', 'quota-leak', 'liveness/core-makes-progress'],
])('a run that fails %s has all that it needs to be played and saved', (_, mutant, violated) => {
  const tested = subject({ protocol: 'raft', cluster_config: { nodes: 3 }, mutants: [mutant] });
  const { found } = exploreBatch(searchFor({ subject: tested, seed: String(SEED) }), 0, 500);
  assert(found);
  const caught = fc
    .sample(schedules(tested), { seed: SEED, numRuns: found.run + 1 })
    .find(({ violation }) => violation !== null)
    ?.caught();
  assert(caught);
  for (const failure of [failureOf(tested, found), caught]) {
    const { invariant, event } = failure.violation;
    expect(invariant).toContain(violated);
    expect(playNow(failure).violation).toMatchObject({ invariant, event });
    const kept = recordFailure({ failure, shrunk: null });
    expect(kept?.trace.footer?.violation?.invariant).toBe(invariant);
  }
});

slow.each(['holds', 'violates'] as const)('a stall that %s keeps its other checks', (expects) => {
  const keys = { protocol: 'raft', cluster_config: { nodes: 3 }, mutants: ['quota-leak'] };
  const tested = subject({ ...keys, expect: expects });
  const { found } = exploreBatch(searchFor({ subject: tested, seed: String(SEED) }), 0, 500);
  assert(found);
  const [before = [], after] = [tested, failureOf(tested, found).subject].map((one) =>
    one.prepare('1').world.invariants.map(({ id }) => id),
  );
  expect(after).toEqual([...before, 'liveness/core-makes-progress']);
});

slow('a stall answers for an invariant that holds in it', () => {
  const keys = { protocol: 'raft', cluster_config: { nodes: 3 }, mutants: ['quota-leak'] };
  const values = fc.sample(schedules(subject(keys)), { seed: SEED, numRuns: 40 });
  const stall = values.find(({ violation }) => violation !== null);
  expect(stall?.violation?.invariant).toBe('liveness/core-makes-progress');
  expect(stall?.holds('raft/election-safety')).toBe(true);
});

test.each([
  ['futures', leased],
  ['turns', leased],
  ['adversary', lying],
])('a time limit can end a run of %s', (strategy, scenario) => {
  const playing = runBatch(searchFor({ subject: subject(scenario), seed: '1', strategy }), 0, 1);
  expect(playing.next().done).toBe(false);
  expect(playing.next(false)).toMatchObject({ done: true, value: { runs: 0 } });
});
