worlds:
  plain:
    cluster_config: { nodes: 3 }
    workload: { clients: 3, operations: register }
mutants:
  - id: node-left-out
    error: An id does not name its node.
    world: plain
    file: unique-ids/index.ts
    find: ${ms}.${effects.self}.
    replace: ${ms}.
  - id: sequence-stands
    error: A post-increment is assigned back, so the sequence stays 0.
    world: plain
    file: unique-ids/index.ts
    find: state.sequence + 1
    replace: state.sequence++
  - id: sequence-by-clock
    error: The sequence starts again when the clock is behind the time that is used.
    world: plain
    file: unique-ids/index.ts
    find: ms === state.lastMs
    replace: Math.floor(effects.now()) === state.lastMs
  - id: clock-remembered
    error: The clock is remembered in place of the time that was used.
    world: plain
    file: unique-ids/index.ts
    find: state.lastMs = ms;
    replace: state.lastMs = Math.floor(effects.now());
  - id: sequence-not-durable
    error: A restart remembers the time and forgets the sequence.
    world: plain
    file: unique-ids/index.ts
    find: "'sequence',"
    replace: ''
  - id: answer-not-forced
    error: An id is told before it is written, and given again after a crash.
    world: plain
    file: unique-ids/index.ts
    find: effects.persist();
    replace: 'effects.persist({ barrier: false });'
