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
  time: 4m
  question: >
    n1 proposes to attack at dawn, n2 confirms, n1 confirms the confirmation. Messengers may be
    captured. After how many confirmations is it safe to attack?
  choices:
    - 'After two: both have heard from each other'
    - 'After three: both know that both have heard'
    - 'No number is enough'
  answer: 3
  hint: 'What does the sender of the last messenger know about his arrival?'
  beats:
    - when: event 2
      say: >
        Two generals, n1 and n2, win only if both attack at dawn, and they can only send messengers.
        n1 has proposed the attack, n2 has confirmed that, and n1 has confirmed it in turn.
    - when: event 2
      say: >
        Here a general attacks if he has received the third message or a later one, so n2 will
        attack. He sends the fourth, which n1 needs.
      focus: [n2]
      pause: true
      ask: true
    - when: event 12
      say: >
        The messenger was captured, and the road stays cut until dawn. n2 cannot distinguish this
        from a night in which he arrived.
      focus: [n1, n2]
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
