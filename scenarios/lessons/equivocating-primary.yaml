# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a primary that tells its backups different things gets nothing of it executed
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
  title: 'The primary who told two stories'
  level: core
  time: 7m
  needs: [lessons/short-log-wins]
  question: >
    Four replicas, and one of them may lie. It is the primary: it tells n2 and n3 another request
    than n4. What do the three honest ones execute?
  choices:
    - 'n2 and n3 the one, n4 the other'
    - 'Nothing, until they have compared what they were told'
    - 'What the majority was told: two against one'
  answer: 2
  hint: 'Requests are signed by clients, and replicas tell one another what they were told.'
  beats:
    - when: event 2
      say: >
        The request has come to n1, which leads view 0.
      focus: [n1]
    - when: event 4
      say: >
        n1 lies twice: what is on its way to n2 and n3 is not what the client has asked for.
      focus: [n1, n2, n3]
    - when: event 6
      say: >
        n2 and n3 look at the signature of the request: no client has signed this. They ignore it.
      focus: [n2, n3]
    - when: event 7
      say: >
        n4 was told the truth. It says so to all the others (Prepare): but one voice is not
        enough. 2f+1 = 3 are needed.
      focus: [n4]
      pause: true
    - when: event 32
      say: >
        They ask one another what is missing, and n4 passes on the true request, which is signed.
        Now three say the same.
      focus: [n2, n3, n4]
    - when: decided 1 in n4
      say: >
        Three of four have prepared and committed the same request: n4 executes it.
      focus: [n4]
    - when: decided 1 in n3
      say: >
        All honest replicas execute the same. The lies have cost 100 ms, and nothing else.
      focus: [n2, n3, n4]
  try:
    - say: 'Let a backup lie instead of the primary. Does it take longer?'
      replace: "[n1] }\nschedule:\n  - { byzantine: n1"
      by: "[n4] }\nschedule:\n  - { byzantine: n4"
      shows: 'It is faster. n1, n2 and n3 are the three that are needed: after 13 ms n3 executes the request.'
  source:
    - 'Castro, Liskov: Practical Byzantine Fault Tolerance (1999), §4.2'
