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
  time: 4m
  needs: [lessons/split-brain]
  hide: [indexes]
  rule: "Servers remember each client's latest request number, and apply no request twice."
  question: >
    Both copies will arrive, and then c2 reads the text. In correct Raft, what does it get?
  choices:
    - 'Its word, once'
    - 'Its word, twice'
    - 'An error message'
  answer: 1
  hint: 'A client that gets no answer must be able to send its request again.'
  beats:
    - when: event 2
      say: >
        n2 leads two servers that store texts. The client c1 stays idle here.
      focus: [n2]
    - when: event 5
      say: >
        c2 asks to append a word to the text k2. The word happens to be "c2.1;".
    - when: event 6
      say: >
        A client numbers its requests. The network duplicates this request, with its number.
      ask: true
    - when: event 10
      say: >
        n2 commits the first copy, and applies it. The client has its answer.
      focus: [n2]
    - when: event 11
      say: >
        The second copy arrives, as it would after a client's retry. n2 logs it too.
      focus: [n2]
      pause: true
    - when: event 16
      say: >
        c2 asks for the text. This n2 remembers no request numbers, and applies the second copy too.
      focus: [n2]
    - when: event 17
      say: >
        The client reads its word twice, although it wrote it once.
      focus: [n2]
    - when: event 16
      restored: true
      say: >
        This time n2 knows that it has applied this request number, and skips the second copy.
      focus: [n2]
    - when: event 17
      say: >
        The log has both copies, but the client reads its word once.
      focus: [n2]
  try:
    - say: 'Keep the bug, but lose the second copy. Does anything fail?'
      replace: "  - deliver n2<-c2 append\n  - deliver n1<-n2 AppendEntries\n  - c2 invoke\n  - deliver n2<-c2 get\n  - deliver n1<-n2 AppendEntries\n  - deliver n2<-n1 AppendEntriesReply term=1 ok match=4"
      by: "  - drop n2<-c2 append\n  - c2 invoke\n  - deliver n2<-c2 get\n  - deliver n1<-n2 AppendEntries\n  - deliver n2<-n1 AppendEntriesReply"
      shows: 'No. A test without duplicates or retries never sees this bug.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §8; dissertation §6.3'
