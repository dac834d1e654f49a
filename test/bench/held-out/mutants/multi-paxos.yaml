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
  leases:
    cluster_config: { nodes: 3 }
    options: { reads: lease }
    workload: { clients: 3, operations: register }
  membership:
    cluster_config: { nodes: 5 }
    options: { acceptors: [n1, n2, n3], window: 4 }
    workload: { clients: 2, operations: register }
mutants:
  - id: promises-kept
    error: A new campaign counts the promises of the last one, without their values.
    world: five
    file: multi-paxos/proposer/prepare.ts
    find: state.promises = [];
    replace: ''
  - id: promise-counted-twice
    error: A repeated promise counts twice, so a leader misses a chosen value.
    world: five
    file: multi-paxos/proposer/prepare.ts
    find: if (state.promises.includes(from)) return;
    replace: ''
  - id: report-skips-first
    error: A promise leaves out the first slot that was asked for.
    world: plain
    file: multi-paxos/acceptor.ts
    find: accepted.range(slot, accepted.last)
    replace: accepted.range(slot + 1, accepted.last)
  - id: accept-keeps-old-value
    error: 'An Accept for a filled slot is taken for a repetition: confirmed, not stored.'
    world: plain
    file: multi-paxos/acceptor.ts
    find: accepted.get(slot)?.ballot === proposal.ballot &&
    replace: accepted.get(slot) !== undefined &&
  - id: accepts-not-resent
    error: Lost Accepts are never sent again, so the log stops under a live leader.
    world: plain
    file: multi-paxos/proposer/leader.ts
    find: resendAccepts(rules, state, effects);
    replace: ''
  - id: last-base-wins
    error: The last promise says what is compacted, so a leader proposes in decided slots.
    world: snapshots
    file: multi-paxos/proposer/prepare.ts
    find: Math.max(state.base, message.base)
    replace: message.base
  - id: snapshot-boundary
    error: Who lacks just the last compacted slot gets no snapshot, and stays behind.
    world: snapshots
    file: multi-paxos/catch-up.ts
    find: slot <= chosen.base &&
    replace: slot < chosen.base &&
  - id: lease-forgotten
    error: An acceptor that restarts promises at once, while the old master still reads.
    world: leases
    file: multi-paxos/index.ts
    find: if (durable !== null && usesLeases(state)) holdLease(state, '', effects);
    replace: ''
  - id: old-grant-counts
    error: A grant of an earlier round renews the lease beyond the promise.
    world: leases
    file: multi-paxos/lease.ts
    find: '|| round !== grants.round'
    replace: ''
  - id: configuration-one-late
    error: The first slot of a configuration is still decided by the old acceptors.
    world: membership
    file: multi-paxos/configuration.ts
    find: .from > slot) i--;
    replace: .from >= slot) i--;
