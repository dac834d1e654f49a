/** Changes of acceptors: their quorums, their order, and what outlives the old acceptors. */
import { describe, expect, test } from 'vitest';
import { prepareQuorumOf } from '../../protocols/multi-paxos/invariants/cluster.ts';
import { n1Chooses, n1Leads } from '../../protocols/multi-paxos/mutants/mutant.ts';
import { defaultOptions } from '../../protocols/multi-paxos/options.ts';
import { paperRules } from '../../protocols/multi-paxos/rules.ts';
import type { World, WorldView } from '../../sim/engine/index.ts';
import { decidersOf } from '../../sim/faults/index.ts';
import { scripted, stateOf, violated } from './scripts.ts';

const acceptorsOf = (world: World, name: string) =>
  stateOf(world, name).configurations.at(-1)?.acceptors;

const upTo = (last: number) => Array.from({ length: last }, (_, i) => i + 1);

test('quorums overlap for any number of acceptors, and liveness knows their sizes', () => {
  for (const first of upTo(7)) {
    for (const prepareQuorum of [null, ...upTo(first)]) {
      for (const acceptQuorum of [null, ...upTo(first)]) {
        const options = { ...defaultOptions, prepareQuorum, acceptQuorum };
        const overlap = (size: number) =>
          paperRules.prepareQuorum(options, size, first) + paperRules.acceptQuorum(options, size) >
          size;
        const world = { options, nodeIds: upTo(first) } as unknown as WorldView;
        expect(upTo(9).map((size) => prepareQuorumOf(world, size))).toEqual(
          upTo(9).map((size) => paperRules.prepareQuorum(options, size, first)),
        );
        const disjoint = overlap(first) ? upTo(9).filter((size) => !overlap(size)) : [];
        expect(disjoint, `${prepareQuorum} and ${acceptQuorum} of ${first}`).toEqual([]);
      }
    }
  }
});

test.each([{ prepare_quorum: 3 }, { accept_quorum: 3 }])(
  'with %o, a search demands no progress of two nodes',
  (options) => {
    const decides = decidersOf(scripted(3, options, ['run 1ms']));
    expect([decides([0, 1]), decides([0, 1, 2])]).toEqual([false, true]);
  },
);

const n2Leads = ['fire n2 election', 'deliver n3<-n2 Prepare', 'deliver n2<-n3 Promised'];

/** n1 proposes to remove n2, which does not hear of that, and is asked to remove n3. */
describe.each([
  {
    finder: 'a late promise',
    steps: [
      ...n1Chooses,
      'request n1 put x 2',
      'request n1 change-membership remove=n2',
      ...n2Leads,
      'request n2 put x 3',
      // The window is full, so this change waits, and comes second.
      'request n2 change-membership remove=n3',
      'deliver n1<-n2 Prepare',
      'deliver n2<-n1 Promised',
    ],
    acceptors: ['n1', 'n3'],
  },
  {
    finder: 'a later leader',
    steps: [
      ...n1Leads,
      'request n1 put x 1',
      'request n1 change-membership remove=n2',
      ...n2Leads,
      'request n2 change-membership remove=n3',
      'deliver n3<-n2 Accept',
      'deliver n1<-n2 Prepare',
      'crash n2',
      'fire n1 election',
      'deliver n3<-n1 Prepare ballot=3.n1',
      'deliver n1<-n3 Promised ballot=3.n1',
    ],
    acceptors: ['n1', 'n2'],
  },
])('if only $finder finds an older change', ({ steps, acceptors }) => {
  const played = (mutants: string[]) =>
    scripted(3, { window: 2 }, [...steps, 'run 1s'], { mutants });

  test('both are chosen, and the second has no effect', () => {
    const world = played([]);
    const chosen = stateOf(world, 'n1').chosen.range(1, Infinity);
    expect(violated(world)).toBeNull();
    expect(chosen.filter(({ value }) => value.acceptors)).toHaveLength(2);
    expect(acceptorsOf(world, 'n1')).toEqual(acceptors);
  });

  test('the second undoes the first with the mutant', () => {
    expect(violated(played(['paxos-change-undone']))).toBe('multi-paxos/change-kept');
  });
});

describe('with acceptors that are no learners', () => {
  const options = { acceptors: ['n1'], learners: ['n1'], window: 1 };
  const changed = (change: string, more: string[] = []) =>
    scripted(3, options, ['fire n1 election', `request n1 change-membership ${change}`, ...more]);

  test('a change must keep a learner among the acceptors', () => {
    expect(acceptorsOf(changed('add=n2 remove=n1'), 'n1')).toEqual(['n1']);
    expect(acceptorsOf(changed('add=n2'), 'n1')).toEqual(['n1', 'n2']);
  });

  test('no progress is owed while the learners among them are down', () => {
    const learners = ['n1', 'n4'];
    const steps = ['fire n1 election', 'request n1 change-membership add=n2,n3', 'run 1s'];
    const world = scripted(4, { ...options, learners }, [...steps, 'crash n1', 'run 10s']);
    expect(violated(world)).toBeNull();
    expect(world.unjudged).toContain('multi-paxos/current-acceptors-suffice');
    expect(decidersOf(world, [3])([1, 2, 3])).toBe(false);
  });
});

describe('after new acceptors have taken over', () => {
  const handOver = ['fire n1 election', 'request n1 change-membership add=n2 remove=n1', 'run 1s'];

  test('they recover from a power cut alone, and nothing is compacted for that', () => {
    const options = { acceptors: ['n1'], snapshot_threshold: 0 };
    const world = scripted(2, options, [...handOver, 'crash n1 n2', 'restart n2', 'run 6s']);
    expect(violated(world)).toBeNull();
    expect(world.unjudged).not.toContain('multi-paxos/current-acceptors-suffice');
    expect(stateOf(world, 'n2')).toMatchObject({ role: 'leader', accepted: { base: 0 } });
  });

  test('the old ones are still needed if no other node has learned that', () => {
    const steps = ['crash n2', ...handOver, 'crash n1', 'restart n2', 'run 6s'];
    const world = scripted(2, { acceptors: ['n1'] }, steps);
    expect(violated(world)).toBeNull();
    expect(world.unjudged).toContain('multi-paxos/current-acceptors-suffice');
  });

  /** n2 has missed the change, and wins among the old acceptors just before they go. */
  const lateLeader = [
    'crash n2',
    'fire n1 election',
    'request n1 change-membership add=n3 remove=n1',
    'run 1s',
    'restart n2',
    'fire n2 election',
    'fire n2 election',
    'deliver n1<-n2 Prepare ballot=2.n2',
    'deliver n2<-n1 Promised',
    'crash n1',
    'run 6s',
  ];

  test.each([
    [[], null],
    [['paxos-change-not-announced'], 'multi-paxos/current-acceptors-suffice'],
  ])('a leader of the old ones is told so: mutants %j', (mutants, invariant) => {
    const options = { acceptors: ['n1'], proposers: ['n1', 'n2'], window: 1 };
    expect(violated(scripted(3, options, lateLeader, { mutants }))).toBe(invariant);
  });
});
