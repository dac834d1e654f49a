worlds:
  plain:
    cluster_config: { nodes: 3 }
    workload: { clients: 3, operations: list-append }
mutants:
  - id: refusal-ignored
    error: A transaction commits if it has any of its locks.
    world: plain
    file: transactions/replicated/coordinator.ts
    find: if (transaction.refused > 0)
    replace: if (transaction.locked.length === 0)
  - id: reads-take-no-locks
    error: A transaction that only reads several rows takes no locks, and sees half of another.
    world: plain
    file: transactions/replicated/coordinator.ts
    find: (rows.length === 1 || !context.rules.locksReads) && !steps.some(writes)
    replace: '!steps.some(writes)'
  - id: abandoned-writes-stay
    error: An abandoned attempt unlocks its rows with the new values.
    world: plain
    file: transactions/replicated/coordinator.ts
    find: withoutLock(from, isCommitted)
    replace: withoutLock(from, true)
  - id: decides-again
    error: A failed swap of the record is repeated, though it says that the attempt is aborted.
    world: plain
    file: transactions/replicated/coordinator.ts
    find: fate === null
    replace: 'true'
  - id: forgets-after-first-unlock
    error: The commit is forgotten when the first row is unlocked, and others are rolled back.
    world: plain
    file: transactions/replicated/coordinator.ts
    find: if (transaction.locked.length === 0) forget
    replace: forget
  - id: old-request-runs
    error: A late copy of an earlier request is run again.
    world: plain
    file: transactions/replicated/coordinator.ts
    find: record !== null && record.sequence > transaction.sequence
    replace: 'false'
  - id: unlocking-not-carried
    error: The client's next request drops the list of commits whose rows are still locked.
    world: plain
    file: transactions/replicated/record.ts
    find: 'unlocking: record?.unlocking ?? []'
    replace: 'unlocking: []'
  - id: rival-commit-ignored
    error: An attempt stays open when another attempt of its request has committed.
    world: plain
    file: transactions/replicated/record.ts
    find: record.sequence > sequence || record.committed !== null
    replace: record.sequence > sequence
  - id: recovery-rolls-forward
    error: Recovery writes the value of an aborted lock.
    world: plain
    file: transactions/replicated/recovery.ts
    find: withoutLock(row, fate === 'committed')
    replace: withoutLock(row, true)
  - id: life-not-counted
    error: A restarted node uses its old sessions, and gets the answers to old questions.
    world: plain
    file: common/embed.ts
    find: (durable?.life ?? 0) + 1
    replace: durable?.life ?? 1
