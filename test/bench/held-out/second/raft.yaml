worlds:
  plain:
    cluster_config: { nodes: 3 }
    workload: { clients: 3, operations: register }
  snapshots:
    cluster_config: { nodes: 3 }
    options: { snapshot_threshold: 3 }
    workload: { clients: 3, operations: register }
mutants:
  - id: entries-not-written
    error: A follower writes its log only when the term is new too.
    world: plain
    file: raft/append-entries.ts
    find: if (isNewTerm || isChanged) saveLog(
    replace: if (isNewTerm) saveLog(
  - id: past-vote-request
    error: A vote goes to a candidate of a past term, and is counted in the present one.
    world: plain
    file: raft/election.ts
    find: "if (request.term !== state.currentTerm) return 'stale-candidate';"
    replace: ''
  - id: refusal-counts-as-vote
    error: A candidate counts every reply of its term.
    world: plain
    file: raft/election.ts
    find: '|| !reply.voteGranted'
    replace: ''
  - id: no-self-vote
    error: A candidate does not note its own vote, and can give another.
    world: plain
    file: raft/election.ts
    find: 'state.votedFor = effects.self;'
    replace: 'state.votedFor = null;'
  - id: candidate-stays
    error: A candidate that learns of a later term stays a candidate, and counts votes in it.
    world: plain
    file: raft/terms.ts
    find: "state.role = 'follower';"
    replace: "if (wasLeader) state.role = 'follower';"
  - id: no-timer-after-stepping-down
    error: A deposed leader starts no election timer.
    world: plain
    file: raft/terms.ts
    find: 'dropReads(state, effects); restartElectionTimer(rules, state, effects);'
    replace: 'dropReads(state, effects);'
  - id: match-starts-at-log-end
    error: A new leader takes its whole log for replicated.
    world: plain
    file: raft/election.ts
    find: 'matchIndex: 0,'
    replace: 'matchIndex: nextIndex - 1,'
  - id: snapshot-not-written
    error: An installed snapshot is acknowledged without a write.
    world: snapshots
    file: raft/install-snapshot.ts
    find: 'noteWrite(state, effects.persist());'
    replace: ''
  - id: snapshot-reply-matches-all
    error: The end of a snapshot transfer counts as a copy of the whole log.
    world: snapshots
    file: raft/install-snapshot.ts
    find: 'Math.max(progress.matchIndex, message.lastIncludedIndex)'
    replace: 'state.log.lastIndex'
  - id: old-snapshot-sender
    error: A snapshot from the leader of a past term is taken.
    world: snapshots
    file: raft/install-snapshot.ts
    find: 'message.term < state.currentTerm'
    replace: 'false'
