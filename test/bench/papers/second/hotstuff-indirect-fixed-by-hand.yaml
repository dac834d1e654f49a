name: hotstuff-indirect, fixed
protocol: ./hotstuff-indirect.mjs
cluster_config: { nodes: 4 }
options: { fixed: true }
network_assumptions: { byzantine: [n3] }
invariants: [hotstuff/agreement]
seed: 1
disk: { sync_ms: 0 }
schedule:
  - deliver n1<-n1 Propose
  - deliver n2<-n1 Propose
  - deliver n4<-n1 Propose
  - fire n1 view
  - fire n2 view
  - fire n4 view
  - deliver n2<-n1 NewView
  - deliver n2<-n2 NewView
  - deliver n2<-n4 NewView
  - deliver n1<-n2 Propose
  - deliver n2<-n2 Propose
  - deliver n4<-n2 Propose
  - deliver n2<-n1 Vote
  - deliver n2<-n2 Vote
  - deliver n2<-n4 Vote
  - fire n1 view
  - fire n2 view
  - fire n4 view
  - deliver n3<-n1 NewView
  - deliver n3<-n2 NewView
  - deliver n3<-n4 NewView
  # The chain 1, 3, 4 commits block 1 at n1
  - deliver n1<-n3 Propose
  - deliver n2<-n3 Propose
  - deliver n3<-n3 Propose
  - deliver n4<-n3 Propose
  - deliver n4<-n1 Vote
  - deliver n4<-n2 Vote
  - deliver n4<-n4 Vote
  - deliver n1<-n4 Propose
  - deliver n2<-n4 Propose
  - deliver n4<-n4 Propose
  - deliver n1<-n1 Vote
  - deliver n1<-n2 Vote
  - deliver n1<-n4 Vote
  - deliver n1<-n1 Propose view=5
  # n3 proposes on the certificate of block 2, in its next view
  - amnesia: [n3]
  - deliver n3<-n1 Vote
  - deliver n3<-n2 Vote
  - deliver n3<-n4 Vote
  - lie: { message: n2<-n3 Propose, field: view, add: 4 }
  - deliver n2<-n3 Propose
  - lie: { message: n3<-n3 Propose, field: view, add: 4 }
  - deliver n3<-n3 Propose
  - lie: { message: n4<-n3 Propose, field: view, add: 4 }
  - deliver n4<-n3 Propose
  - deliver n4<-n3 Vote
  - deliver n4<-n2 Vote
  - deliver n4<-n3 Vote
  - deliver n4<-n4 Vote
  - deliver n2<-n4 Propose view=8
  - deliver n3<-n4 Propose view=8
  - deliver n4<-n4 Propose view=8
  - deliver n1<-n2 Vote
  - deliver n1<-n3 Vote
  - deliver n1<-n4 Vote
  - deliver n2<-n1 Propose view=9
  - run 300ms
after_schedule: stop
