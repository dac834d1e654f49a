# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a request arrives twice, and its word is appended twice
protocol: raft
options: { max_entries: 1, snapshot_threshold: 0 }
cluster_config: { nodes: 2 }
disk: { sync_ms: 0 }
workload: { clients: 2, operations: append }
seed: museum 2/0
mutants: [retry-no-dedup]
invariants: [history/exactly-once]
schedule:
  - fire n2 election
  - deliver n1<-n2 RequestVote
  - deliver n2<-n1 RequestVoteReply
  - deliver n1<-n2 AppendEntries
  - deliver n2<-n1 AppendEntriesReply
  - c2 invoke
  - duplicate n2<-c2 append
  - deliver n2<-c2 append
  - deliver n1<-n2 AppendEntries
  - deliver n2<-n1 AppendEntriesReply
  - deliver c2<-n2 ok
  - deliver n2<-c2 append
  - deliver n1<-n2 AppendEntries
  - c2 invoke
  - deliver n2<-c2 get
  - deliver n1<-n2 AppendEntries
  - deliver n2<-n1 AppendEntriesReply term=1 ok match=4
  - deliver c2<-n2 ok seq=2
after_schedule: stop
expect: { history/exactly-once: violates }
lesson:
  title: 'A request that arrives twice'
  summary: "The network delivers a client's request a second time."
  level: intro
  time: 5m
  needs: [lessons/split-brain]
  question: >
    A client appends a word to a text. The network delivers its request twice, just as if the client
    had retried after a timeout. How often does the word appear in the text?
  choices:
    - 'Twice, unless the servers remember request numbers'
    - 'Once: both requests have the same number'
  answer: 1
  beats:
    - when: leader elected
      say: >
        n2 leads a cluster of two servers. The clients c1 and c2 keep texts there, and append words
        to them.
      focus: [n2]
    - when: event 6
      say: >
        The client c2 appends the word "c2.1;" to the text k2. Two copies of the request are in
        flight.
      ask: true
    - when: event 10
      say: >
        It is applied, and the client has its answer.
      focus: [n2]
    - when: event 11
      say: >
        The second copy arrives. To the leader it is a request like any other.
      focus: [n2]
      pause: true
    - when: event 17
      say: >
        The client reads its word twice. The servers must remember each client's last request
        number, as part of the replicated state.
      focus: [n2]
  try:
    - say: 'Let the servers remember request numbers. What does the client read?'
      replace: 'mutants: [retry-no-dedup]'
      by: 'mutants: []'
      shows: 'Its word, once. The second copy is in the log, too, but it is not applied.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §8; dissertation §6.3'
