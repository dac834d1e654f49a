# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a replica executes a request that only it has prepared, and the next view replaces it
protocol: pbft
# The timers are long, so that only those fire that the schedule names.
options: { view_change_ms: 1000, status_ms: 1000 }
cluster_config: { nodes: 4 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
seed: 1
mutants: [pbft-execute-on-prepared]
invariants: [pbft/agreement]
schedule:
  - request n1 put x 1
  - drop n2<-n1 PrePrepare
  - run 10ms
  - drop n1<-n4 Prepare
  - drop n2<-n4 Prepare
  - drop n3<-n4 Prepare
  - drop n2<-n3 Prepare
  - run 10ms
  - drop n1<-n4 Commit
  - drop n2<-n4 Commit
  - drop n3<-n4 Commit
  - isolate n4
  - request n2 put x 2
  - drop n1<-n2 Request
  - expire n2 view-change
  - fire n2 view-change
  - expire n3 view-change
  - fire n3 view-change
  - run 10ms
  - run 10ms
  - run 40ms
after_schedule: stop
shows: [decided 1, view-timeout, leader elected in n2]
expect: { pbft/agreement: violates }
lesson:
  title: 'Why a commit phase?'
  summary: 'A replica executes a request as soon as it has prepared it.'
  level: core
  time: 6m
  needs: [lessons/pbft-view-change]
  question: >
    n4 will know that no other request can get number 1 in this view. Is it safe to execute x=1
    then?
  choices:
    - 'Yes: three replicas agree'
    - 'No: the next view may not hear of it'
  answer: 2
  hint: 'A view change needs only three replicas. Which of them hold a certificate?'
  beats:
    - when: event 4
      say: >
        The primary gives number 1 to x=1, but its message to n2 is lost. n3 and n4 send their
        Prepares.
      focus: [n3, n4]
    - when: event 8
      say: >
        Most of these are lost too. One is about to reach n4, which will then have three votes for
        x=1: those of n1, n3 and itself.
      focus: [n4]
      ask: true
    - when: event 14
      say: >
        Only n4 is prepared, and in this run it executes x=1 without waiting for Commits. Then it is
        cut off.
      focus: [n4]
    - when: event 25
      say: >
        A client's x=2 never reaches the primary, so n2 and n3 time out and ask for view 1. n1 steps
        down and joins them, but none of the three has a certificate for x=1.
      focus: [n1, n2, n3]
    - when: event 27
      say: >
        So the new primary n2 rightly takes number 1 to be free, and gives it to x=2.
      focus: [n2]
    - when: event 35
      say: >
        x=2 is executed as number 1, and n4 cannot undo x=1. Three Commits would have shown that two
        honest replicas hold the certificate, so that no view change can miss it.
      focus: [n4]
  try:
    - say: 'Wait for three Commits. What does n4 execute?'
      replace: 'mutants: [pbft-execute-on-prepared]'
      by: 'mutants: []'
      shows: >-
        Nothing: it has one Commit of three. It lags behind, but does not contradict the others.
  source:
    - 'Castro, Liskov: Practical Byzantine Fault Tolerance (1999), §4.2'
