worlds:
  plain:
    cluster_config: { nodes: 1 }
    options: { service_ms: 10, patience_ms: 100 }
    workload: { clients: 20, operations: register }
    retry: { attempt_timeout_ms: 100 }
mutants:
  - id: service-time-left-out
    error: A request is begun that cannot be finished in time.
    world: plain
    file: overload/index.ts
    find: waitedMs + serviceMs <= patienceMs
    replace: waitedMs <= patienceMs
  - id: sheds-one
    error: At most one stale request is thrown away after each answer.
    world: plain
    file: overload/index.ts
    find: state.queue.splice(0, thrown);
    replace: if (thrown > 0) state.queue.shift();
  - id: all-stale-kept
    error: When all requests are stale, none is thrown away.
    world: plain
    file: overload/index.ts
    find: 'next < 0 ? state.queue.length : next'
    replace: Math.max(0, next)
  - id: arrival-restarts-service
    error: Each arrival restarts the timer of the request that is being served.
    world: plain
    file: overload/index.ts
    find: state.queue.length === 1
    replace: state.queue.length >= 1
