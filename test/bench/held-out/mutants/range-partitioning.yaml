worlds:
  plain:
    cluster_config: { nodes: 3 }
    options: { boundaries: [k3] }
    workload: { clients: 3, operations: { kind: map, keys: 4 } }
  balanced:
    cluster_config: { nodes: 3 }
    options: { boundaries: [k3], balance: true, balance_ms: 100, split_operations: 4 }
    workload: { clients: 3, operations: { kind: map, keys: 4 } }
mutants:
  - id: write-not-forced
    error: A write is answered before it is on disk.
    world: plain
    file: partitioning/ranges/owner.ts
    find: if (command.type !== 'get') effects.persist();
    replace: "if (command.type !== 'get') effects.persist({ barrier: false });"
  - id: freeze-not-written
    error: The start of a move is not written, so the old owner serves again after a crash.
    world: plain
    file: partitioning/ranges/owner.ts
    find: effects.persist(); advanceChange(
    replace: advanceChange(
  - id: transfer-not-written
    error: A range is confirmed without being written, and is then on no disk.
    world: plain
    file: partitioning/ranges/owner.ts
    find: effects.persist(); ensureTickTimer(state, effects);
    replace: ensureTickTimer(state, effects);
  - id: confirmation-kept
    error: The confirmation of an earlier move counts when a range leaves a second time.
    world: plain
    file: partitioning/ranges/owner.ts
    find: state.confirmed = state.confirmed.filter((start) => start !== held.start);
    replace: ''
  - id: old-transferred
    error: A late Transferred of an earlier epoch confirms the present move.
    world: plain
    file: partitioning/ranges/owner.ts
    find: '|| held.epoch + 1 !== epoch'
    replace: ''
  - id: incoming-dropped-early
    error: An incoming copy is dropped while the directory still names the old owner.
    world: plain
    file: partitioning/ranges/owner.ts
    find: route.epoch >= held.epoch
    replace: route.owner !== effects.self
  - id: sessions-stay-behind
    error: A range moves without its sessions, so a retried write is applied again.
    world: plain
    file: partitioning/ranges/owner.ts
    find: Machine.restore(content)
    replace: 'Machine.restore({ ...content, sessions: [] })'
  - id: split-keeps-end
    error: The left half of a split keeps its end, so two ranges own the same keys.
    world: balanced
    file: partitioning/ranges/owner.ts
    find: held.end = change.at;
    replace: ''
  - id: merge-loses-right
    error: A merge keeps the values of the left range only.
    world: balanced
    file: partitioning/ranges/owner.ts
    find: '[...left.values, ...right.values]'
    replace: left.values
  - id: merge-of-moving-range
    error: A merge freezes its left range only, so the right one may change meanwhile.
    world: balanced
    file: partitioning/ranges/owner.ts
    find: 'right === undefined ? [held] : [held, right]'
    replace: '[held]'
