/** Liveness failures shrink to "these steps, then time passes without faults". */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { PROGRESS } from '../../sim/progress/monitors/core-progress.ts';
import { failureIn, failureOf, recordFailure } from '../../sim/pipeline/index.ts';
import { recordWholeRun, type Recording } from '../../sim/play/play.ts';
import { begin } from '../../sim/play/begin.ts';
import { minimizeNow } from '../../sim/shrink/minimize.ts';
import { search } from '../../sim/pipeline/index.ts';
import type { Failure } from '../../sim/play/run.ts';
import { withStallCheck } from '../../sim/shrink/stall.ts';
import { schedules } from '../../sim/frontends/property/index.ts';
import { subject, subjectOf, type Subject, type SubjectInput } from '../../sim/load/run/subject.ts';
import { editScenario } from '../../sim/scenario/index.ts';
import { replayPrepared, runScenario } from '../../sim/trace/index.ts';
import * as fixedLeader from './fixed-leader.ts';
import { slow } from '../helpers/slow.ts';

const shipped = (name: string) => subject(readFileSync(`scenarios/${name}.yaml`, 'utf8'));

async function failureOfRun(scenario: Subject): Promise<Failure> {
  return (await failureIn((recordWholeRun(scenario, '1') as Recording).trace)) as Failure;
}

async function failureOfSearch(scenario: Subject, strategy: string): Promise<Failure> {
  const { found } = await search({ subject: scenario, seed: '1', strategy }, { runs: 300 });
  if (found === null) throw new Error(`${strategy} finds nothing`);
  return failureOf(scenario, found);
}

/** Shrinks and saves. The files must repeat the failure, and pass once `fix` is removed. */
function expectShrunk(failure: Failure, most: number, fix = 'mutants'): Recording {
  const minimized = minimizeNow(failure);
  expect(minimized.failure.check).toBeDefined();
  expect(minimized.shrunk?.steps.length).toBeLessThanOrEqual(most);
  const kept = recordFailure(minimized) as Recording;
  const { file, catalogue } = failure.subject;
  const prepare = (text: string) => subjectOf(text, file, catalogue).prepare(failure.seed);
  expect(runScenario(prepare(kept.text)).violation?.invariant).toBe(failure.violation.invariant);
  expect(replayPrepared(kept.trace, prepare(kept.text))).toMatchObject({ divergence: null });
  const fixed = runScenario(prepare(editScenario(kept.text, [{ path: [fix], value: undefined }])));
  expect(fixed).toMatchObject({ script: null, violation: null, verdicts: [{ outcome: 'holds' }] });
  return kept;
}

const splitVotes: SubjectInput = {
  protocol: 'raft',
  mutants: ['fixed-timeout'],
  cluster_config: { nodes: 3 },
  network_assumptions: { shape: 'fixed' },
  duration: '8s',
};

describe('the trace of a run', () => {
  test('that needs no fault shrinks to no step', async () => {
    expectShrunk(await failureOfRun(shipped('raft/split-votes-for-ever')), 0);
  });

  slow('with dropped messages shrinks, and its saved trace shrinks again', async () => {
    const kept = expectShrunk(await failureOfRun(shipped('paxos/log-holes-left')), 12);
    expectShrunk((await failureIn(kept.trace)) as Failure, 12);
  });

  slow('with held messages shrinks', async () => {
    const text = shipped('paxos/log-holes-left').text.replaceAll('- drop', '- hold');
    expectShrunk(await failureOfRun(subject(text)), 12);
  });

  slow('with a timeline keeps the minority that stayed down', async () => {
    const { text } = shipped('paxos/rejections-missing');
    const shorter = subject(text.replace('for: 40s', 'for: 9s').replace('at: 45s', 'at: 12s'));
    const kept = expectShrunk(await failureOfRun(shorter), 20);
    expect(kept.text).toMatch(/- crash n3\nexpect/);
  });

  slow('with random faults loses them', async () => {
    const scenario = subject({
      protocol: 'multi-paxos',
      mutants: ['paxos-dueling'],
      cluster_config: { nodes: 3 },
      random_faults: { kinds: ['crashes', 'partitions', 'messages'], every: '300ms', until: '1s' },
      duration: '8s',
    });
    expect(expectShrunk(await failureOfRun(scenario), 20).text).not.toContain('random_faults');
  });
});

