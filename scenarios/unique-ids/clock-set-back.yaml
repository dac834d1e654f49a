# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a clock is set back by three milliseconds, and an id is issued twice
description: >
  An id consists of the time, the node and a counter, so it needs no coordination. A time server
  sets the clock of n1 back, and the same millisecond occurs twice. The fix is in
  clock-set-back-cured.
protocol: unique-ids
cluster_config: { nodes: 1 }
disk: { sync_ms: 0 }
seed: 1
mutants: [id-clock-back]
schedule:
  - run 5ms
  - request n1 id
  - run 3ms
  - request n1 id
  - clock-step: { nodes: n1, by: -3ms }
  - request n1 id
after_schedule: stop
shows: [clock-behind]
expect: { unique-ids/uniqueness: violates }
lesson:
  title: 'Ids from a clock'
  summary: 'A server makes ids from the time, and its clock is set back.'
  level: intro
  time: 3m
  rule: 'A server never uses an earlier time than that of its latest id.'
  question: >
    A correct server remembers only its latest id. Which id can it safely hand out next?
  choices:
    - '5.n1.0'
    - '5.n1.1'
    - '8.n1.1'
  answer: 3
  hint: 'Does n1 still know how many ids it handed out in millisecond 5?'
  beats:
    - when: event 1
      say: >
        n1 hands out ids that must never repeat. 5.n1.0 is the millisecond, its name, and a counter.
      focus: [n1]
    - when: event 3
      say: >
        At millisecond 8, it hands out 8.n1.0. Each new millisecond resets the counter.
      focus: [n1]
    - when: event 4
      say: >
        Now the clock of n1 is set back to millisecond 5.
      focus: [n1]
      pause: true
      ask: true
    - when: event 6
      say: >
        This n1 trusts its clock, and resets the counter. It hands out 5.n1.0 a second time.
      focus: [n1]
    - when: event 6
      restored: true
      say: >
        This time n1 stays at millisecond 8, and counts on: 8.n1.1.
      focus: [n1]
  try:
    - say: 'Keep the bug, but set the clock back by only 2 ms. Does anything fail?'
      replace: 'by: -3ms'
      by: 'by: -2ms'
      shows: 'No: this time no id happens to repeat. That is why this bug survives testing.'
  source:
    - 'Snowflake, Twitter 2010: it refuses to give ids while its clock is behind'
