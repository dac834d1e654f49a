worlds:
  plain:
    cluster_config: { nodes: 3 }
    options: { capacity: 3 }
    workload: { clients: 3, operations: list-append }
mutants:
  - id: ledger-not-durable
    error: A shard starts with an empty ledger, and does a repeated step again.
    world: plain
    file: transactions/saga/state.ts
    find: durable?.ledger ?? new Table()
    replace: new Table()
  - id: sessions-not-durable
    error: A restart forgets answers, so a retry runs its saga again.
    world: plain
    file: transactions/saga/index.ts
    find: "'sessions',"
    replace: ''
  - id: retry-while-running
    error: A retry begins a second saga while the first runs.
    world: plain
    file: transactions/saga/orchestrator.ts
    find: if (isUnderWay) return;
    replace: ''
  - id: done-while-going-back
    error: A late Done is logged in any phase and order, so steps are taken back out of order.
    world: plain
    file: transactions/saga/orchestrator.ts
    find: if (record?.phase !== 'forward' || record.done.length !== index) return; const values
    replace: if (record === undefined) return; const values
  - id: undone-pops
    error: A repeated Undone strikes off the next step, which is left behind.
    world: plain
    file: transactions/saga/orchestrator.ts
    find:
      '|| !record.done.includes(index)) return; const done = record.done.filter((other) => other !==
      index);'
    replace: ) return; const done = record.done.slice(0, -1);
  - id: first-step-stays
    error: Step 0 is taken for no step, and is left behind.
    world: plain
    file: transactions/saga/rules.ts
    find: done[done.length - 1] ?? -1
    replace: done[done.length - 1] || -1
  - id: undo-not-written
    error: An undo is confirmed unwritten, so the step is back after a crash.
    world: plain
    file: transactions/saga/shard.ts
    find: "{ state: 'undone', found: null }); effects.persist();"
    replace: "{ state: 'undone', found: null });"
  - id: undo-deletes-entry
    error: An undo deletes its ledger entry, so a late Do is done again.
    world: plain
    file: transactions/saga/shard.ts
    find: "state.ledger.set(name, { state: 'undone', found: null });"
    replace: state.ledger.delete(name);
  - id: failure-not-recorded
    error: A failed step leaves no entry, so a late copy succeeds after the compensation.
    world: plain
    file: transactions/saga/shard.ts
    find: "state.ledger.set(name, { state: 'failed', found: null });"
    replace: ''
  - id: old-request-runs
    error: A late copy of a client's earlier request is run again.
    world: plain
    file: transactions/answers.ts
    find: known.sequence < sequence) return null
    replace: known.sequence !== sequence) return null
