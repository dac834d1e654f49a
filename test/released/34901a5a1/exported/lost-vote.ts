/** Regression test for: n3 and n1 were both elected leader of term 1. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';

const scenario = `
name: a node forgets its vote in a restart
protocol: raft
cluster_config: { nodes: 3 }
mutants: [ vote-not-persisted ]
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: run/5
schedule:
  - fire n3 election
  - deliver n2<-n3 RequestVote
  - deliver n3<-n2 RequestVoteReply
  - crash n2
  - restart n2
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
after_schedule: stop
expect: holds
`;

const failure = {
  "invariant": "raft/election-safety",
  "key": "# were both elected leader of term #",
  "seed": "run/5",
  "course": {
    "events": 8,
    "hashes": "92d747 779193 ac4b40 a1ee97 95db2f 92d747 b1ae99 94146d 4e572a 9baef7"
  },
  "search": {
    "runs": 2,
    "strategy": "attack",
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

test("raft/election-safety holds: a node forgets its vote in a restart", async () => {
  await assertFixed(scenario, failure);
}, 3_600_000);
// Schism wrote this code, and replaces it unless it is edited (8428553c2b551926).
