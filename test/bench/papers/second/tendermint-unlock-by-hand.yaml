name: tendermint-unlock, flawed
protocol: ./tendermint-unlock.mjs
cluster_config: { nodes: 4 }
options: { fixed: false }
network_assumptions: { byzantine: [n3] }
invariants: [tendermint/agreement]
seed: 1
disk: { sync_ms: 0 }
schedule:
  - deliver n1<-n1 Proposal
  - deliver n2<-n1 Proposal
  - deliver n4<-n1 Proposal
  - deliver n1<-n1 Prevote
  - deliver n1<-n2 Prevote
  - deliver n1<-n4 Prevote
  - deliver n2<-n1 Prevote
  - deliver n2<-n2 Prevote
  - deliver n2<-n4 Prevote
  - deliver n4<-n1 Prevote
  - deliver n4<-n4 Prevote
  - lie: { message: n4<-n3, instead: { type: Prevote, round: 1, block: nil } }
  - deliver n4<-n3 Prevote
  - fire n4 prevote
  - deliver n1<-n1 Precommit
  - deliver n1<-n2 Precommit
  - deliver n1<-n4 Precommit
  - deliver n2<-n1 Precommit
  - deliver n2<-n2 Precommit
  - deliver n2<-n4 Precommit
  - deliver n4<-n1 Precommit
  - deliver n4<-n2 Precommit
  - deliver n4<-n4 Precommit
  # Round 2 has a polka for b1, which n2 sees too late to renew its lock
  - deliver n1<-n2 Proposal
  - deliver n2<-n2 Proposal
  - deliver n4<-n2 Proposal
  - lie: { message: n1<-n3, instead: { type: Precommit, round: 1, block: b1 } }
  - deliver n1<-n3 Precommit
  - deliver n2<-n2 Prevote round=2
  - deliver n2<-n4 Prevote round=2
  - deliver n4<-n2 Prevote round=2
  - deliver n4<-n4 Prevote round=2
  - lie: { message: n2<-n3, instead: { type: Prevote, round: 2, block: nil } }
  - deliver n2<-n3 Prevote
  - lie: { message: n4<-n3, instead: { type: Prevote, round: 2, block: nil } }
  - deliver n4<-n3 Prevote
  - fire n2 prevote
  - fire n4 prevote
  - deliver n2<-n2 Precommit
  - deliver n2<-n4 Precommit
  - deliver n4<-n2 Precommit
  - deliver n4<-n4 Precommit
  - lie: { message: n2<-n3, instead: { type: Precommit, round: 2, block: nil } }
  - deliver n2<-n3 Precommit
  - lie: { message: n4<-n3, instead: { type: Precommit, round: 2, block: nil } }
  - deliver n4<-n3 Precommit
  - deliver n2<-n1 Prevote round=2
  # n3 cites it for another block
  - lie: { message: n2<-n3, instead: { type: Proposal, round: 3, block: b3, polRound: 2 } }
  - deliver n2<-n3 Proposal
  - lie: { message: n4<-n3, instead: { type: Proposal, round: 3, block: b3, polRound: 2 } }
  - deliver n4<-n3 Proposal
  - deliver n2<-n2 Prevote round=3
  - deliver n2<-n4 Prevote round=3
  - deliver n4<-n2 Prevote round=3
  - deliver n4<-n4 Prevote round=3
  - lie: { message: n2<-n3, instead: { type: Prevote, round: 3, block: b3 } }
  - deliver n2<-n3 Prevote
  - lie: { message: n4<-n3, instead: { type: Prevote, round: 3, block: b3 } }
  - deliver n4<-n3 Prevote
  - deliver n2<-n2 Precommit
  - deliver n2<-n4 Precommit
  - lie: { message: n2<-n3, instead: { type: Precommit, round: 3, block: b3 } }
  - deliver n2<-n3 Precommit
after_schedule: stop
expect: { tendermint/agreement: violates }
