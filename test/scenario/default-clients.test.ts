/** Default clients check no history if an option could weaken it. */
import { expect, test } from 'vitest';
import { subject } from '../../sim/api/property.ts';

test.each([
  ['raft', { reads: 'read-index' }],
  ['multi-paxos', { reads: 'lease' }],
  ['replication', { acknowledgement: 'synchronous' }],
  ['quorum-register', { write_back: true }],
])('with %s and %j, they check it only if retries are deduplicated', (protocol, options) => {
  const isChecked = (required: boolean): boolean =>
    subject({
      protocol,
      options,
      cluster_config: { nodes: 3 },
      workload: { clients: 3 },
      default_clients: true,
      retry: { idempotency: { required } },
    })
      .prepare('1')
      .world.invariants.some(({ id }) => id === 'history/linearizable');
  expect(isChecked(true)).toBe(true);
  expect(isChecked(false)).toBe(false);
});
