worlds:
  plain:
    cluster_config: { nodes: 4 }
    workload: { clients: 3, operations: register }
mutants:
  - id: overlap-appended
    error: Updates that are sent again are appended again.
    world: plain
    file: chain-replication/forward.ts
    find: entries.slice(Math.max(0, lastIndex - previousIndex))
    replace: entries
  - id: hand-over-not-written
    error: A tail forgets in a crash that it has handed over, and acknowledges again.
    world: plain
    file: chain-replication/forward.ts
    find: state.handingOver = true; effects.persist();
    replace: state.handingOver = true;
  - id: received-taken-for-stable
    error: What the successor has received counts as acknowledged by the tail.
    world: plain
    file: chain-replication/forward.ts
    find: applyStable(rules, state, stable, effects);
    replace: applyStable(rules, state, index, effects);
  - id: tail-does-not-replay
    error: A tail that restarts answers reads from an empty state machine.
    world: plain
    file: chain-replication/index.ts
    find: if (isTail(state)) recover(state);
    replace: ''
  - id: old-caught-up
    error: A CaughtUp of an earlier epoch makes the currently joining server the tail.
    world: plain
    file: chain-replication/master.ts
    find: '|| epoch !== configuration.epoch'
    replace: ''
  - id: confirms-any-epoch
    error: The master confirms the reads of a tail that it has removed.
    world: plain
    file: chain-replication/master.ts
    find: if (epoch === state.configuration.epoch) {
    replace: if (epoch <= state.configuration.epoch) {
  - id: configuration-taken-twice
    error: A repeated Configure empties a joining server again and ends a hand-over.
    world: plain
    file: chain-replication/master.ts
    find: if (epoch <= state.configuration.epoch) return;
    replace: if (epoch < state.configuration.epoch) return;
  - id: joins-with-old-log
    error: A server joins with its old log, which may hold what the chain never had.
    world: plain
    file: chain-replication/master.ts
    find: state.log.reset(0, 0);
    replace: ''
  - id: joins-with-old-applied
    error: A joining server empties its machine and skips what it had applied before.
    world: plain
    file: chain-replication/master.ts
    find: state.stored = state.stable = state.applied = 0;
    replace: state.stored = state.stable = 0;
  - id: master-does-not-write
    error: The master forgets its configuration in a crash, and makes a second chain.
    world: plain
    file: chain-replication/master.ts
    find: state.configuration = configuration; effects.persist();
    replace: state.configuration = configuration;
