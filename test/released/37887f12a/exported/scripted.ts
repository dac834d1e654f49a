/** Regression test for: n2 leads term 2 without entry 2 of term 1, which n3 committed in term 1. */
import { test } from 'vitest';
import { assertFixed } from 'schism/property';

const scenario = `
name: a candidate needs no up-to-date log
protocol: raft
cluster_config: { nodes: 3 }
mutants: [ vote-skip-log-check ]
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: run/4209516816
schedule:
  - fire n2 election
  - fire n3 election
  - deliver n1<-n3 RequestVote
  - deliver n3<-n1 RequestVoteReply
  - request n3 put key=x value=16
  - deliver n1<-n3 AppendEntries
  - deliver n1<-n3 AppendEntries
  - deliver n3<-n1 AppendEntriesReply term=1 ok match=2
  - fire n2 election
  - deliver n3<-n2 RequestVote term=2 last=0/0
  - deliver n2<-n3 RequestVoteReply
after_schedule: stop
expect: holds
`;

const failure = {
  "invariant": "raft/leader-completeness",
  "key": "missing",
  "seed": "run/4209516816",
  "course": {
    "events": 12,
    "hashes": "868187 c0dfec 9687c6 fc3b96 662815 c37fdb d24b2e 2f46d4 145f98 0f38a7"
  },
  "search": {
    "runs": 1,
    "strategy": "phases",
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

test('raft/leader-completeness holds: a candidate needs no up-to-date log', async () => {
  await assertFixed(scenario, failure);
}, 3_600_000);
