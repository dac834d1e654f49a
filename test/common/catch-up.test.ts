/** The checks that members catch up owe nothing to one that cannot. All runs use seed 1. */
import { expect, test } from 'vitest';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

async function run(scenario: object) {
  const input = JSON.stringify({ workload: { clients: 3 }, seed: 1, ...scenario });
  const { out } = await cli(['run', '-', '--no-trace', '--json'], { input });
  return JSON.parse(out);
}

slow('a replica of PBFT that stays cut off is not accused', async () => {
  const faults = [{ at: '1s', isolate: 'n4' }];
  const result = await run({
    protocol: 'pbft',
    cluster_config: { nodes: 4 },
    duration: '15s',
    faults,
  });
  expect(result.violation).toBeNull();
});

test('a wiped follower of Raft leaves the check undecided', async () => {
  const faults = [{ at: '1s', wipe: 'n3', for: '100ms' }];
  const result = await run({
    protocol: 'raft',
    cluster_config: { nodes: 3 },
    duration: '4s',
    faults,
  });
  expect(result.violation).toBeNull();
  expect(result.covered.checks['raft/followers-catch-up']).not.toHaveProperty('held');
});
