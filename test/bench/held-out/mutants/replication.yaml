worlds:
  plain:
    cluster_config: { nodes: 3 }
    workload: { clients: 3, operations: register }
  five:
    cluster_config: { nodes: 5 }
    options: { wait_for: 2 }
    workload: { clients: 3, operations: register }
mutants:
  - id: epoch-promised-twice
    error: A node promises its present epoch to a second candidate.
    world: plain
    file: replication/views.ts
    find: if (epoch <= state.epoch) return; becomeBackup(state, epoch, null, effects); persistPromise
    replace: if (epoch < state.epoch) return; becomeBackup(state, epoch, null, effects); persistPromise
  - id: old-promise
    error: A promise for an earlier epoch counts.
    world: plain
    file: replication/views.ts
    find: state.role !== 'candidate' || epoch !== state.epoch
    replace: state.role !== 'candidate'
  - id: promise-counted-twice
    error: A repeated promise counts twice.
    world: five
    file: replication/views.ts
    find: if (state.promises.some(({ node }) => node === from)) return;
    replace: ''
  - id: old-promotion
    error: A Promote of an earlier epoch makes a primary of the present one.
    world: plain
    file: replication/views.ts
    find: epoch !== state.epoch || state.role === 'primary'
    replace: state.role === 'primary'
  - id: candidate-chooses-again
    error: A candidate goes on counting after it has promoted one node, and promotes another.
    world: plain
    file: replication/views.ts
    find: becomeBackup(state, epoch, null, effects); effects.send(best.node
    replace: effects.send(best.node
  - id: longest-log
    error: The longest log leads, whatever its last epoch.
    world: plain
    file: replication/rules.ts
    find: ': one.lastEpoch > other.lastEpoch'
    replace: ': one.lastIndex > other.lastIndex'
  - id: old-acknowledgement
    error: An acknowledgement of an earlier epoch counts as a copy.
    world: plain
    file: replication/shipping.ts
    find: state.role !== 'primary' || epoch !== state.epoch
    replace: state.role !== 'primary'
  - id: acknowledges-whole-log
    error: A backup acknowledges its whole log, a stale end included.
    world: plain
    file: replication/shipping.ts
    find: const index = previousIndex + entries.length;
    replace: const index = log.lastIndex;
  - id: waiting-kept
    error: A primary that leads again answers its old clients with the results of other entries.
    world: plain
    file: replication/state.ts
    find: state.waiting = [];
    replace: ''
  - id: first-node-leads-again
    error: The first node takes itself for the primary after every restart.
    world: plain
    file: replication/index.ts
    find: isFirst && effects.self === first
    replace: effects.self === first
