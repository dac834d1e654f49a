# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a primary sends its backups conflicting requests, and no forged request is executed
protocol: pbft
cluster_config: { nodes: 4 }
disk: { sync_ms: 0 }
duration: 3s
seed: 1
network_assumptions: { latency_ms: 5, byzantine: [n1] }
schedule:
  - { byzantine: n1, behaviours: [equivocate] }
  - request n1 put x 1
  - run until decided 1 in n3
after_schedule: stop
expect: holds
lesson:
  title: 'The equivocating primary'
  level: core
  time: 7m
  needs: [lessons/short-log-wins]
  question: >
    One of four replicas is Byzantine, and it is the primary. It sends n2 and n3 a different request
    than n4. What do the three correct replicas execute?
  choices:
    - 'n2 and n3 execute one request, and n4 the other'
    - 'Nothing, until they have compared what they received'
    - 'The request that the majority received: two against one'
  answer: 2
  hint: 'Clients sign their requests, and replicas tell each other what they received.'
  beats:
    - when: event 2
      say: >
        The request reaches n1, the primary of view 0.
      focus: [n1]
    - when: event 4
      say: >
        n1 sends n2 and n3 a request that differs from the client's.
      focus: [n1, n2, n3]
    - when: event 6
      say: >
        n2 and n3 check the request's signature. No client has signed it, so they ignore it.
      focus: [n2, n3]
    - when: event 7
      say: >
        n4 received the real request and broadcasts a Prepare for it. That is not enough: 2f+1 = 3
        replicas must agree.
      focus: [n4]
      pause: true
    - when: event 32
      say: >
        The replicas ask each other for missing messages, and n4 forwards the real, signed request.
        Now three replicas agree.
      focus: [n2, n3, n4]
    - when: decided 1 in n4
      say: >
        Three of four replicas have prepared and committed the same request, so n4 executes it.
      focus: [n4]
    - when: decided 1 in n3
      say: >
        All correct replicas execute the same request. The attack only cost 100 ms.
      focus: [n2, n3, n4]
  try:
    - say: 'Make a backup Byzantine instead of the primary. Does it take longer?'
      replace: "[n1] }\nschedule:\n  - { byzantine: n1"
      by: "[n4] }\nschedule:\n  - { byzantine: n4"
      shows: 'It is faster. n1, n2 and n3 form a quorum, and n3 executes the request after 13 ms.'
  source:
    - 'Castro, Liskov: Practical Byzantine Fault Tolerance (1999), §4.2'
