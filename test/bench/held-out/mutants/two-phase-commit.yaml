worlds:
  plain:
    cluster_config: { nodes: 3 }
    workload: { clients: 3, operations: list-append }
  cooperative:
    cluster_config: { nodes: 3 }
    options: { termination: cooperative, deadlocks: wound-wait }
    workload: { clients: 3, operations: list-append }
mutants:
  - id: locks-not-retaken
    error: A restart does not take the locks of prepared transactions again.
    world: plain
    file: transactions/commit/state.ts
    find: "acquire(state.locks, key, { transaction: id, age, mode: 'exclusive' });"
    replace: ''
  - id: commit-not-written
    error: A commit is acknowledged unwritten, and presumed aborted after a crash.
    world: plain
    file: transactions/commit/participant.ts
    find: "effects.persist(); effects.log({ event: 'commit_applied'"
    replace: "effects.log({ event: 'commit_applied'"
  - id: upgrade-is-free
    error: Who holds a shared lock may write without an exclusive one.
    world: plain
    file: transactions/locking/locks.ts
    find: "&& (own.mode === 'exclusive' || claim.mode === 'shared')"
    replace: ''
  - id: old-step-answer
    error: The repeated answer to an earlier step is taken for that of the present read.
    world: plain
    file: transactions/commit/steps.ts
    find: '|| transaction.position !== position'
    replace: ''
  - id: partial-workspace-votes
    error: A shard that lost later steps in a crash votes yes with the first alone.
    world: plain
    file: transactions/commit/participant.ts
    find: epoch !== workspace.epoch
    replace: workspace.waits
  - id: answer-not-with-decision
    error: The answer is not written with the decision, so a retry after a crash runs again.
    world: plain
    file: transactions/commit/coordinator.ts
    find: if (rules.logsResponse) remember(state.sessions, answer, answer.response);
    replace: ''
  - id: any-write-announces
    error: Any finished write announces all decisions, those still being written too.
    world: plain
    file: transactions/commit/coordinator.ts
    find: '&& one.token <= token'
    replace: ''
  - id: life-not-written
    error: The number of a life is not written first, so two transactions get one name.
    world: plain
    file: transactions/answers.ts
    find: if (state.begun === 0) effects.persist();
    replace: ''
  - id: prepared-is-wounded
    error: An older transaction wounds one that has voted yes.
    world: cooperative
    file: transactions/commit/execution.ts
    find: if (workspace?.phase === 'active') giveUp
    replace: if (workspace !== undefined) giveUp
  - id: abort-then-vote
    error: A shard tells a peer to abort, keeps its workspace, and votes yes later.
    world: cooperative
    file: transactions/commit/inquiry.ts
    find: never vote yes. if (workspace !== undefined)
    replace: "never vote yes.\nif (false)"
