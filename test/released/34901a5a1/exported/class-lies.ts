/** Regression test for: n4 and n2 decide different values at position 1. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';

const scenario = `
name: a class trusts its first node
protocol: ./test/released/34901a5a1/trusting.mjs
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: [ n1 ], loss: 0, duplicate: 0, partition_probability: 0 }
disk:
  sync_ms: 0
seed: run/2
schedule:
  - fire n1 propose
  - deliver n4<-n1 Propose
  - lie:
      message: n2<-n1 Propose#612d456e
      how: corrupt
      field: header.value
      add: 1
  - deliver n2<-n1 Propose
after_schedule: stop
expect: holds
`;

const failure = {
  "invariant": "consensus/agreement",
  "key": "# decide different values at position #",
  "seed": "run/2",
  "course": {
    "events": 4,
    "hashes": "92d747 92d747 65fbc1 92d747 b206d6 92d747 92d747 b1f472 92d747 085a7c"
  },
  "search": {
    "runs": 3,
    "strategy": "phases",
    "testRuns": 300,
    "changes": {
      "network_assumptions.loss": null,
      "network_assumptions.duplicate": null,
      "network_assumptions.partition_probability": null,
      "disk": null,
      "schedule": null,
      "after_schedule": null,
      "allowed_faults": null
    }
  }
};

test("consensus/agreement holds: a class trusts its first node", async () => {
  await assertFixed(scenario, failure);
}, 3_600_000);
// Schism wrote this code, and replaces it unless it is edited (9b9dd3fc62bba830).
