# yaml-language-server: $schema=../../schema/scenario.schema.json
name: two proposers keep outbidding each other, and nothing is chosen
protocol: multi-paxos
# The timers are long, so that only those fire that the schedule names.
options: { election_timeout_ms: [1000, 2000], heartbeat_ms: 500 }
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 10, shape: fixed }
disk: { sync_ms: 0 }
seed: 1
invariants: [multi-paxos/agreement]
schedule:
  - partition n1 | n3
  - expire n1 election
  - fire n1 election
  - run 30ms
  - expire n3 election
  - fire n3 election
  - run 1ms
  - request n1 put x 1
  - run 20ms
  - expire n1 election
  - fire n1 election
  - run 1ms
  - request n3 put x 2
  - run 10ms
  - run 10ms
  - expire n3 election
  - fire n3 election
  - deliver n2<-n3 Prepare
  - run 11ms
  - expire n1 election
  - fire n1 election
  - deliver n2<-n1 Prepare
  - run 1ms
after_schedule: stop
shows: [preempted, preempted, preempted]
expect: standstill
lesson:
  title: 'Duelling proposers'
  summary: 'Two proposers each try again as soon as they are rejected.'
  level: core
  time: 4m
  needs: [lessons/paxos-adopt]
  diagram: true
  question: >
    Suppose that each rejected proposer tries again at once. What is the worst that can happen?
  choices:
    - 'Two values are chosen'
    - 'A chosen value is lost again'
    - 'No value is ever chosen'
  answer: 3
  hint: 'A proposer needs two round trips. How many messages does it take to spoil them?'
  beats:
    - when: event 5
      say: >
        The link between n1 and n3 is cut, so each needs n2. n1 leads with ballot 1.n1.
      focus: [n1]
    - when: event 9
      say: >
        n3 times out, and sends Prepare for 1.n3. A moment later, n1 proposes x=1.
      focus: [n1, n3]
    - when: event 13
      say: >
        The Prepare arrives first, so n2 rejects x=1. n1 steps down, and n3 leads.
      focus: [n1, n3]
      ask: true
    - when: event 20
      say: >
        n1 times out at once. Its Prepare for 2.n1 reaches n2 just before x=2, which is rejected.
      focus: [n2]
    - when: event 22
      say: >
        n3 steps down. n1 leads again, and sends x=1 a second time.
      focus: [n1, n3]
    - when: event 25
      say: >
        n3 times out at once too, and its Prepare for 3.n3 overtakes x=1.
      focus: [n2, n3]
    - when: event 30
      say: >
        n1 is rejected, and steps down. n3 sends x=2 again.
      focus: [n1, n3]
    - when: event 35
      say: >
        n1 times out, and overtakes in turn. After five ballots, both clients still wait.
      focus: [n2]
    - when: event 35
      say: >
        Paxos never chooses two values, but it may choose none.
  try:
    - say: 'Let n1 wait before its last attempt. Is a value chosen?'
      replace: "  - expire n1 election\n  - fire n1 election\n  - deliver n2<-n1 Prepare\n  - run 1ms"
      by: '  - run 40ms'
      shows: >-
        Yes, x=2. That is why a rejected proposer waits for a random, growing time.
  source:
    - 'Lamport: Paxos Made Simple (2001), §2.4'
