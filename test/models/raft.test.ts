/** The monitors of Figure 3 of the Raft paper equal its definitions, read over whole histories. */
import { describe, expect, test } from 'vitest';
import { readRaftState, type ServerObservation } from '../../invariants/raft/observation.ts';
import { observedProperties } from '../../invariants/raft/observed.ts';
import { figure3 } from '../../protocols/raft/invariants/index.ts';
import type { Invariant } from '../../sim/engine/index.ts';
import * as shipped from '../helpers/figure3.ts';
import { Cluster, told } from '../helpers/raft-cluster.ts';
import { compareMonitor } from './monitor.ts';
import { property, range } from './property.ts';
import { newServer, nextServer, type Server } from './raft-histories.ts';

/** Leader Completeness remembers this many leaders for a server that lags. */
const REMEMBERED_LEADERS = 16;
/** The checks of logs remember this many compacted entries for it. */
const REMEMBERED_ENTRIES = 8192;

type Definition = (history: readonly Server[], latest: Server) => boolean;

const termAt = ({ entries }: Server, index: number): number | undefined => entries[index - 1]?.term;

/** Of a compacted prefix, only the term of the last entry is visible. */
function differUpTo(last: number, a: Server, b: Server, base = Math.max(a.base, b.base)): boolean {
  for (let index = base; index <= last; index++) {
    if (termAt(a, index) !== termAt(b, index)) return true;
    if (index > base && valueAt(a, index) !== valueAt(b, index)) return true;
  }
  return false;
}

function valueAt({ entries }: Server, index: number): number | undefined {
  return entries[index - 1]?.request?.sequence;
}

function logsMismatch(a: Server, b: Server, base = Math.max(a.base, b.base)): boolean {
  const lastShared = a.entries.findLastIndex(({ term }, i) => term === b.entries[i]?.term) + 1;
  return lastShared > base && differUpTo(lastShared, a, b, base);
}

/** The server's previous state, if it has led the same term since then. */
function earlierAsLeader(history: readonly Server[], server: Server): Server | null {
  const before = history.findLast(({ node }) => node === server.node);
  if (before === undefined || !before.leads || !server.leads) return null;
  return before.term === server.term && before.incarnation === server.incarnation ? before : null;
}

function electionsIn(history: readonly Server[]): Server[] {
  return history.filter((one, i) => one.leads && !earlierAsLeader(history.slice(0, i), one));
}

/** A restart may have taken the server's term below that of its entries. */
function commitTerm(witness: Server): number {
  return Math.max(witness.term, termAt(witness, witness.committed) ?? 0);
}

function lacksCommitted(leader: Server, witness: Server): boolean {
  if (commitTerm(witness) >= leader.term) return false;
  return differUpTo(witness.committed, leader, witness, leader.base);
}

const violations: Readonly<Record<string, Definition>> = {
  'raft/election-safety': (history, { leads, term, node }) =>
    leads && history.some((other) => other.leads && other.term === term && other.node !== node),

  'raft/leader-append-only'(history, latest) {
    const before = earlierAsLeader(history, latest);
    if (before === null) return false;
    return range(latest.base + 1, before.entries.length).some(
      (i) => termAt(before, i) !== termAt(latest, i) || valueAt(before, i) !== valueAt(latest, i),
    );
  },

  'raft/log-matching': (history, latest) => history.some((other) => logsMismatch(other, latest)),

  'raft/leader-completeness'(history, latest) {
    const leaders = electionsIn([...history, latest]);
    if (leaders.some((leader) => lacksCommitted(leader, latest))) return true;
    return leaders.includes(latest) && history.some((other) => lacksCommitted(latest, other));
  },

  'raft/state-machine-safety': (history, latest) =>
    history.some((other) => differUpTo(Math.min(other.applied, latest.applied), other, latest)),
};

/**
 * Leader Completeness looks only for the end of the longest committed prefix. Other invariants
 * find mismatched logs, and a commit that conflicts with a longer one which the leader has.
 */
function isBeyondCompleteness(history: readonly Server[], latest: Server): boolean {
  if (history.some((other) => logsMismatch(other, latest, 0))) return true;
  const all = [...history, latest];
  const leaders = electionsIn(all);
  if (leaders.length > REMEMBERED_LEADERS) return true;
  return leaders.some((leader) => {
    if (leader !== latest && !lacksCommitted(leader, latest)) return false;
    const earlier = all.filter((witness) => commitTerm(witness) < leader.term);
    const missed = earlier.filter((witness) => lacksCommitted(leader, witness));
    if (missed.length === 0) return false;
    const longest = Math.max(...missed.map(({ committed }) => committed));
    return earlier.some((witness) => witness.committed >= longest && !missed.includes(witness));
  });
}

function entryFacts(server: Server, last: number): string[] | null {
  if (server.base > 0) return null;
  return range(1, last).map((index) => `${index} ${termAt(server, index)}`);
}

