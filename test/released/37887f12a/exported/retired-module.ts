/** Regression test for: "one value" does not hold. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';
import * as protocol from '../module.mjs';

const scenario = `
name: a module with every retired key
protocol: ./test/released/37887f12a/module.mjs
cluster_config: { nodes: 3 }
network_assumptions: { shared_messages: true, loss: 0, duplicate: 0, partition_probability: 0 }
disk: { mixed_states: true }
seed: run/7
schedule:
  - fire n1 choose
  - crash n1
  - restart n1
  - deliver n2<-n1 Chosen
  - fire n1 choose
after_schedule: stop
expect: holds
`;

const failure = {
  "invariant": "nodes/one-value",
  "key": "\"one value\" does not hold",
  "seed": "run/7",
  "course": {
    "events": 5,
    "hashes": "92d747 c40c10 92d747 910775 92d747 c33950 92d747 5ba5a5 92d747 523110"
  },
  "search": {
    "runs": 88,
    "strategy": "random-walk",
    "testRuns": 3000,
    "changes": {
      "network_assumptions.loss": null,
      "network_assumptions.duplicate": null,
      "network_assumptions.partition_probability": null,
      "schedule": null,
      "after_schedule": null,
      "allowed_faults": null
    }
  }
};

test('nodes/one-value holds: a module with every retired key', async () => {
  await assertFixed(scenario, failure, protocol);
}, 3_600_000);
