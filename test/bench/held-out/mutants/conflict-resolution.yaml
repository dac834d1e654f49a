worlds:
  register:
    cluster_config: { nodes: 3 }
    workload: { clients: 3, operations: register, limit: 20 }
  counter:
    cluster_config: { nodes: 3 }
    options: { type: pn-counter, gossip: delta, deltas_kept: 4 }
    workload: { clients: 3, operations: counter, limit: 20 }
  siblings:
    cluster_config: { nodes: 3 }
    options: { type: mv-register, gossip: delta, deltas_kept: 4 }
    workload: { clients: 3, operations: register, limit: 20 }
mutants:
  - id: clock-not-durable
    error: A restart forgets the hybrid clock, so a write loses to what its replica holds.
    world: register
    file: conflict-resolution/index.ts
    find: durable?.clock ?? clockAtStart
    replace: clockAtStart
  - id: logical-part-stands
    error: A hybrid clock that is ahead of the time does not count on, so a write may lose.
    world: register
    file: conflict-resolution/hybrid-clock.ts
    find: ': next(clock);'
    replace: ': clock;'
  - id: update-not-written
    error: An update is not written, so after a crash its number is given to another.
    world: register
    file: conflict-resolution/requests.ts
    find:
      "effects.persist({ barrier: rules.answerWaitsForDisk }); effects.respond({ client, sequence },
      { type: 'ok', value });"
    replace: "effects.respond({ client, sequence }, { type: 'ok', value });"
  - id: vector-replaced
    error: The vector of updates that arrives replaces the replica's own.
    world: register
    file: conflict-resolution/gossip.ts
    find: join(own.updates, arriving.updates)
    replace: arriving.updates
  - id: retry-counts-again
    error: A retry of the latest request is applied again.
    world: counter
    file: conflict-resolution/rules.ts
    find: sequence <= last
    replace: sequence < last
  - id: merge-short-circuits
    error: Merging stops at the first change, and all deltas are acknowledged.
    world: counter
    file: conflict-resolution/gossip.ts
    find: merge(rules, state, item, effects) || isChanged
    replace: isChanged || merge(rules, state, item, effects)
  - id: merge-not-written
    error: Deltas are acknowledged unwritten, and are not sent again after a crash.
    world: counter
    file: conflict-resolution/gossip.ts
    find: if (isChanged) effects.persist(); if (state.options.gossip
    replace: if (state.options.gossip
  - id: delta-buffer-off-by-one
    error: Deltas are sent although the first one needed has left the buffer.
    world: siblings
    file: conflict-resolution/gossip.ts
    find: from + 1 >=
    replace: from + 2 >=
  - id: removed-dots-return
    error: A merge takes back siblings that this replica has overwritten.
    world: siblings
    file: conflict-resolution/types/dots.ts
    find: .filter(([dot]) => !hasSeen(one.context, dot))
    replace: ''
  - id: context-skips-gaps
    error: A context is compacted over its gaps, and covers siblings that no client read.
    world: siblings
    file: conflict-resolution/types/dots.ts
    find: counter === seen + 1
    replace: counter > seen
