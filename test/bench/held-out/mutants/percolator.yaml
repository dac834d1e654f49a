worlds:
  plain:
    cluster_config: { nodes: 3 }
    workload: { clients: 3, operations: list-append }
mutants:
  - id: reads-by-start
    error: A read sees versions that began before its snapshot and committed after it.
    world: plain
    file: transactions/percolator/rows.ts
    find: ({ commit }) => commit <= at
    replace: ({ start }) => start <= at
  - id: conflict-by-start
    error: A write conflict is judged by when the last version began.
    world: plain
    file: transactions/percolator/rules.ts
    find: ?.commit ?? 0) > start
    replace: ?.start ?? 0) > start
  - id: prewrite-after-rollback
    error: A late prewrite locks a row again that has rolled its transaction back.
    world: plain
    file: transactions/percolator/rows.ts
    find: '&& !row.rolledBack.includes(start)'
    replace: ''
  - id: lock-not-written
    error: A lock is not written, so a crash loses a part of a committed transaction.
    world: plain
    file: transactions/percolator/rows.ts
    find: effects.persist(); } else if (!locked)
    replace: '} else if (!locked)'
  - id: rollback-takes-any-lock
    error: A rollback removes the lock of another transaction.
    world: plain
    file: transactions/percolator/rows.ts
    find: 'isMine ? null : row.lock'
    replace: 'null'
  - id: repeated-commit-refused
    error: A repeated commit is answered with no, so the other rows are rolled back.
    world: plain
    file: transactions/percolator/rows.ts
    find: committed = isDone || mayCommit
    replace: committed = mayCommit
  - id: check-leaves-primary
    error: A check declares a transaction dead and leaves its primary free to commit.
    world: plain
    file: transactions/percolator/rows.ts
    find: "if (version === undefined) onRollback(rules, state, { type: 'Rollback', key, start },
      effects);"
    replace: ''
  - id: prewrite-counted-twice
    error: A repeated prewrite reply counts as another row's.
    world: plain
    file: transactions/percolator/coordinator.ts
    find: '|| transaction.answered.includes(key)'
    replace: ''
  - id: start-taken-for-commit
    error: A late start timestamp is taken for the commit timestamp.
    world: plain
    file: transactions/percolator/coordinator.ts
    find: phase === 'commit' && transaction?.phase
    replace: transaction?.phase
  - id: intent-not-written
    error: The intent is not written, so a retry after a crash commits a second time.
    world: plain
    file: transactions/percolator/coordinator.ts
    find: effects.persist(); transaction.phase = 'prewriting';
    replace: transaction.phase = 'prewriting';
