/** How nodes and groups reach the directory. */
import { expect, test } from 'vitest';
import { played, rangeState, witness } from './witness.ts';

test('a node finds a leader that comes after a member without a vote', () => {
  const scenario = { ...witness('directory-leader-skipped'), duration: '11s' };
  const checked = { ...scenario, invariants: ['partitioning/progress'] };
  const world = played(checked);
  expect(world.violation).toBeNull();
  expect(rangeState(world, 1).held[0]?.phase).toBe('serving');
  const { violation } = played({ ...checked, mutants: ['directory-leader-skipped'] });
  expect(violation?.invariant).toBe('partitioning/progress');
});

test('each of two requests follows the hint to the leader', () => {
  const world = played({
    protocol: 'range-partitioning',
    options: { directory: ['n1', 'n2'], boundaries: ['k5'], owners: ['n3'], resend_ms: 500 },
    cluster_config: { nodes: 3 },
    network_assumptions: { latency_ms: 1 },
    schedule: [
      'fire n2 inner/directory/election/',
      'run 20ms',
      'request n2 get k1',
      'run 30ms',
      'request n3 split-range key=k2',
      'request n3 split-range key=k7',
      'run 100ms',
    ],
    after_schedule: 'stop',
  });
  expect(rangeState(world, 2).pending.length).toBe(0);
});

test('requests do not multiply while an owner is behind the directory', () => {
  const world = played({
    protocol: 'range-partitioning',
    options: { directory: ['n1'], owners: ['n2'] },
    cluster_config: { nodes: 2 },
    network_assumptions: { latency_ms: 1, shape: 'fixed' },
    disk: { sync_ms: 0 },
    schedule: [
      'run 1s',
      'request n2 get k1',
      'run 15ms',
      // The directory has the split, but n2 does not hear of that.
      'request n2 split-range key=k5',
      'deliver n1<-n2 Ask',
      'deliver n2<-n1 Answer',
      'deliver n1<-n2 Ask',
      'drop n2<-n1 Answer',
      'request n1 get k1',
      'request n1 get k7',
      'run 14ms',
    ],
    after_schedule: 'stop',
  });
  expect(world.violation).toBeNull();
  expect(world.counters.sent).toBeLessThan(30);
});

test('a group keeps one request while the directory is silent', () => {
  const scenario = witness('group-requests-pile-up');
  expect(played(scenario).violation).toBeNull();
  expect(played({ ...scenario, mutants: ['group-requests-pile-up'] }).violation?.message).toMatch(
    /asks the directory again about the incoming range \[\.\. \(for g2\)$/,
  );
});
