worlds:
  causal:
    cluster_config: { nodes: 3 }
    options: { spread: flood }
    workload: { clients: 3, operations: register }
  fifo:
    cluster_config: { nodes: 3 }
    options: { order: fifo }
    workload: { clients: 3, operations: register }
  total:
    cluster_config: { nodes: 3 }
    options: { order: total }
    workload: { clients: 3, operations: register }
    invariants: [broadcast/fifo-order, broadcast/causal-order, broadcast/total-order]
  tree:
    cluster_config: { nodes: 5 }
    options: { spread: tree }
    workload: { clients: 3, operations: register }
    invariants: [broadcast/fifo-order, broadcast/causal-order]
mutants:
  - id: context-off-by-one
    error: A post is delivered while the last of its causes is missing.
    world: causal
    file: broadcast/rules.ts
    find: (counts[node] ?? 0) >= count
    replace: (counts[node] ?? 0) + 1 >= count
  - id: unknown-author-passes
    error: Causes by an author of whom nothing has arrived count as delivered.
    world: causal
    file: broadcast/rules.ts
    find: (counts[node] ?? 0) >= count
    replace: '!(counts[node] < count)'
  - id: context-replaced
    error: Delivering a post replaces the counts by its context, so later posts omit causes.
    world: tree
    file: broadcast/index.ts
    find: '{ ...state.counts, [post.author]'
    replace: '{ ...post.after, [post.author]'
  - id: oldest-waiting-delivered
    error: When any waiting post is due, the oldest is delivered.
    world: causal
    file: broadcast/index.ts
    find: state.waiting.splice(next, 1)
    replace: state.waiting.splice(0, 1)
  - id: counts-not-durable
    error: A restart forgets the counts, so the next post names none of its causes.
    world: causal
    file: broadcast/index.ts
    find: "'counts',"
    replace: ''
  - id: gap-allowed
    error: Any later post of an author counts as the next.
    world: fifo
    file: broadcast/rules.ts
    find: number === (counts[author] ?? 0) + 1
    replace: number > (counts[author] ?? 0)
  - id: post-not-forced
    error: A post leaves before it is written, so its number is used again with other causes.
    world: causal
    file: broadcast/index.ts
    find: 'post, obstacle)); } effects.persist();'
    replace: 'post, obstacle)); } effects.persist({ barrier: false });'
  - id: place-not-written
    error: The sequencer tells a place before it is written, and gives it again after a crash.
    world: total
    file: broadcast/index.ts
    find: effects.persist(); sendToEach(
    replace: sendToEach(
  - id: places-by-arrival
    error: Places are numbered as they arrive.
    world: total
    file: broadcast/index.ts
    find: state.places[place] = post;
    replace: state.places[Object.keys(state.places).length + 1] = post;
  - id: any-place-is-due
    error: A post is delivered as soon as it has a place, whatever lies before it.
    world: total
    file: broadcast/index.ts
    find: places[delivered.length + 1] === idOf(post)
    replace: Object.values(places).includes(idOf(post))
