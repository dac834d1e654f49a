/** Regression test for: "one value" does not hold. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';
import * as protocol from "../module.mjs";

const scenario = `
name: a choice is announced before it is durable
protocol: ./test/released/34901a5a1/module.mjs
cluster_config: { nodes: 3 }
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
seed: run/0
schedule:
  - fire n1 choose
  - crash n1
  - restart n1
  - fire n1 choose
  - deliver n2<-n1 Chosen
after_schedule: stop
expect: holds
`;

const failure = {
  "invariant": "nodes/one-value",
  "key": "\"one value\" does not hold",
  "seed": "run/0",
  "course": {
    "events": 5,
    "hashes": "92d747 38c800 92d747 7a733d 92d747 4ef87d 92d747 046390 92d747 26b2c7"
  },
  "search": {
    "runs": 2,
    "strategy": "phases",
    "testRuns": 300,
    "changes": {
      "network_assumptions": null,
      "schedule": null,
      "after_schedule": null,
      "allowed_faults": null
    }
  }
};

test("nodes/one-value holds: a choice is announced before it is durable", async () => {
  await assertFixed(scenario, failure, protocol);
}, 3_600_000);
// Schism wrote this code, and replaces it unless it is edited (918f83f520b2b3cc).
