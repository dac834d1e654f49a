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
  time: 4m
  needs: [raft/membership-one-step]
  hide: [indexes]
  question: >
    Which of these groups could commit the joint configuration?
  choices:
    - 'n1, n2 and n4'
    - 'n2, n4 and n5'
    - 'n2 and n3'
  answer: 1
  hint: 'Count each group among the old three, and then among the new five.'
  beats:
    - when: event 4
      say: >
        Again n1 leads three servers, and is about to add n4 and n5.
      focus: [n1]
    - when: event 6
      say: >
        The entry again reads "add n4,n5". But it holds both lists of voters: a joint configuration.
      focus: [n1]
    - when: event 11
      say: >
        Only n4 receives it. n1 and n4 now need a majority of each list.
      focus: [n1, n4]
    - when: event 16
      say: >
        n4 times out, and n1 steps down to vote for it. n4 lacks the old majority.
      focus: [n1, n4, n5]
      pause: true
    - when: event 19
      say: >
        n2 times out, and wins two of the old three. It has never heard of the change.
      focus: [n2, n3]
    - when: event 33
      say: >
        n2 overwrites the uncommitted change on n1.
      focus: [n1, n2]
    - when: event 35
      say: >
        n2 is asked for the same change, and logs a joint configuration at index 3.
      focus: [n2]
      ask: true
    - when: event 35
      say: >
        n1, n2 and n4 would do: two of the old three, and three of the new five.
      focus: [n1, n2, n4]
    - when: event 68
      say: >
        Here n1 and n3 acknowledge it first. With n2, they also form both majorities, so n2 commits.
      focus: [n1, n2, n3]
    - when: event 68
      say: >
        Only now does n2 log the new list alone. That entry, at index 4, looks like a no-op.
      focus: [n2]
    - when: event 77
      say: >
        Index 4 is committed too. The cluster now has five voters.
      focus: [n2]
  try:
    - say: 'Break a rule: let any three of the five be enough. Which server leads term 2?'
      replace: 'seed: 1'
      by: "seed: 1\nmutants: [joint-union-quorum]"
      shows: 'Two servers: n4 with n1 and n5, and n2 with n3.'
  source:
    - 'Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), §6'
