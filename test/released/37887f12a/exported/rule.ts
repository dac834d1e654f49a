/** Regression test for: "leaderless" does not hold. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';

const scenario = `
name: a rule that every election breaks
protocol: raft
cluster_config: { nodes: 1 }
always: ./test/released/37887f12a/rules.mjs
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: run/4209516816
schedule:
  - fire n1 election
after_schedule: stop
expect: holds
`;

const failure = {
  "invariant": "always/leaderless",
  "key": "# does not hold",
  "seed": "run/4209516816",
  "course": {
    "events": 1,
    "hashes": "92d747 92d747 92d747 92d747 92d747 92d747 92d747 92d747 92d747 3dd35e"
  },
  "search": {
    "runs": 1,
    "strategy": "branch",
    "testRuns": 300,
    "changes": {
      "cluster_config.nodes": 3,
      "network_assumptions": null,
      "disk": null,
      "schedule": null,
      "after_schedule": null,
      "allowed_faults": null
    }
  }
};

test('always/leaderless holds: a rule that every election breaks', async () => {
  await assertFixed(scenario, failure);
}, 3_600_000);
