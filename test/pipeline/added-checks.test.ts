/** A list of `invariants` that only adds leaves the check of progress of a search on. */
import { expect, test } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import { subjectOf } from '../../sim/load/run/index.ts';
import { searchFor } from '../../sim/pipeline/target.ts';

test.each([
  ['raft', 'raft/redirect-expires', true],
  ['multi-paxos', 'multi-paxos/learners-catch-up', true],
  ['raft', 'raft/election-safety', false],
])('%s with [%s] checks progress: %s', (protocol, id, checksProgress) => {
  const text = JSON.stringify({ protocol, cluster_config: { nodes: 3 }, invariants: [id] });
  const subject = subjectOf(text, 'scenario.yaml', catalogue);
  expect(searchFor({ subject, seed: '1' }).scope).toMatchObject({ checksProgress });
});
