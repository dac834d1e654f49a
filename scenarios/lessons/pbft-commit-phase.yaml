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
  summary: 'Only one replica prepares a request, and then it is cut off.'
  level: core
  time: 4m
  needs: [lessons/pbft-view-change]
  rule: 'A replica executes a request only once it has three Commits for it.'
  question: >
    Only n4 will be prepared, and then cut off. In correct PBFT, when can another request get number
    1?
  choices:
    - 'In the same view'
    - 'In a later view'
    - 'In no view at all'
  answer: 2
  hint: 'A view change needs only three replicas. Which of them hold a certificate?'
  beats:
    - when: event 4
      say: >
        The primary gives number 1 to x=1, but its message to n2 is lost.
      focus: [n3, n4]
    - when: event 8
      say: >
        Most Prepares are lost too. One will reach n4, and give it three votes for x=1.
      focus: [n4]
      ask: true
    - when: event 14
      say: >
        This n4 executes x=1 as soon as it is prepared. Then it is cut off.
      focus: [n4]
    - when: event 25
      say: >
        n2 and n3 time out, and n1 steps down to join them. None has a certificate for x=1.
      focus: [n1, n2, n3]
    - when: event 27
      say: >
        So the new primary n2 rightly gives number 1 to a client's x=2.
      focus: [n2]
    - when: event 35
      say: >
        n3 executes x=2 as number 1, and n4 cannot undo x=1.
      focus: [n3, n4]
    - when: event 14
      restored: true
      say: >
        Back to n4. It is prepared, but has only its own Commit, so it waits.
      focus: [n4]
    - when: event 43
      say: >
        The others execute x=2 as number 1. n4 lags behind, but contradicts none of them.
      focus: [n4]
    - when: event 43
      say: >
        Three Commits prove that two honest replicas are prepared. No view change can miss both.
  try:
    - say: 'Keep the bug, but let n1 be prepared too. Which request gets number 1 in view 1?'
      replace: "  - drop n1<-n4 Prepare\n"
      by: ''
      shows: 'x=1, because the certificate of n1 reaches the new primary.'
  source:
    - 'Castro, Liskov: Practical Byzantine Fault Tolerance (1999), §4.2'
