worlds:
  plain:
    cluster_config: { nodes: 3 }
    workload: { clients: 3, operations: register }
  snapshots:
    cluster_config: { nodes: 3 }
    options: { snapshot_threshold: 3 }
    workload: { clients: 3, operations: register }
mutants:
  - id: accept-of-compacted-slot
    error: An Accept for a compacted slot is confirmed.
    world: snapshots
    file: multi-paxos/acceptor.ts
    find: 'sendChosen(rules, state, from, slot, effects);'
    replace: "effects.send(from, { type: 'Accepted', ballot, slot });"
  - id: report-drops-last
    error: A promise leaves out the last accepted slot.
    world: plain
    file: multi-paxos/acceptor.ts
    find: 'accepted.range(slot, accepted.last)'
    replace: 'accepted.range(slot, accepted.last - 1)'
  - id: round-not-waited-for
    error: Prepare leaves before the new round is on the disk.
    world: plain
    file: multi-paxos/proposer/prepare.ts
    find: 'const token = effects.persist();'
    replace: 'const token = effects.persist({ barrier: false });'
  - id: last-adopted-of-last-promise
    error: The highest adopted slot is that of the last promise, so gaps stay open.
    world: plain
    file: multi-paxos/proposer/prepare.ts
    find: 'Math.max(state.lastAdopted, slot)'
    replace: 'slot'
  - id: own-acceptance-skipped
    error: A leader counts itself without storing the value.
    world: plain
    file: multi-paxos/proposer/propose.ts
    find: 'accept(rules, state, slot, { ballot, value: what.value });'
    replace: ''
  - id: compacted-slots-proposed
    error: A new leader does not skip the slots that a promise calls compacted.
    world: snapshots
    file: multi-paxos/proposer/leader.ts
    find: 'state.nextSlot = Math.max(state.nextSlot, state.base + 1);'
    replace: ''
  - id: machine-not-restored
    error: An installed snapshot leaves the old state machine.
    world: snapshots
    file: multi-paxos/catch-up.ts
    find: 'state.machine = Machine.restore(snapshot.machine);'
    replace: ''
  - id: applied-not-moved
    error: After a snapshot the applied slot stays, so known slots are applied again.
    world: snapshots
    file: multi-paxos/catch-up.ts
    find: 'state.applied = slot;'
    replace: ''
  - id: compaction-one-too-far
    error: Compaction drops one accepted slot more than the snapshot covers.
    world: snapshots
    file: multi-paxos/snapshot.ts
    find: 'accepted.truncate(base, origin);'
    replace: 'accepted.truncate(applied + 1, origin);'
  - id: no-timer-after-stepping-down
    error: A node that steps down starts no election timer.
    world: plain
    file: multi-paxos/following.ts
    find: 'state.leasedRound = -1; restartElectionTimer(rules, state, effects);'
    replace: 'state.leasedRound = -1;'
