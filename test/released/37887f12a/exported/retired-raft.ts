/** Regression test for: n3 and n1 were both elected leader of term 1. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';

const scenario = `
name: Raft with every retired key
protocol: raft
cluster_config: { nodes: 3 }
mutants: [ vote-not-persisted ]
earlier_faults: true
retry: { earlier_client: true }
strict: '0.13.0'
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: run/2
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
  "seed": "run/2",
  "course": {
    "events": 8,
    "hashes": "92d747 d05c32 9e98cc 58fec7 682783 92d747 0a574a 151c31 ae6ecb 70e189"
  },
  "search": {
    "runs": 3,
    "strategy": "attack",
    "testRuns": 3000,
    "changes": {
      "network_assumptions": null,
      "workload.clients": 1,
      "disk": null,
      "schedule": null,
      "after_schedule": null,
      "allowed_faults": null
    }
  }
};

test('raft/election-safety holds: Raft with every retired key', async () => {
  await assertFixed(scenario, failure);
}, 3_600_000);
