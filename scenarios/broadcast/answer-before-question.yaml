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
  time: 5m
  question: >
    n1 broadcasts a question. n2 reads it and broadcasts the answer. Every node delivers each
    author's posts in the order in which they were made. Can n3 read the answer first?
  choices:
    - 'No: the question was posted earlier'
    - 'Yes: posts by different authors are not ordered'
    - 'Only if a message is lost'
  answer: 2
  hint: 'What does the order of the posts of n1 say about the posts of n2?'
  beats:
    - when: event 2
      say: >
        Three nodes share a chat, in which n1 has posted a question. It has reached n2, but the copy
        for n3 is delayed.
      focus: [n2, n3]
    - when: event 4
      say: >
        n2 answers. The answer only makes sense after the question.
      focus: [n2]
      pause: true
      ask: true
    - when: event 5
      say: >
        n3 reads the answer without the question, although no author's posts are out of order.
      focus: [n3]
  try:
    - say: 'Switch to causal order. What does n3 do with the answer now?'
      replace: 'order: fifo'
      by: 'order: causal'
      shows: 'n3 buffers the answer until the question arrives, then reads both in order.'
  source:
    - 'Birman, Schiper and Stephenson, Lightweight Causal and Atomic Group Multicast, 1991'
    - 'Hadzilacos and Toueg, TR 94-1425, 1994'