describe('the fault-free phase', () => {
  const dueling = { protocol: 'multi-paxos', mutants: ['paxos-dueling'], duration: '8s' };

  slow('restarts a majority and restores only the partition that never ended', async () => {
    const faults = [
      { at: '10ms', crash: ['n1', 'n2'], for: '50ms' },
      { at: '20ms', isolate: 'n1', for: '50ms' },
      { at: '90ms', isolate: 'n3' },
    ];
    const failure = await failureOfRun(
      subject({ ...dueling, cluster_config: { nodes: 3 }, faults }),
    );
    const closing = withStallCheck(failure)?.check?.faults ?? [];
    expect(closing).toContainEqual({ kind: 'restart', nodes: ['n1', 'n2', 'n3'] });
    expect(closing.filter(({ kind }) => kind === 'isolate')).toEqual([
      { kind: 'isolate', nodes: ['n3'] },
    ]);
    expectShrunk(failure, 10);
  });

  test('is not checked before the faults of a long schedule have ended', async () => {
    const failure = withStallCheck(await failureOfRun(subject(splitVotes))) as Failure;
    const schedule = ['isolate n1 n2 n3', 'run 4s'];
    const { steps } = begin(
      subject({ ...splitVotes, invariants: ['raft/election-safety'], schedule }),
      '1',
    );
    const kept = recordFailure({ failure: { ...failure, steps }, shrunk: null });
    expect(kept?.hasSchedule).toBe(true);
    expect(kept?.trace.footer?.violation?.at).toBeGreaterThan(6_000_000);
  });
});

describe('a failure that a search found', () => {
  slow.each(['swarm', 'timelines', 'stalls'])('with %s shrinks', async (strategy) => {
    const scenario = subject({
      protocol: 'multi-paxos',
      mutants: ['paxos-dueling'],
      cluster_config: { nodes: 3 },
    });
    const { timeline: _, ...failure } = await failureOfSearch(scenario, strategy);
    expectShrunk(failure, 20);
  });

  slow('with fast-check shrinks', () => {
    const arbitrary = schedules(subject(splitVotes));
    const property = fc.property(arbitrary, (schedule) => schedule.holds());
    const [schedule] = fc.check(property, { seed: 1, numRuns: 500 }).counterexample ?? [];
    expect(schedule?.steps).toEqual([]);
    expect(schedule?.keep()?.trace.footer?.violation?.invariant).toBe('raft/liveness');
  });
});

describe(PROGRESS, () => {
  const log = (more: Partial<SubjectInput>) =>
    subject({ protocol: './fixed-leader.ts', cluster_config: { nodes: 3 }, ...more }, fixedLeader);
  const waitsForAll = { options: { followers: 2 } };
  const named = { invariants: [PROGRESS] };
  const puts = (to: string, gap: string) =>
    [1, 2, 3, 4].flatMap((value) => [`request ${to} put x ${value}`, `run ${gap}`]);

  test('leaves a scenario and a trace when the strategy stalls finds it', async () => {
    const failure = await failureOfSearch(log(waitsForAll), 'stalls');
    expect(failure.violation.invariant).toBe(PROGRESS);
    expectShrunk(failure, 0, 'options');
  });

  slow('is checked by the default search where a scenario names it', async () => {
    expectShrunk(
      await failureOfSearch(log({ ...waitsForAll, ...named }), 'portfolio'),
      0,
      'options',
    );
  });

  slow.each([
    ['a log that waits for a majority', log(named)],
    ['Raft', subject({ protocol: 'raft', cluster_config: { nodes: 3 }, ...named })],
  ])('holds for %s', async (_, scenario) => {
    const target = { subject: scenario, seed: '1', strategy: 'stalls' };
    expect((await search(target, { runs: 60 })).found).toBeNull();
  });

  test.each([
    ['violated', 'one follower down', ['crash n3', ...puts('{leader}', '5s')]],
    ['unknown', 'a majority down', ['crash n2 n3', ...puts('{leader}', '5s')]],
    ['unknown', 'puts to a follower', ['crash n3', ...puts('n2', '5s')]],
    ['unknown', 'puts in quick succession', ['crash n3', ...puts('{leader}', '1s')]],
    ['holds', 'no fault', puts('{leader}', '5s')],
  ])('gives the verdict %s with %s', (outcome, _, schedule) => {
    const scenario = log({ ...waitsForAll, ...named, schedule, duration: '30s' });
    expect(runScenario(scenario.prepare('1')).verdicts).toMatchObject([{ outcome }]);
  });
});
