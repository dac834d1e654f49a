worlds:
  plain:
    cluster_config: { nodes: 3 }
    workload: { clients: 3, operations: register }
  read-index:
    cluster_config: { nodes: 3 }
    options: { reads: read-index }
    workload: { clients: 3, operations: register }
  follower-reads:
    cluster_config: { nodes: 3 }
    options: { reads: follower }
    workload: { clients: 3, operations: register }
  leases:
    cluster_config: { nodes: 3 }
    options: { reads: lease }
    workload: { clients: 3, operations: register }
  async:
    cluster_config: { nodes: 3 }
    options: { async_storage: true }
    workload: { clients: 3, operations: register }
  snapshots:
    cluster_config: { nodes: 3 }
    options: { snapshot_threshold: 3 }
    workload: { clients: 3, operations: register }
mutants:
  - id: own-vote-dropped-at-start
    error: A restarted candidate takes back its own vote.
    world: plain
    file: raft/index.ts
    find: 'votedFor: durable?.votedFor ?? null,'
    replace: 'votedFor: durable?.votedFor === effects.self ? null : (durable?.votedFor ?? null),'
  - id: request-claims-own-term
    error: A candidate gives its past term as that of its last entry.
    world: plain
    file: raft/election.ts
    find: 'lastLogTerm: state.log.lastTerm,'
    replace: 'lastLogTerm: state.currentTerm - 1,'
  - id: log-committed-at-start
    error: A restarted server takes its whole log for committed.
    world: plain
    file: raft/index.ts
    find: 'commitIndex: applied,'
    replace: 'commitIndex: log.lastIndex,'
  - id: no-probe-after-heartbeat
    error: Lost entries are sent again only with the next request.
    world: plain
    file: raft/replication.ts
    find: '|| (isBehind && isHeartbeat)'
    replace: ''
  - id: read-joins-last-round
    error: A read waits for the round of heartbeats that began before it arrived.
    world: read-index
    file: raft/reads/leader.ts
    find: 'sendHeartbeats(rules, state, effects); startRead(state, read);'
    replace: 'startRead(state, read); sendHeartbeats(rules, state, effects);'
  - id: reply-counts-for-latest-round
    error: A reply to any round of heartbeats confirms the latest one.
    world: read-index
    file: raft/rounds.ts
    find: 'Math.max(acknowledged[from] ?? 0, reply.round)'
    replace: 'reading.round'
  - id: index-for-all-reads
    error: A follower uses a read index also for reads that arrived after it asked.
    world: follower-reads
    file: raft/reads/follower.ts
    find: 'keyOf(read) === key ?'
    replace: 'read.readIndex === 0 ?'
  - id: lease-from-latest-round
    error: A lease runs from the latest round that began, not the one that was confirmed.
    world: leases
    file: raft/rounds.ts
    find: 'confirmed[confirmed.length - 1]'
    replace: 'confirmed.length > 0 ? begun[begun.length - 1] : undefined'
  - id: one-write-completes-all
    error: A completed write makes all pending ones count as stable.
    world: async
    file: raft/storage.ts
    find: 'if (written <= token) storage'
    replace: 'storage'
  - id: machine-empty-at-start
    error: A restart skips the entries of the snapshot without loading its state.
    world: snapshots
    file: raft/index.ts
    find: 'Machine.restore(snapshot.machine)'
    replace: 'Machine.empty(machineOptions)'
