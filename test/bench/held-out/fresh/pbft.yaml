worlds:
  crashes:
    cluster_config: { nodes: 4 }
    options: { checkpoint_interval: 4 }
    workload: { clients: 2, operations: register }
  primary-lies:
    cluster_config: { nodes: 4 }
    options: { checkpoint_interval: 4 }
    workload: { clients: 2, operations: register }
    network_assumptions: { byzantine: [n1] }
  backup-lies:
    cluster_config: { nodes: 4 }
    options: { checkpoint_interval: 4 }
    workload: { clients: 2, operations: register }
    network_assumptions: { byzantine: [n2] }
mutants:
  - id: active-after-restart
    error: A replica that restarts in a view change takes the view for begun.
    world: crashes
    file: pbft/index.ts
    find: 'durable?.isActive ?? true'
    replace: 'true'
  - id: last-view-after-restart
    error: A replica that restarts in its first view change returns to view 0.
    world: crashes
    file: pbft/index.ts
    find: 'view, isActive: durable?.isActive ?? true,'
    replace: 'view: view === 1 && !durable.isActive ? 0 : view, isActive: view < 2 || durable.isActive,'
  - id: view-change-not-repeated
    error: A replica that restarts in a view change does not announce it again.
    world: crashes
    file: pbft/index.ts
    find: 'if (!state.isActive) announceViewChange(rules, state, effects);'
    replace: ''
  - id: assignment-not-written
    error: A pre-prepare leaves without being written.
    world: crashes
    file: pbft/normal-case.ts
    find: 'effects.persist(); const { view, replica, signature }'
    replace: 'const { view, replica, signature }'
  - id: old-new-view-entered
    error: A NEW-VIEW for a view that the replica has left is entered.
    world: crashes
    file: pbft/new-view.ts
    find: 'view < state.view ||'
    replace: ''
  - id: numbers-from-checkpoint
    error: A new primary assigns numbers again that its NEW-VIEW has used.
    world: crashes
    file: pbft/new-view.ts
    find: 'assignments[assignments.length - 1]?.sequence ?? base.sequence'
    replace: 'base.sequence'
  - id: first-certificate-kept
    error: A certificate is not replaced by that of a later view.
    world: crashes
    file: pbft/normal-case.ts
    find: 'prepared.certificate = {'
    replace: 'prepared.certificate ??= {'
  - id: commits-of-any-digest
    error: Commits count whatever they are for.
    world: primary-lies
    file: pbft/normal-case.ts
    find: 'commits.filter((vote) => rules.matches(vote, prePrepare)).length'
    replace: 'commits.length'
  - id: new-view-one-too-few
    error: A NEW-VIEW passes with 2f VIEW-CHANGE messages.
    world: backup-lies
    file: pbft/new-view.ts
    find: 'viewChanges.length < quorumOf(rules, state)'
    replace: 'viewChanges.length < quorumOf(rules, state) - 1'
  - id: new-view-any-digest
    error: The digests of a NEW-VIEW are not compared with those that it owes.
    world: backup-lies
    file: pbft/new-view.ts
    find: 'order.digest === assignments[i]?.digest &&'
    replace: ''
