/** Regression test for: "one value" does not hold. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';
import * as protocol from '../module.mjs';

const scenario = `
name: a choice is announced before it is durable
protocol: ./test/released/37887f12a/module.mjs
cluster_config: { nodes: 3 }
network_assumptions: { shared_messages: false, loss: 0, duplicate: 0, partition_probability: 0 }
strict: '0.14.0'
seed: run/0
schedule:
  - fire n1 choose
  - crash n1
  - deliver n2<-n1 Chosen
  - restart n1
  - fire n1 choose
after_schedule: stop
expect: holds
`;

const failure = {
  "invariant": "nodes/one-value",
  "key": "\"one value\" does not hold",
  "seed": "run/0",
  "course": {
    "events": 5,
    "hashes": "92d747 38c800 92d747 7a733d 92d747 7ca10c 92d747 56e3dd 92d747 8a55eb"
  },
  "search": {
    "runs": 245,
    "strategy": "phases",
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

test('nodes/one-value holds: a choice is announced before it is durable', async () => {
  await assertFixed(scenario, failure, protocol);
}, 3_600_000);
