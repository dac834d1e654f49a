/** Regression test for: n1 decides a new command, but n2 does not in 20000 ms without faults. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';

const scenario = `
name: a class announces its decision only once
protocol: ./test/released/34901a5a1/impatient.mjs
cluster_config: { nodes: 3 }
invariants:
  - liveness/every-member-decides
  - raft/election-safety
  - consensus/agreement
disk:
  sync_ms: 0
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
seed: run/2
schedule:
  - isolate n2
  - request n1 put key=y value=1
  - heal partitions
  - crash n3
  - request {leader} put key=progress value=1
  - run 200ms
  - request n1 put key=progress value=2
  - run 200ms
  - request {leader} put key=progress value=3
  - run 200ms
  - request n2 put key=progress value=4
  - run 400ms
  - request {leader} put key=progress value=5
  - run 1s
  - request n1 put key=progress value=6
  - run 2s
  - request {leader} put key=progress value=7
  - run 2s
  - request n2 put key=progress value=8
  - run 2s
  - request {leader} put key=progress value=9
  - run 4s
  - request n1 put key=progress value=10
  - run 4s
  - request {leader} put key=progress value=11
  - run 4s
expect: holds
duration: 20s
`;

const failure = {
  "invariant": "liveness/every-member-decides",
  "key": "a member stays behind",
  "seed": "run/2",
  "course": {
    "events": 28,
    "hashes": "c2d78e f27382 9e92aa 539f26 f80bd0 432c05 1db8e1 fb2d9d 8c7f72 d5e07b"
  },
  "search": {
    "runs": 3,
    "strategy": "stalls",
    "testRuns": 300,
    "changes": {
      "network_assumptions": null,
      "disk": null,
      "invariants": [
        "liveness/every-member-decides"
      ],
      "duration": null,
      "schedule": null,
      "allowed_faults": null
    }
  }
};

test("liveness/every-member-decides holds: a class announces its decision only once", async () => {
  await assertFixed(scenario, failure);
}, 3_600_000);
// Schism wrote this code, and replaces it unless it is edited (085e699a5e1ab337).
