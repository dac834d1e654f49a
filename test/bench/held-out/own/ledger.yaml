worlds:
  one-lies:
    protocol: ./test/bench/held-out/ledger.ts
    cluster_config: { nodes: 4 }
    network_assumptions: { byzantine: true }
mutants:
  - id: signers-not-distinct
    error: A proof may hold one vote several times.
    world: one-lies
    file: ../test/bench/held-out/ledger.ts
    find: 'new Set(valid.map(({ signer }) => signer)).size'
    replace: 'valid.length'
  - id: step-not-signed
    error: A vote to lock also serves as a vote to decide.
    world: one-lies
    file: ../test/bench/held-out/ledger.ts
    find: '=> [step, round, height, value]'
    replace: '=> [round, height, value]'
  - id: reason-of-other-value
    error: A later proof of any value opens a lock.
    world: one-lies
    file: ../test/bench/held-out/ledger.ts
    find: 'reason.value !== value ||'
    replace: ''
  - id: older-reason-unlocks
    error: A proof from before the lock opens it.
    world: one-lies
    file: ../test/bench/held-out/ledger.ts
    find: '|| reason.round <= lock.round'
    replace: ''
  - id: votes-twice
    error: A node votes for two offers in one round.
    world: one-lies
    file: ../test/bench/held-out/ledger.ts
    find: 'state.voted >= round'
    replace: 'state.voted > round'
  - id: lock-not-written
    error: A restart loses the lock.
    world: one-lies
    file: ../test/bench/held-out/ledger.ts
    find: "'log', 'lock',"
    replace: "'log',"
