/**
 * After each event, finds what changed on the server and calls only the hooks for those changes. An
 * event that changes nothing costs a few comparisons.
 */
import {
  merged,
  mix,
  runFact,
  type Finding,
  type Invariant,
  type Monitor,
  type NodeView,
  type RunFact,
  type Warning,
  type WarningSource,
  type WorldView,
} from '../../../sim/engine/index.ts';
import {
  ask,
  checkChange,
  hooksOf,
  isOnAmong,
  NONE,
  NOT_STORED,
  raftHooks,
  suspicionsOf,
  type Hooks,
  type Suspecting,
} from '../../../invariants/index.ts';
import type { Progress, RaftState } from '../state.ts';
import { perNode } from './cluster.ts';
import { batchStart, forkKnown, batchEnd, emptyKnown, type Known } from './known-progress.ts';
import { hasOtherTransfer, note, unseen, votesOf, type Seen } from './seen.ts';

/** A server whose state has changed. Valid only during the call it is passed to. */
export interface Change {
  readonly world: WorldView;
  readonly node: number;
  readonly state: RaftState;
  /** The server's previous state. All fields are NONE in the first event of an incarnation. */
  readonly before: Readonly<Seen>;
}

/** A change to a row of a leader's progress table. Valid only during the call it is passed to. */
interface ProgressChange {
  readonly world: WorldView;
  /** The leader, and the server that the row describes. */
  readonly node: number;
  readonly of: number;
  readonly progress: Progress;
  /** The previous matchIndex and the event that set it; NONE if there was none. */
  readonly matchIndexBefore: number;
  readonly since: number;
}

type Answer = Finding | null;

/** One invariant's state and its hooks for each kind of change. */
export interface Checker extends Partial<Suspecting> {
  /** The server leads a term that it did not lead before. */
  onElected?(change: Change): Answer;
  onLog?(change: Change): Answer;
  /** The log changed on a server that is still the leader of the same term. */
  onLeaderLog?(change: Change): Answer;
  /** Entries at the front of a log were compacted or replaced by a snapshot. */
  onCompaction?(change: Change): Answer;
  onCommitIndex?(change: Change): Answer;
  onLastApplied?(change: Change): Answer;
  onTerm?(change: Change): Answer;
  /** The server's term or vote changed, or whether it leads. */
  onVoter?(change: Change): Answer;
  /** The server has counted a vote, which may have elected it. */
  onCount?(change: Change): Answer;
  /** The server's disk changed. */
  onDisk?(change: Change): Answer;
  /** The term, commitIndex or lastApplied decreased within one incarnation. */
  onFall?(change: Change): Answer;
  /** The configurations in the server's log changed. */
  onConfiguration?(change: Change): Answer;
  /** A leadership transfer started, advanced or ended. */
  onTransfer?(change: Change): Answer;
  onProgress?(change: ProgressChange): Answer;
  fork(): Checker;
  /** Hashes the checker's state. Omit it if that state can be derived from the servers' states. */
  hash?(place?: (node: number) => number): number;
}

export interface RaftInvariant extends Invariant {
  /** See `StepRule`. */
  readonly protects?: string;
  check(world: WorldView): Checker;
}

/** Builds an invariant from its description and its checker. */
export function raftInvariant(
  {
    id,
    title,
    source,
    isEarlyWarning,
  }: Pick<Invariant, 'id' | 'title' | 'source' | 'isEarlyWarning'>,
  check: (world: WorldView) => Checker,
): RaftInvariant {
  const invariant: RaftInvariant = {
    id,
    title,
    source,
    correctOnly: true,
    ...(isEarlyWarning === true && { isEarlyWarning }),
    check,
    create: (world) => watchTogether(world, [invariant]),
    together: watchTogether,
  };
  return invariant;
}

function watchTogether(world: WorldView, chosen: readonly Invariant[]): Monitor {
  const invariants = chosen as readonly RaftInvariant[];
  const on = invariants.filter((one) => isOnAmong(invariants, one, one.protects));
  const checkers = on.map((invariant) => invariant.check(world));
  const known = perNode<Known | null>(world, null);
  const hooks = hooksOf(on, checkers, hookNames);
  const ids = invariants.map(({ id }) => id);
  return new Watch(hooks, checkers, world.nodes.map(unseen), known, ids);
}

const hookNames = [
  ...raftHooks,
  'onTerm',
  'onVoter',
  'onCount',
  'onDisk',
  'onFall',
  'onConfiguration',
  'onTransfer',
  'onProgress',
] as const;
type RaftHooks = Hooks<Checker, (typeof hookNames)[number]>;

class Watch implements Monitor, WarningSource {
  /** All its invariants, until the first leader is elected. */
  vacuous: readonly string[];
  private readonly hooks: RaftHooks;
  private readonly checkers: readonly Checker[];
  /** Indexed by server. */
  private readonly seen: Seen[];
  /** Indexed by server; null for servers that are not leaders. */
  private readonly known: (Known | null)[];

