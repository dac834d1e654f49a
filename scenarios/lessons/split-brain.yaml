# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a leader cut off with a minority keeps writing and loses what it wrote
protocol: raft
cluster_config: { nodes: 5 }
disk: { sync_ms: 0 }
seed: 1
schedule:
  - fire n1 election
  - drop n4<-n1 RequestVote
  - drop n5<-n1 RequestVote
  - deliver n2<-n1 RequestVote
  - deliver n3<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
  - deliver n1<-n3 RequestVoteReply
  - drop n4<-n1 AppendEntries
  - drop n5<-n1 AppendEntries
  - deliver n2<-n1 AppendEntries
  - deliver n3<-n1 AppendEntries
  - deliver n1<-n2 AppendEntriesReply
  - deliver n1<-n3 AppendEntriesReply
  - partition n1 n2 | n3 n4 n5
  - request n1 put x 1
  - deliver n2<-n1 AppendEntries prev=1/1
  - deliver n1<-n2 AppendEntriesReply
  - fire n3 election
  - deliver n4<-n3 RequestVote
  - deliver n5<-n3 RequestVote
  - deliver n3<-n4 RequestVoteReply
  - deliver n3<-n5 RequestVoteReply
  - request n3 put x 2
  - run until decided 2 in n3
  - heal all
  - run until converged
after_schedule: stop
expect: holds
lesson:
  title: 'Split brain'
  level: intro
  time: 6m
  needs: [lessons/quorum-of-half]
  question: >
    Five servers have a leader. Then the network is partitioned, with the leader and one follower on
    one side and three servers on the other. A client writes x=1 through the old leader. What
    happens to that write?
  choices:
    - 'It is stored: the leader has accepted it'
    - 'It is never committed, and is eventually lost'
    - 'It is merged with what the others write'
  answer: 2
  hint: 'How many servers can the old leader reach, itself included? How many does it need?'
  beats:
    - when: leader elected in n1
      say: >
        n1 leads term 1 with three votes of five.
      focus: [n1]
    - when: decided 1
      say: >
        Three of five servers have its first entry: it is committed.
      focus: [n1]
    - when: event 13
      say: >
        The network is partitioned. n1 and n2 are on one side, and no message crosses the dashed
        links. n1 is unaware of this.
      focus: [n1, n2]
    - when: event 17
      say: >
        n1 has appended x=1, and n2 has it too. Two of five is not a majority, so n1 cannot commit
        it and does not answer its client.
      focus: [n1, n2]
      pause: true
    - when: leader elected in n3 n4 n5
      say: >
        On the other side, three servers elect n3 in term 2. Now two servers believe that they lead,
        but in different terms: n1 in term 1 and n3 in term 2.
      focus: [n1, n3]
    - when: decided 2 in n3 n4 n5
      say: >
        n3's entry from term 2 is on three servers, so it is committed. It has the same position as
        x=1 on n1.
      focus: [n3]
    - when: converged
      say: >
        The partition has healed. n1 and n2 hear from n3, and x=1 is overwritten. That write was
        never acknowledged to a client, so no guarantee is broken.
      focus: [n1]
  try:
    - say: 'Put the partition between n3 and n4 instead. What happens to x=1?'
      replace: "partition n1 n2 | n3 n4 n5\n  - request n1 put x 1"
      by: "partition n1 n2 n3 | n4 n5\n  - request n1 put x 1\n  - run until decided 2 in n1"
      shows: >-
        It is committed, because n1, n2 and n3 are a majority. The rest of the script no longer
        applies, so the run ends there.
    - say: 'Never heal the partition. Can n1 or n2 lead again?'
      replace: "  - heal all\n  - run until converged"
      by: '  - run 300ms'
      shows: 'No. They keep asking for votes, but two of five are too few.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §5.3, §5.4'
