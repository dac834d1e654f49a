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
  question: >
    A server builds ids from the time in milliseconds, its own name and a counter. Its clock is 3 ms
    fast, and a time server sets it back. What should it do with the next request?
  choices:
    - 'Carry on: the name and the counter keep ids unique'
    - 'Use a random number'
    - 'Keep using the latest time that it has used, until the clock catches up'
  answer: 3
  hint: 'When does the counter begin at 0?'
  beats:
    - when: event 1
      say: >
        n1 hands out identifiers (ids) that must never repeat. Its latest, 5.n1.0, is the time in
        milliseconds, its own name, and a counter within that millisecond.
      focus: [n1]
      ask: true
    - when: event 4
      say: >
        Now the clock is set back. To n1 this is a new millisecond, so the counter restarts at 0.
      focus: [n1]
      pause: true
    - when: event 6
      say: >
        5.n1.0 was issued before. Two things now have the same id, and the server has not noticed.
      focus: [n1]
  try:
    - say: 'Let n1 keep using the latest time that it has used. What is the next id?'
      replace: 'mutants: [id-clock-back]'
      by: 'mutants: []'
      shows: '8.n1.1: the time stays the same, and the counter increases.'
    - say: 'Set the clock back by only 2 ms. Does anything fail?'
      replace: 'by: -3ms'
      by: 'by: -2ms'
      shows: 'No: this time no id happens to repeat. That is why this bug survives testing.'
  source:
    - 'Snowflake, Twitter 2010: it refuses to give ids while its clock is behind'
