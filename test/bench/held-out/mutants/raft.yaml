worlds:
  plain:
    cluster_config: { nodes: 3 }
    workload: { clients: 3, operations: register }
  five:
    cluster_config: { nodes: 5 }
    workload: { clients: 3, operations: register }
  snapshots:
    cluster_config: { nodes: 3 }
    options: { snapshot_threshold: 3 }
    workload: { clients: 3, operations: register }
  tuned:
    cluster_config: { nodes: 3 }
    options: { async_storage: true, max_inflight: 4, reads: lease }
    workload: { clients: 3, operations: register }
  membership:
    cluster_config: { nodes: 5 }
    options: { members: [n1, n2, n3], snapshot_threshold: 3 }
    workload: { clients: 2, operations: register }
mutants:
  - id: vote-written-with-term-only
    error: A vote is written only when the term is new too, so a restart allows a second one.
    world: plain
    file: raft/election.ts
    find: if (isNewTerm || voteGranted)
    replace: if (isNewTerm)
  - id: votes-kept
    error: A candidate keeps the votes of its last election, and leads without a majority.
    world: five
    file: raft/election.ts
    find: state.votedFor = effects.self; state.votesGranted = [];
    replace: state.votedFor = effects.self;
  - id: old-leader-followed
    error: AppendEntries of a past term are taken, and overwrite committed entries.
    world: plain
    file: raft/append-entries.ts
    find: '!rules.followsLeaderOf(state, message.term)'
    replace: 'false'
  - id: heartbeats-go-on
    error: A deposed leader's heartbeats go on in the new term, and keep others from an election.
    world: plain
    file: raft/terms.ts
    find: effects.cancelTimer('heartbeat');
    replace: ''
  - id: snapshot-last-term
    error: A snapshot bears the term of the log's end, so logs that differ seem to match.
    world: snapshots
    file: raft/snapshot.ts
    find: state.log.termAt(state.lastApplied)
    replace: state.log.lastTerm
  - id: machine-not-restored
    error: An installed snapshot leaves the old state machine, which later answers reads.
    world: snapshots
    file: raft/install-snapshot.ts
    find: state.machine = Machine.restore(state.snapshot.machine);
    replace: ''
  - id: joint-vote-either
    error: In a joint configuration a majority of either half elects a leader.
    world: membership
    file: raft/quorum/joint.ts
    find: results.every(
    replace: results.some(
  - id: stable-index-kept
    error: A truncation leaves the stable index, so new entries are acknowledged unwritten.
    world: tuned
    file: raft/storage.ts
    find: storage.stableIndex = Math.min(storage.stableIndex, kept);
    replace: ''
  - id: lease-from-reply
    error: A lease runs from the reply, not from the heartbeat, and outlasts the promises.
    world: tuned
    file: raft/rounds.ts
    find: reading.confirmedAtMs = latest.atMs;
    replace: reading.confirmedAtMs = effects.now();
  - id: snapshot-latest-configuration
    error: A snapshot holds the latest configuration, which may yet be overwritten.
    world: membership
    file: raft/snapshot.ts
    find: configurationAt(state, state.lastApplied)
    replace: configurationAt(state, state.log.lastIndex)