  constructor(
    hooks: RaftHooks,
    checkers: readonly Checker[],
    seen: Seen[],
    known: (Known | null)[],
    vacuous: readonly string[],
  ) {
    this.vacuous = vacuous;
    this.hooks = hooks;
    this.checkers = checkers;
    this.seen = seen;
    this.known = known;
  }

  afterEvent(world: WorldView, node: number): Answer {
    const view = world.nodes[node] as NodeView;
    const state = view.state as RaftState | null;
    if (state === null) return null;
    const seen = this.seen[node] as Seen;
    const leads = state.role === 'leader' ? state.currentTerm : NONE;
    if (
      state.commitIndex !== seen.commitIndex ||
      state.log.version !== seen.logVersion ||
      leads !== seen.leads ||
      state.currentTerm !== seen.term ||
      state.votedFor !== seen.votedFor ||
      votesOf(state) !== seen.votes ||
      state.lastApplied !== seen.lastApplied ||
      state.configurations !== seen.configurations ||
      hasOtherTransfer(state, seen) ||
      view.durable !== seen.durable ||
      view.incarnation !== seen.incarnation
    ) {
      const before = view.incarnation === seen.incarnation ? seen : unseen();
      const finding = this.changed({ world, node, state, before }, leads);
      note(seen, view, state, leads, world.eventIndex);
      if (finding !== null) return finding;
    }
    if (leads === NONE || this.hooks.onProgress.length === 0) return null;
    return this.lookAtProgress(world, node, state);
  }

  warningsSoFar(): Warning[] {
    return suspicionsOf(this.checkers);
  }

  tallied(): RunFact[] {
    return this.warningsSoFar().map(({ id }) =>
      id === NOT_STORED ? id : runFact('raft-suspicion', 'votes-missing'),
    );
  }

  fork(): Monitor {
    const checkers = this.checkers.map((checker) => checker.fork());
    const seen = this.seen.map((server) => merged(server, {}));
    const known = this.known.map((one) => (one === null ? null : forkKnown(one)));
    return new Watch(this.hooks, checkers, seen, known, this.vacuous);
  }

  hash(place?: (node: number) => number): number {
    let h = 0;
    for (const checker of this.checkers) h = mix(h, checker.hash?.(place) ?? 0);
    return h;
  }

  private changed(change: Change, leads: number): Answer {
    const { state, before } = change;
    const { currentTerm, commitIndex, lastApplied, configurations } = state;
    const { hooks, checkers } = this;
    const isElected = leads !== before.leads && leads !== NONE;
    if (isElected) {
      this.known[change.node] = emptyKnown(change.world);
      this.vacuous = [];
    }
    if (leads !== NONE && configurations !== before.configurations) this.forgetRemoved(change);
    let finding = checkChange<Change>(hooks, checkers, change, leads);
    if (currentTerm !== before.term) finding ??= ask(hooks.onTerm, checkers, change);
    if (configurations !== before.configurations)
      finding ??= ask(hooks.onConfiguration, checkers, change);
    if (hasOtherTransfer(state, before)) {
      finding ??= ask(hooks.onTransfer, checkers, change);
    }
    if (change.world.nodes[change.node]?.durable !== before.durable) {
      finding ??= ask(hooks.onDisk, checkers, change);
    }
    const { term, commitIndex: commit, lastApplied: applied } = before;
    if (currentTerm < term || commitIndex < commit || lastApplied < applied) {
      finding ??= ask(hooks.onFall, checkers, change);
    }
    if (currentTerm !== term || state.votedFor !== before.votedFor || leads !== before.leads) {
      finding ??= ask(hooks.onVoter, checkers, change);
    }
    if (isElected || votesOf(state) > before.votes) {
      finding ??= ask(hooks.onCount, checkers, change);
    }
    return finding;
  }

  /** A server that is added again starts at 0, and no batch may have seen that it was gone. */
  private forgetRemoved({ world, node, state }: Change): void {
    const { matches } = this.known[node] as Known; // Set when it was elected.
    for (const [of, id] of world.nodeIds.entries()) {
      if (state.progress[id] === undefined) matches[of] = NONE;
    }
  }

  private lookAtProgress(world: WorldView, node: number, { progress }: RaftState): Answer {
    const { nodes } = world;
    const { matches, nexts } = this.known[node] as Known; // Set when it was elected.
    const end = batchEnd(world);
    for (let of = batchStart(world); of < end; of++) {
      const server = progress[(nodes[of] as NodeView).id];
      if (server === undefined) matches[of] = NONE;
      else if (server.matchIndex !== matches[of] || server.nextIndex !== nexts[of]) {
        const finding = this.progressed(world, node, of, server);
        if (finding !== null) return finding;
      }
    }
    return null;
  }

  private progressed(world: WorldView, node: number, of: number, progress: Progress): Answer {
    const { matches, nexts, since } = this.known[node] as Known;
    const matchIndexBefore = matches[of] as number;
    const change = { world, node, of, progress, matchIndexBefore, since: since[of] as number };
    matches[of] = progress.matchIndex;
    nexts[of] = progress.nextIndex;
    if (progress.matchIndex !== matchIndexBefore) since[of] = world.eventIndex;
    return ask(this.hooks.onProgress, this.checkers, change);
  }
}
