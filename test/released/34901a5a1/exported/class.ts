/** Regression test for: n1 changes its decision at position 1. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';

const scenario = `
name: a class chooses again after a restart
protocol: ./test/released/34901a5a1/class.mjs
cluster_config: { nodes: 3 }
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: run/4209516816
schedule:
  - fire n1 choose
  - crash n1
  - restart n1
  - fire n1 choose
after_schedule: stop
expect: holds
`;

const failure = {
  "invariant": "consensus/agreement",
  "key": "# changes its decision at position #",
  "seed": "run/4209516816",
  "course": {
    "events": 4,
    "hashes": "92d747 92d747 02f97a 92d747 6bd058 92d747 92d747 677722 92d747 3579b1"
  },
  "search": {
    "runs": 1,
    "strategy": "reigns",
    "testRuns": 300,
    "changes": {
      "network_assumptions": null,
      "disk": null,
      "schedule": null,
      "after_schedule": null,
      "allowed_faults": null
    }
  }
};

test("consensus/agreement holds: a class chooses again after a restart", async () => {
  await assertFixed(scenario, failure);
}, 3_600_000);
// Schism wrote this code, and replaces it unless it is edited (febf1631b5f91789).
