# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a node reads an answer before the question
description: >
  n1 posts a question and n2 answers it. The answer reaches n3 before the question. FIFO order
  holds, because each author's posts arrive in order, but causal order between authors is violated.
  The fix is in answer-after-question.
protocol: broadcast
options: { order: fifo }
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
network_assumptions: { latency_ms: 10 }
duration: 1s
seed: 1
invariants: [broadcast/fifo-order, broadcast/causal-order]
schedule:
  - request n1 post text=where?
  - hold n3<-n1 Post
  - deliver n2<-n1 Post
  - request n2 post text=here!
  - run 50ms
expect: { broadcast/causal-order: violates }
lesson:
  title: 'A question and its answer'
  summary: 'Two posts by different authors race to a third reader.'
  level: core
  time: 3m
  question: >
    The answer reaches n3 before the question. What does n3 do with it?
  choices:
    - 'It shows it'
    - 'It holds it back'
    - 'It discards it'
  answer: 1
  hint: 'What does the order of the posts of n1 say about the posts of n2?'
  beats:
    - when: event 2
      say: >
        Three servers share a chat. The question of n1 has reached n2, but not yet n3.
      focus: [n2, n3]
    - when: event 4
      say: >
        n2 posts the answer. The chat promises only that each author's posts stay in order.
      focus: [n2]
      pause: true
      ask: true
    - when: event 5
      say: >
        n3 shows the answer without the question. No author's posts are out of order.
      focus: [n3]
    - when: event 5
      say: >
        To show every cause before its effect, the chat would need causal order.
      focus: [n3]
  try:
    - say: 'Switch to causal order. What does n3 do with the answer now?'
      replace: 'order: fifo'
      by: 'order: causal'
      shows: 'n3 buffers the answer until the question arrives, then reads both in order.'
  source:
    - 'Birman, Schiper and Stephenson, Lightweight Causal and Atomic Group Multicast, 1991'
    - 'Hadzilacos and Toueg, TR 94-1425, 1994'
