/**
 * The rules of the papers, one function each. The protocol is built from them
 * (`multiPaxos(rules)`), and a mutant is the same protocol with one rule replaced. PMS: Lamport,
 * Paxos Made Simple, 2001; PMMC: van Renesse and Altinbuken, Paxos Made Moderately Complex, 2015;
 * PML: Chandra, Griesemer and Redstone, Paxos Made Live, 2007; FPaxos: Howard, Malkhi and
 * Spiegelman, Flexible Paxos, 2016.
 */
import { placeIn, type RulesOf, type WithOptional } from '../common/index.ts';
import type { NodeId } from '../../sim/engine/index.ts';
import { ballotOf, roundOf, type Ballot } from './ballot.ts';
import type { Proposal, SlotProposal, Value } from './messages.ts';
import type { MultiPaxosOptions } from './options.ts';
import type { MultiPaxosState } from './state.ts';

/**
 * How often the election timeout may double. Faults make campaigns fail just as rivals do, and the
 * backoff outlasts the fault. Several of the longest timeouts must fit in the liveness bound.
 */
const DOUBLINGS = 2;
/** A third of the liveness bound, which leaves time for an election before and after the fetch. */
const FETCH_TIMEOUTS = 5;

export const paperRules = {
  /** PMS §2.2: the sets of numbers of different proposers are disjoint. */
  ballotOf,

  /** PMS §2.5: a proposer remembers the highest number that it has used, and begins above it. */
  nextRound: (state: MultiPaxosState): number =>
    Math.max(state.round, roundOf(state.promised), roundOf(state.seen)) + 1,

  /** PMS §2.4: proposers that pre-empt each other use randomized exponential backoff. */
  electionTimeout: (options: MultiPaxosOptions, failures: number): readonly [number, number] => {
    const { electionTimeoutMinMs, electionTimeoutMaxMs } = options;
    return [electionTimeoutMinMs, electionTimeoutMaxMs * (1 << Math.min(failures, DOUBLINGS))];
  },

  /**
   * FPaxos §3: the phase 1 quorum size. It grows with the configuration to preserve the overlap.
   */
  prepareQuorum: (options: MultiPaxosOptions, acceptors: number, first: number): number => {
    const { prepareQuorum, acceptQuorum } = options;
    const added = Math.max(0, acceptors - first);
    if (prepareQuorum !== null) return Math.min(acceptors, prepareQuorum + added);
    if (acceptQuorum === null || added === 0) return majorityOf(acceptors);
    return Math.max(majorityOf(acceptors), acceptors - acceptQuorum + 1);
  },

  /** FPaxos §3: the phase 2 quorum size. Each such quorum overlaps with every phase 1 quorum. */
  acceptQuorum: (options: MultiPaxosOptions, acceptors: number): number =>
    options.acceptQuorum === null
      ? majorityOf(acceptors)
      : Math.min(acceptors, options.acceptQuorum),

  /** PMS §2.2: the nodes to which a proposer sends its requests. */
  asked: (acceptors: readonly NodeId[], _nodes: readonly NodeId[]): readonly NodeId[] => acceptors,

  /** PMS §2.2: only acceptors count, each of them once. */
  counted: (acceptors: readonly NodeId[], answered: readonly NodeId[]): number => {
    let count = 0;
    for (const node of answered) if (placeIn(acceptors, node) >= 0) count++;
    return count;
  },

  /** PMS §3: phase 1 is for all slots that the proposer does not know to be decided. */
  firstSlotAsked: (state: MultiPaxosState): number => state.decided + 1,

  /** PMS P1a and phase 1 (b): no promise below an earlier one. */
  mayPromise: (state: MultiPaxosState, ballot: Ballot): boolean => ballot >= state.promised,

  /** PMS phase 1 (b): the ballot with which the acceptor reports an accepted proposal. */
  reportedBallot: (accepted: Proposal, _promisedBefore: Ballot): Ballot => accepted.ballot,

  /** A promise counts only for the ballot for which it was requested. */
  countsPromise: (state: MultiPaxosState, ballot: Ballot): boolean => ballot === state.ballot,

  /** PMS P2c: adopt the reported proposal with the highest ballot. */
  adopts: (best: Proposal | undefined, reported: Proposal): boolean =>
    best === undefined || reported.ballot > best.ballot,

  /** The slot of a reported proposal. It was the `_nth` in a report that starts at `_first`. */
  slotOfReport: (report: SlotProposal, _first: number, _nth: number): number => report.slot,

  /** PMS §3: gaps below the last slot found in phase 1 are filled with no-ops. */
  fillsGaps: true,

  /** PMS §3: a leader may run α slots ahead. Here α is counted from the decided prefix. */
  lastSlotOpen: (state: MultiPaxosState): number => state.decided + state.options.window,

  /** PMS phase 2: a proposer needs promises from a quorum of the slot's acceptors. */
  isPrepared: (promises: number, quorum: number): boolean => promises >= quorum,

  /** PMS P1a: an acceptor accepts unless it has promised a higher number. */
  mayAccept: (state: MultiPaxosState, ballot: Ballot, _slot: number): boolean =>
    ballot >= state.promised,

  /** PMS §3, end: a new configuration needs phase 1, like the initial one. */
  preparesNewConfigurations: true,

  /** Accepting a ballot also promises it, so that P1a rules out lower ballots afterwards. */
  promisedAfterAccept: (promised: Ballot, ballot: Ballot): Ballot => Math.max(promised, ballot),

  /** PMS §2.3: a value is chosen when a quorum has accepted the same numbered proposal. */
  countsAccepted: (state: MultiPaxosState, ballot: Ballot): boolean => ballot === state.ballot,

  /** Acceptances are counted by acceptor, so a duplicated reply adds nothing. */
  addAcceptance: (accepted: readonly NodeId[], acceptor: NodeId): NodeId[] =>
    accepted.includes(acceptor) ? [...accepted] : [...accepted, acceptor],

  /** PMS §3: a command takes effect when all commands before it have. */
  appliesUpTo: (state: MultiPaxosState): number => state.decided,

  /** PMS §3, end: a configuration chosen in slot i is in force from slot i + α on. */
  activeFrom: (slot: number, window: number): number => slot + window,

  /** A leader refuses a change at once if it has another pending; see `skipsOutdatedChanges`. */
  isChangeUnderWay: (state: MultiPaxosState): boolean =>
    (state.configurations.at(-1)?.from ?? 0) > state.decided + 1 ||
    state.waiting.some(({ acceptors }) => acceptors !== undefined) ||
    Object.values(state.proposals).some(({ value }) => value.acceptors !== undefined),

  /** The values sent to a lagging learner: only those that the sender knows to be chosen. */
  chosenForCatchUp: (state: MultiPaxosState, from: number, to: number): readonly SlotProposal[] =>
    state.chosen.range(from, Math.min(to, state.decided)),

  /**
   * Whether an acceptor discards a proposal once it learns the slot's value. It must not: it keeps
   * its accepted proposals until a snapshot covers them.
   */
  forgetsWhenLearned: false,

  /** A snapshot replaces only the slots that it covers. */
  keepsAcceptedBehindSnapshot: true,

  /** Configurations are part of the replicated state, so snapshots include them. */
  configurationsOfSnapshot: <T>(configurations: readonly T[]): readonly T[] => configurations,

  /** A snapshot is useful only if it goes beyond this node's decided prefix. */
  wantsSnapshot: (state: MultiPaxosState, slot: number): boolean => slot > state.decided,

  /** PMS §2.4: an acceptor tells a proposer that its ballot is outdated. */
  answersRejections: true,

  /** PML §5.2: until a lease expires, an acceptor makes promises only to its holder. */
  respectsLease: (state: MultiPaxosState, from: NodeId): boolean =>
    state.leaseHolder === null || state.leaseHolder === from,

  /** PML §5.2: the master uses a shorter lease than the acceptors, to allow for clock drift. */
  masterLeaseMs: ({ leaseMs, clockDriftPpm }: MultiPaxosOptions): number =>
    Math.floor((leaseMs * (1_000_000 - clockDriftPpm)) / (1_000_000 + clockDriftPpm)),

  /** A master serves local reads only after deciding all slots that were open at its election. */
  hasRecovered: (state: MultiPaxosState): boolean => state.decided >= state.recoversUpTo,

  /** An accepted value may not be chosen yet, so reads ignore it. */
  dirtyRead: (_state: MultiPaxosState, _key: string): Value | null => null,

  /** PMS §2.5: an acceptor persists its promises before it replies. */
  persistsPromises: true,
  /** PMS §2.5: an acceptor persists its acceptances before it replies. */
  persistsAcceptances: true,
  /** PMS §2.5: a promise is sent only once its write is durable. */
  promiseWaitsForDisk: true,
  /** PMS §2.5: an acceptance is sent only once its write is durable. */
  acceptanceWaitsForDisk: true,

  /** Whether a proposer counts its own promise and acceptances only once they are on disk. */
  ownAnswersWaitForDisk: true,

  /** PMS §2.4: a proposer abandons its ballot when its own acceptor accepts a higher one. */
  yieldsToOwnAcceptor: true,

  /** A lagging learner asks the current leader rather than an earlier node that knew as much. */
  asksCurrentLeader: true,

  /**
   * A chosen change has no effect if another change has replaced the acceptors from which it was
   * computed. A leader cannot prevent that, because a later phase 1 may still find an older change.
   */
  skipsOutdatedChanges: true,

  /** A change is refused if none of the new acceptors could lead. */
  keepsAProposer: true,

  /** A learner takes a snapshot when new acceptors take over, because the old ones may then go. */
  storesHandover: true,

  /** A learner that knows of a change of acceptors tells the proposers that may have missed it. */
  announcesChanges: true,

  /** PML §5.2: an acceptor grants only with something on its disk, by which it knows a restart. */
  writesBeforeGrant: true,

  /**
   * Whether an acceptor that waits after a restart grants the lease to the ballot that it has
   * promised. It must not: its forgotten grant may be for a higher one.
   */
  grantsPromisedAfterRestart: false,

  /**
   * Whether an acceptor that waits after a restart grants the lease to a higher ballot. It must
   * not: that ballot may have won among other acceptors while the forgotten grant runs.
   */
  grantsHigherAfterRestart: false,

  /** A master counts its grants again for new acceptors, whom the old grants do not bind. */
  recountsGrants: true,

  /** A lease ends when a later heartbeat restarts its timer, which would otherwise never end it. */
  endsLeaseOfReusedTimer: true,

  /** How long a leader tries to fetch compacted slots, however many nodes it has yet to ask. */
  longestFetchMs: (options: MultiPaxosOptions): number =>
    FETCH_TIMEOUTS * options.electionTimeoutMaxMs,
} satisfies Record<string, unknown>;

export type MultiPaxosRules = RulesOf<typeof paperRules>;

/** The rules that a caller passes. Those that it leaves out are the papers'. */
export type GivenRules = WithOptional<
  MultiPaxosRules,
  | 'yieldsToOwnAcceptor'
  | 'asksCurrentLeader'
  | 'skipsOutdatedChanges'
  | 'keepsAProposer'
  | 'storesHandover'
  | 'announcesChanges'
  | 'writesBeforeGrant'
  | 'grantsPromisedAfterRestart'
  | 'grantsHigherAfterRestart'
  | 'recountsGrants'
  | 'endsLeaseOfReusedTimer'
  | 'longestFetchMs'
>;

function majorityOf(nodes: number): number {
  return (nodes >> 1) + 1;
}
