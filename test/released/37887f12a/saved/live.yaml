name: a live session of raft
protocol: raft
options:
  election_timeout_ms:
    - 120
    - 240
  heartbeat_ms: 60
  snapshot_threshold: 32
  max_entries: 1
cluster_config:
  nodes: 3
network_assumptions:
  latency_ms: 15
beyond_tolerance: true
disk:
  sync_ms: 0
duration: 2h
max_events: 1000000000
seed: "1"
mutants:
  - vote-not-persisted
invariants:
  - raft/election-safety
  - raft/leader-append-only
  - raft/log-matching
  - raft/leader-completeness
  - raft/state-machine-safety
schedule:
  - expire n1 election
  - fire n1 election
  - run 1000us
  - drop n3<-n1 RequestVote
  - run 59000us
  - request n1 put x 1
  - run 40000us
  - partition n1 | n2 n3
  - drop n1<-n2 AppendEntriesReply#261aaebb
  - drop n1<-n3 AppendEntriesReply#261aaebb
  - run 20000us
  - crash n2
  - run 30000us
  - restart n2
  - run 50000us
  - heal partitions
  - run 50000us
after_schedule: stop
expect: standstill
earlier_faults: true
earlier_bugs:
  - stale-followers-outrun-voter
  - probes-multiply
