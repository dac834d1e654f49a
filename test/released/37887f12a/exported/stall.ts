/** Regression test for: n1, n2 decide nothing after 3 in 20000 ms without faults. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';

const scenario = `
name: a leader never frees its quota
protocol: raft
cluster_config: { nodes: 3 }
options:
  {
    heartbeat_ms: 1000,
    election_timeout_ms: [ 2000, 3000 ],
    max_entries: 1,
    snapshot_threshold: 0
  }
mutants: [ quota-leak ]
disk:
  sync_ms: 0
invariants:
  - liveness/core-makes-progress
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
seed: run/5
schedule:
  - fire n2 election
  - deliver n3<-n2 RequestVote
  - deliver n2<-n3 RequestVoteReply
  - crash n3
  - request n2 put key=y value=1
  - request n2 put key=z value=2
  - run 20s
  - request {leader} put key=progress value=1
  - run 5s
  - request {leader} put key=progress value=2
  - run 5s
  - request {leader} put key=progress value=3
  - run 5s
  - request {leader} put key=progress value=4
expect: holds
duration: 42231ms
`;

const failure = {
  "invariant": "liveness/core-makes-progress",
  "key": "no progress",
  "seed": "run/5",
  "course": {
    "events": 188,
    "hashes": "c0b64f b86b2c 7507bc 812b01 ee67e5 906a69 d257f9 4d659e a9a63b 0d4092"
  },
  "search": {
    "runs": 20,
    "strategy": "stalls",
    "testRuns": 3000,
    "changes": {
      "network_assumptions": null,
      "disk": null,
      "options.max_entries": null,
      "options.snapshot_threshold": null,
      "invariants": null,
      "duration": null,
      "schedule": null,
      "allowed_faults": null
    }
  }
};

test('liveness/core-makes-progress holds: a leader never frees its quota', async () => {
  await assertFixed(scenario, failure);
}, 3_600_000);
