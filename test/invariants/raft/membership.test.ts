/** The rules for leaders and for changes of configuration, on constructed states. */
import { describe, expect, test } from 'vitest';
import {
  configurationChange,
  jointIsLeft,
  leaderInConfiguration,
  promotion,
} from '../../../protocols/raft/invariants/membership.ts';
import { transferOfWholeLog, transferTarget } from '../../../protocols/raft/invariants/transfer.ts';
import { votersOnly } from '../../../protocols/raft/membership/configuration.ts';
import type { RaftState } from '../../../protocols/raft/state.ts';
import { Cluster, told } from '../../helpers/raft-cluster.ts';

/** A state whose log has these configurations at these indices. */
function using(...list: readonly (readonly [number, string, string?])[]): Partial<RaftState> {
  const configurations = list.map(([index, voters, outgoing = '']) => ({
    index,
    configuration: {
      ...votersOnly(voters.split(' ')),
      outgoing: outgoing.split(' ').filter(Boolean),
    },
  }));
  return { configurations };
}

describe('a leader', () => {
  test('may lead a configuration in which it has a vote, in one of its halves', () => {
    const cluster = new Cluster(3, leaderInConfiguration);
    expect(cluster.elect(0, 1)).toBeNull();
    expect(cluster.event(0, { ...using([0, 'n1 n3']) })).toBeNull();
    expect(cluster.event(0, { ...using([0, 'n1 n3'], [2, 'n2 n3', 'n1 n3']) })).toBeNull();
    expect(cluster.event(1, { ...using([0, 'n1 n3']) })).toBeNull();
  });

  test('may lead one in which it has none only until that is committed', () => {
    const cluster = new Cluster(3, leaderInConfiguration);
    cluster.elect(0, 1);
    const removed = using([0, 'n1 n2 n3'], [2, 'n2 n3']);
    expect(cluster.event(0, { ...removed, commitIndex: 1 })).toBeNull();
    expect(told(cluster.event(0, { commitIndex: 2 }))).toEqual([
      'n1 leads term 1 but is not a voter in its configuration',
      '2: n1 is leader of term 1',
      '2: n1 uses n2 n3',
    ]);
  });

  test('that never had a vote is reported immediately', () => {
    const cluster = new Cluster(3, leaderInConfiguration);
    cluster.elect(0, 1);
    expect(cluster.event(0, { ...using([0, 'n2'], [2, 'n2 n3']), commitIndex: 1 })).not.toBeNull();
  });
});

describe('a configuration', () => {
  test.each([
    ['n1 n2 n3', 'n1 n2 n3 n4'],
    ['n1 n2 n3 n4', 'n1 n2 n3'],
    ['n1', 'n1 n2'],
    ['n1 n2', 'n2'],
  ])('may follow another that differs by one server: %s, then %s', (before, after) => {
    const cluster = new Cluster(5, configurationChange);
    expect(cluster.event(0, using([0, before], [2, after]))).toBeNull();
  });

  test.each([
    ['n1 n2 n3', 'n1 n2 n3 n4 n5'],
    ['n1', 'n2'],
    ['n1 n2 n3', 'n1 n4 n5'],
  ])(
    'whose majorities need not intersect the old ones is reported: %s, then %s',
    (before, after) => {
      const cluster = new Cluster(5, configurationChange);
      expect(told(cluster.event(0, using([0, before], [2, after])))).toEqual([
        'n1: the configuration at index 2 has majorities that may not overlap with those of ' +
          'the one at index 0',
        `0: n1 has ${before} at index 0`,
        `0: n1 has ${after} at index 2`,
      ]);
    },
  );

  test('may change by any number through a joint one', () => {
    const cluster = new Cluster(5, configurationChange);
    const joint = using([0, 'n1 n2'], [2, 'n3 n4 n5', 'n1 n2'], [3, 'n3 n4 n5']);
    expect(cluster.event(1, joint)).toBeNull();
  });

  test('that a leader changes again before it is committed is reported', () => {
    const cluster = new Cluster(3, configurationChange);
    cluster.elect(0, 1);
    cluster.append(0, 1, 1, 1);
    expect(cluster.event(0, using([0, 'n1'], [2, 'n1 n2']))).toBeNull();
    const twice = using([0, 'n1'], [2, 'n1 n2'], [3, 'n1 n2 n3']);
    expect(told(cluster.event(0, twice))[0]).toBe(
      'n1: the configuration at index 3 was appended before the commit of the one at index 2',
    );
  });

  test('that a leader has inherited may be open below another', () => {
    const cluster = new Cluster(3, configurationChange);
    cluster.append(0, 1, 1, 1);
    cluster.elect(0, 2);
    const twice = using([0, 'n1'], [2, 'n1 n2'], [3, 'n1 n2 n3']);
    expect(cluster.event(0, twice)).toBeNull();
  });
});

