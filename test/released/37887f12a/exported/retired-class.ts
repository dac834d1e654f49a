/** Regression test for: n4 and n2 decide different values at position 1. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';

const scenario = `
name: a class with every retired key
protocol: ./test/released/37887f12a/trusting.mjs
cluster_config: { nodes: 4 }
network_assumptions:
  byzantine: [ n1 ]
  lies_ignore_headers: true
  lies_ignore_labels: true
  lies_signed_by_fields: true
  loss: 0
  duplicate: 0
  partition_probability: 0
disk: { grouped_writes: true, mixed_states: true, sync_ms: 0 }
seed: run/6
schedule:
  - fire n1 propose
  - deliver n4<-n1 Propose
  - lie:
      message: n2<-n1
      how: invent
      instead:
        type: Propose
        header:
          slot: 1
          value: 6
        signature:
          signer: n1
          tag: 1470553119
  - deliver n2<-n1 Propose header={slot:1,value:6} signature={signer:n1,tag:1470553119}
after_schedule: stop
expect: holds
`;

const failure = {
  "invariant": "consensus/agreement",
  "key": "# decide different values at position #",
  "seed": "run/6",
  "course": {
    "events": 4,
    "hashes": "92d747 92d747 65fbc1 92d747 6be388 92d747 92d747 7f9bee 92d747 f11acf"
  },
  "search": {
    "runs": 61,
    "strategy": "attack",
    "testRuns": 3000,
    "changes": {
      "network_assumptions.loss": null,
      "network_assumptions.duplicate": null,
      "network_assumptions.partition_probability": null,
      "disk.sync_ms": null,
      "schedule": null,
      "after_schedule": null,
      "allowed_faults": null
    }
  }
};

test('consensus/agreement holds: a class with every retired key', async () => {
  await assertFixed(scenario, failure);
}, 3_600_000);
