# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a number is corrupted in transit without a checksum, and two logs diverge
description: >
  The leader n1 sends the entry "balance = 100" to n2 and n3, and it reaches n2 as 101. Raft leaves
  message integrity to the transport, which has no checksum here. n2 appends the corrupted entry,
  which violates Log Matching. Its acknowledgement would commit the entry as two different commands.
  The fix is in corrupt-message-with-checksum.
protocol: raft
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 10, shape: fixed, byzantine: [n1] }
disk: { sync_ms: 0 }
duration: 2s
seed: 1
schedule:
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
  - deliver n2<-n1 AppendEntries
  - deliver n1<-n2 AppendEntriesReply
  - deliver n3<-n1 AppendEntries
  - request n1 put balance 100
  - deliver n3<-n1 AppendEntries +1
  - lie: { message: n2<-n1 AppendEntries +1, field: entries.0.request.command.value, add: 1 }
  - deliver n2<-n1 AppendEntries +1
after_schedule: stop
expect: { raft/log-matching: violates }
beyond_tolerance: true
