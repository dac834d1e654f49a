worlds:
  plain:
    cluster_config: { nodes: 3 }
    workload: { clients: 3, operations: register }
  five:
    cluster_config: { nodes: 5 }
    workload: { clients: 3, operations: register }
mutants:
  - id: query-counted-twice
    error: A repeated answer to a query counts as another replica's.
    world: five
    file: quorum-register/query.ts
    find: '|| operation.answered.includes(from)'
    replace: ''
  - id: acknowledgement-counted-twice
    error: A repeated acknowledgement counts as another copy.
    world: five
    file: quorum-register/propagate.ts
    find: if (operation.answered.includes(node)) return;
    replace: ''
  - id: answers-kept
    error: Who answered the query counts as having stored the value.
    world: plain
    file: quorum-register/propagate.ts
    find: operation.answered = [];
    replace: ''
  - id: own-copy-early
    error: Any finished write counts as the coordinator's own copy.
    world: plain
    file: quorum-register/propagate.ts
    find: '|| operation.token > token'
    replace: ''
  - id: write-back-not-written
    error: A reader counts its own copy of what it writes back without writing it.
    world: plain
    file: quorum-register/propagate.ts
    find: isNew || operation.type === 'write'
    replace: operation.type === 'write'
  - id: acknowledgement-of-other-version
    error: A read that is run again counts acknowledgements of its earlier version.
    world: plain
    file: quorum-register/propagate.ts
    find: if (reply.counter !== counter || reply.node !== node) return;
    replace: ''
  - id: own-version-ignored
    error: A coordinator counts itself in a query and leaves out its own version.
    world: plain
    file: quorum-register/query.ts
    find: operation.version = versionOf(state, operation.key);
    replace: ''
  - id: tie-not-broken
    error: Timestamps are compared by counter alone.
    world: plain
    file: quorum-register/rules.ts
    find: 'a.counter === b.counter ? a.node > b.node : a.counter > b.counter'
    replace: a.counter > b.counter
  - id: retry-acknowledged
    error: A retry is acknowledged though its first attempt reached no quorum.
    world: plain
    file: quorum-register/requests.ts
    find: isRetry && known.acknowledged
    replace: isRetry
  - id: writes-not-durable
    error: A restart forgets the timestamp of a write, so its retry takes effect again.
    world: plain
    file: quorum-register/index.ts
    find: durable?.writes ?? new Table()
    replace: new Table()