describe('a transfer', () => {
  const transfer = { to: 'n3', request: { client: 'c1', sequence: 1 }, isTold: false };

  test('may aim at a voter, and be waited for by a leader that has stepped down', () => {
    const cluster = new Cluster(3, transferTarget);
    cluster.elect(0, 1);
    expect(cluster.event(0, { transfer })).toBeNull();
    cluster.event(0, { role: 'follower' });
    expect(cluster.event(0, using([0, 'n1 n2']))).toBeNull();
  });

  test('to a server that loses its vote is reported', () => {
    const cluster = new Cluster(3, transferTarget);
    cluster.elect(0, 1);
    cluster.event(0, { transfer });
    expect(told(cluster.event(0, using([0, 'n1 n2 n3'], [2, 'n1 n2'])))).toEqual([
      'n1 is transferring leadership to n3, which is not a voter',
      '2: n1, leader of term 1, is transferring leadership to n3',
      '2: n1 uses n1 n2',
    ]);
  });
});

describe('a server that is to take over', () => {
  const transfer = { to: 'n3', request: { client: 'c1', sequence: 1 }, isTold: false };
  const knows = (matchIndex: number) => ({
    progress: { n3: { nextIndex: matchIndex + 1, matchIndex, active: true, snapshot: null } },
  });

  test('may lack entries until it is told to start, but none after that', () => {
    const cluster = new Cluster(3, transferOfWholeLog);
    cluster.elect(0, 1);
    cluster.append(0, 1, 1);
    expect(cluster.event(0, { transfer, ...knows(1) })).toBeNull();
    expect(cluster.event(0, { transfer: { ...transfer, isTold: true }, ...knows(2) })).toBeNull();
    expect(told(cluster.append(0, 1))).toEqual([
      'n1 has told n3 to take over, but the target lacks the last entry',
      '4: n1, leader of term 1, has 1..3',
      '4: n1 knows that n3 has 1..2',
    ]);
  });
});

describe('a learner', () => {
  const learning = (learners: string[], voters: string) => ({
    ...votersOnly(voters.split(' ')),
    learners,
  });
  const before = { index: 1, configuration: learning(['n3'], 'n1 n2') };
  const after = { index: 2, configuration: learning([], 'n1 n2 n3') };

  test.each([
    [3, null],
    [1, 'n1 promotes n3 before it has caught up'],
  ])('that has the first %i of 2 committed entries: %s', (matchIndex, finding) => {
    const cluster = new Cluster(3, promotion);
    cluster.elect(0, 1);
    cluster.append(0, 1, 1, 1);
    cluster.event(0, { configurations: [before], commitIndex: 2 });
    const progress = { n3: { nextIndex: 4, matchIndex, active: true, snapshot: null } };
    const found = cluster.event(0, { configurations: [before, after], progress });
    expect(found?.message ?? null).toBe(finding);
  });
});

describe('a joint configuration that is left by itself', () => {
  const joint = using([0, 'n1'], [1, 'n1 n2', 'n1']);
  const [first, latest] = joint.configurations ?? [];
  const automatic = { ...latest, configuration: { ...latest?.configuration, autoLeave: true } };
  const configurations = [first, automatic] as RaftState['configurations'];

  test('does not stay when a leader has committed in its own term', () => {
    const cluster = new Cluster(2, jointIsLeft);
    cluster.append(0, 1, 2);
    cluster.elect(0, 2);
    expect(cluster.event(0, { configurations, commitIndex: 1 })).toBeNull();
    expect(told(cluster.commit(0, 2))[0]).toBe('n1 stays in a committed joint configuration');
  });

  test('stays while it waits for an explicit request, or for another leader', () => {
    const transfer = { to: 'n2', request: { client: 'c1', sequence: 1 }, isTold: true };
    for (const state of [joint, { configurations, transfer }]) {
      const cluster = new Cluster(2, jointIsLeft);
      cluster.append(0, 1, 1);
      cluster.elect(0, 1);
      expect(cluster.event(0, { ...state, commitIndex: 2 })).toBeNull();
    }
  });
});
