# yaml-language-server: $schema=../../schema/scenario.schema.json
name: joint consensus grows a cluster from three servers to five safely
description: >
  The fix for membership-one-step: the same change and the same lost messages, but n1 first logs a
  joint configuration (§6). An election needs a majority of the three old servers and a majority of
  the five new ones. n4 therefore cannot win term 2 with n1 and n5, while n2 can with n3. The change
  is then requested from n2, which commits the joint configuration and then the new one.
protocol: raft
options: { members: [n1, n2, n3], max_entries: 1 }
cluster_config: { nodes: 5 }
disk: { sync_ms: 0 }
duration: 5s
seed: 1
schedule:
  - fire n1 election
  - deliver n2<-n1 RequestVote
  - deliver n1<-n2 RequestVoteReply
  - deliver n2<-n1 AppendEntries
  - deliver n1<-n2 AppendEntriesReply
  - request n1 change-membership add=n4,n5
  - deliver n4<-n1 AppendEntries
  - deliver n1<-n4 AppendEntriesReply
  - deliver n4<-n1 AppendEntries prev=0/0
  - deliver n1<-n4 AppendEntriesReply
  - deliver n4<-n1 AppendEntries prev=1/1
  - fire n4 election
  - deliver n1<-n4 RequestVote
  - deliver n5<-n4 RequestVote
  - deliver n4<-n1 RequestVoteReply
  - deliver n4<-n5 RequestVoteReply
  - fire n2 election
  - deliver n3<-n2 RequestVote
  - deliver n2<-n3 RequestVoteReply
  - drop n3<-n1 RequestVote
  - drop n3<-n1 AppendEntries
  - drop n3<-n1 AppendEntries
  - drop n2<-n1 AppendEntries
  - drop n2<-n4 RequestVote
  - drop n3<-n4 RequestVote
  # n2 has never heard of the change, so it is requested again.
  - run until decided 2 in n2
  - request n2 change-membership add=n4,n5
  - run until decided 4 in n2
after_schedule: stop
shows: [joint-majority, enter-joint, reconfigure, decided 4]
expect: holds
lesson:
  title: 'A configuration in between'
  summary: >-
    The same cluster grows through a configuration that has both the old and the new servers.
  level: deep
  time: 5m
  needs: [raft/membership-one-step]
  question: >
    The same five servers and the same messages, but there is now a third configuration between the
    old and the new one. What does it require?
  choices:
    - 'A majority of the old three and a majority of the new five'
    - 'A majority of all five'
  answer: 1
  beats:
    - when: leader elected in n1
      say: >
        Again n1 leads three servers, and is about to add n4 and n5. This time the cluster first
        passes through a joint configuration, which has both the old list and the new one.
      focus: [n1]
    - when: event 11
      say: >
        n4 has received the joint configuration, so from now on it needs both majorities.
      focus: [n4]
      ask: true
    - when: event 16
      say: >
        n4 times out on late heartbeats, and n1 steps down to vote for it. n1, n4 and n5 are a
        majority of the new five but not of the old three, so n4 is not elected.
      focus: [n1, n4, n5]
      pause: true
    - when: leader elected in n2
      say: >
        n2 has not heard of the change, times out, and wins term 2 with n3. They are two of the old
        three, so no other server can lead this term.
      focus: [n2, n3]
    - when: decided 4 in n2
      say: >
        n2 is asked for the same change. It commits the joint configuration with both majorities,
        and then the new one: the cluster has five servers.
      focus: [n2]
  try:
    - say: 'Let a majority of all five together be enough. Which node leads term 2?'
      replace: 'seed: 1'
      by: "seed: 1\nmutants: [joint-union-quorum]"
      shows: 'Two servers: n4 with n1 and n5, and n2 with n3.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §6'
