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
expect:
  liveness/core-makes-progress: violates
duration: 42231ms
