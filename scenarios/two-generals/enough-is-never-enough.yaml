# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a general who attacks after three messages attacks alone when the fourth is lost
description: >
  The generals have agreed to attack after three levels of "he knows". The messenger who carries the
  fourth level to n1 is captured, so n1 has only two. Set enough to any other number and drop the
  messenger of the next level, and one general attacks alone again.
protocol: two-generals
cluster_config: { nodes: 2 }
network_assumptions: { latency_ms: 10 }
disk: { sync_ms: 0 }
options: { enough: 3, dawn_ms: 200 }
duration: 300ms
seed: 1
invariants: [two-generals/agreement]
schedule:
  - deliver n2<-n1 Messenger level=1
  - deliver n1<-n2 Messenger level=2
  - deliver n2<-n1 Messenger level=3
  - drop n1<-n2 Messenger level=4
  - partition n1 | n2
after_schedule: continue
expect: { two-generals/agreement: violates }
lesson:
  title: 'How many confirmations are enough?'
  summary: 'Two generals must agree to attack, and any messenger may be captured.'
  level: intro
  time: 3m
  question: >
    Suppose that the plan may name any message. Which choice makes it safe?
  choices:
    - 'The fourth or later'
    - 'Any even one'
    - 'None of them'
  answer: 3
  hint: 'What does the sender of the last message know about its arrival?'
  beats:
    - when: event 0
      say: >
        Two generals win only if both attack at dawn. n1 has proposed that, and n2 confirms.
    - when: event 2
      say: >
        n1 has confirmed in turn, with message 3. Any messenger may be captured.
    - when: event 2
      say: >
        Their plan: attack if message 3, or a later one, has reached you. n2 sends message 4.
      focus: [n2]
      pause: true
      ask: true
    - when: event 4
      say: >
        Message 4 is captured, and the road stays cut until dawn.
      focus: [n1]
    - when: event 12
      say: >
        n2 attacks alone. It cannot tell this night from one in which its messenger arrived.
      focus: [n1, n2]
    - when: event 12
      say: >
        More messages only move the problem: the last one can always be lost.
  try:
    - say: 'Ask for four messages instead of three. Which general attacks?'
      replace: 'enough: 3'
      by: 'enough: 4'
      shows: 'Neither, this time. But now the outcome depends on the fifth messenger.'
    - say: 'Let every messenger through. Does it end well?'
      replace: "  - drop n1<-n2 Messenger level=4\n  - partition n1 | n2\n"
      by: ''
      shows: 'Yes, both attack. But neither could know that it would.'
  source:
    - 'Akkoyunlu, Ekanadham and Huber, SOSP 1975'
    - 'Halpern and Moses, Knowledge and Common Knowledge in a Distributed Environment, 1990'
