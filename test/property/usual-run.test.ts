/** The saved failure of a property states the usual run of its test, like that of a search. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { schedules, subject } from '../../sim/api/property.ts';

test('a timed failure of a module keeps the length of its test (seed 1)', () => {
  const hasNoLeader = (nodes: readonly { role: string }[]) =>
    nodes.every(({ role }) => role !== 'leader');
  const tested = subject(
    { protocol: './raft.ts', cluster_config: { nodes: 3 }, allowed_faults: ['crash'] },
    { protocol: raft(), invariants: { 'no leader': hasNoLeader } },
  );
  const [run] = fc.sample(schedules(tested), { seed: 1, numRuns: 1 });
  expect(run?.caught()?.timeline).toBeDefined();
  expect(run?.keep()?.text).toContain('usual_run');
});
