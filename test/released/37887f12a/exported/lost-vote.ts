/** Regression test for: n1 and n2 were both elected leader of term 1. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';

const scenario = `
name: a node forgets its vote in a restart
protocol: raft
cluster_config: { nodes: 3 }
mutants: [ vote-not-persisted ]
invariants: [ raft/election-safety ]
strict: '0.14.0'
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: run/7
schedule:
  - fire n1 election
  - deliver n3<-n1 RequestVote
  - deliver n1<-n3 RequestVoteReply
  - fire n2 election
  - crash n3
  - restart n3
  - deliver n3<-n2 RequestVote
  - deliver n2<-n3 RequestVoteReply
after_schedule: stop
expect: holds
`;

const failure = {
  "invariant": "raft/election-safety",
  "key": "# were both elected leader of term #",
  "seed": "run/7",
  "course": {
    "events": 8,
    "hashes": "92d747 324476 cac6f8 f252a7 917af8 92d747 26975d 194741 f9224b 8a8785"
  },
  "search": {
    "runs": 716,
    "strategy": "restarts",
    "testRuns": 3000,
    "changes": {
      "network_assumptions": null,
      "disk": null,
      "schedule": null,
      "after_schedule": null,
      "allowed_faults": null
    }
  }
};

test('raft/election-safety holds: a node forgets its vote in a restart', async () => {
  await assertFixed(scenario, failure);
}, 3_600_000);
