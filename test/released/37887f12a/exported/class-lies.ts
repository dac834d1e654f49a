/** Regression test for: n4 and n2 decide different values at position 1. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';

const scenario = `
name: a class trusts its first node
protocol: ./test/released/37887f12a/trusting.mjs
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: [ n1 ], loss: 0, duplicate: 0, partition_probability: 0 }
strict: '0.14.0'
disk:
  sync_ms: 0
seed: run/6
schedule:
  - fire n1 propose
  - lie:
      message: n4<-n1
      how: invent
      instead:
        type: Propose
        header:
          slot: 1
          value: 6
        signature:
          signer: n1
          tag: -2
  - deliver n4<-n1 Propose header={slot:1,value:6} signature={signer:n1,tag:1357038322}
  - deliver n2<-n1 Propose
after_schedule: stop
expect: holds
`;

const failure = {
  "invariant": "consensus/agreement",
  "key": "# decide different values at position #",
  "seed": "run/6",
  "course": {
    "events": 4,
    "hashes": "92d747 92d747 65fbc1 92d747 e80605 92d747 92d747 cc745f 92d747 479e44"
  },
  "search": {
    "runs": 9,
    "strategy": "attack",
    "testRuns": 3000,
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

test('consensus/agreement holds: a class trusts its first node', async () => {
  await assertFixed(scenario, failure);
}, 3_600_000);