const memories: Readonly<Record<string, (server: Server) => string[] | null>> = {
  'raft/election-safety': ({ leads, term }) => (leads ? [`leader ${term}`] : []),
  'raft/log-matching': (server) => entryFacts(server, server.entries.length),
  'raft/leader-completeness': ({ leads, term, committed }) => [
    ...(leads ? [`leader ${term}`] : []),
    ...range(1, committed).map(String),
  ],
  'raft/state-machine-safety': (server) => entryFacts(server, server.applied),
};

function stateOf(server: Server): Record<string, unknown> {
  return {
    role: server.leads ? 'leader' : 'follower',
    currentTerm: server.term,
    term: server.term,
    commitIndex: server.committed,
    lastApplied: server.applied,
    log: server.log,
    progress: {},
    snapshot: {
      lastIncludedIndex: server.base,
      lastIncludedTerm: termAt(server, server.base) ?? 0,
    },
  };
}

function observationOf(server: Server): ServerObservation {
  const log = server.entries.slice(server.base);
  return readRaftState({ ...stateOf(server), log }) as ServerObservation;
}

const observed = observedProperties({
  read: ({ nodes }, node) => nodes[node]?.state as ServerObservation | null,
});

describe.each([
  { name: 'the built-in Raft', invariants: figure3, show: stateOf, runs: 300 },
  { name: 'a Raft that is observed', invariants: observed, show: observationOf, runs: 80 },
])('$name', ({ invariants, show, runs }) => {
  for (const [id, isViolated] of Object.entries(violations)) {
    const reaches = ['holds', 'violated', 'after compaction', 'after a restart', 'in an old term'];
    const golden = invariants === figure3 ? id.replace('/', '-') : undefined;
    property(`${id} equals its definition`, { runs, steps: 100, reaches, golden }, (trial) => {
      compareMonitor<Server>(trial, {
        invariant: invariants.find((one) => one.id === id) as Invariant,
        initial: range(0, trial.between(1, 3)).map(newServer),
        next(before, servers, history) {
          const latest = nextServer(trial, before, servers);
          const isCompleteness = id === 'raft/leader-completeness';
          return isCompleteness && isBeyondCompleteness(history, latest) ? null : latest;
        },
        show: (server) => ({ state: show(server), durable: stateOf(server) }),
        remembers: (server) => memories[id]?.(server) ?? null,
        violates(history, latest) {
          if (!isViolated(history, latest)) return false;
          const isLate = history.some(({ term }) => term > latest.term);
          trial.reach('after compaction', latest.base > 0);
          trial.reach('after a restart', latest.incarnation > 0);
          trial.reach('in an old term', isLate);
          return true;
        },
      });
    });
  }
});

describe('a server may lag by more than the random histories show', () => {
  test('by any number of elections', () => {
    const cluster = new Cluster(2, shipped.electionSafety);
    for (const term of range(1, 1000)) cluster.elect(0, term);
    expect(cluster.elect(1, 1)?.message).toBe('n1 and n2 were both elected leader of term 1');
  });

  test('with its commit or its election, by all the leaders that are remembered', () => {
    const cluster = new Cluster(3, shipped.leaderCompleteness);
    cluster.elect(0, 2);
    cluster.append(1, 1);
    cluster.event(2, { currentTerm: 1 });
    cluster.append(2, 1);
    for (const term of range(3, REMEMBERED_LEADERS + 1)) {
      cluster.elect(1, term);
      cluster.append(1, term);
      expect(cluster.commit(1, term - 1)).toBeNull();
    }
    const fork = cluster.fork(shipped.leaderCompleteness);
    expect(cluster.commit(2, 1)?.message).toContain('leads term 2 without entry 1 ');
    expect(fork.elect(2, 4)?.message).toContain('leads term 4 without entry 2 ');
  });

  test('by all the entries that are remembered', () => {
    const cluster = new Cluster(2, shipped.stateMachineSafety);
    cluster.append(0, ...range(1, REMEMBERED_ENTRIES).fill(1));
    cluster.apply(0, REMEMBERED_ENTRIES);
    cluster.state(0).log.compact(REMEMBERED_ENTRIES);
    cluster.event(0);
    cluster.append(1, 2);
    expect(cluster.apply(1, 1)?.message).toBe('n1 and n2 applied different entries at index 1');
  });
});

property('a log must continue its snapshot', { runs: 60, golden: 'raft-snapshot' }, (trial) => {
  const cluster = new Cluster(1, shipped.logMatching);
  cluster.append(0, 1, 2, 3);
  const state = cluster.state(0);
  const index = trial.between(1, 4);
  const term = trial.between(1, 4);
  state.log.compact(2);
  Object.assign(state, { snapshot: { lastIncludedIndex: index, lastIncludedTerm: term } });
  const finding = cluster.event(0);
  const differs = (index === 2 || index === 3) && term !== index;
  expect(finding?.witness).toBe(differs ? 'snapshot' : undefined);
  trial.texts.push(...told(finding));
});
