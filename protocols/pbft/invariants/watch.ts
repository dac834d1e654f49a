/**
 * After each event on a correct replica, finds what changed and calls only the hooks for those
 * changes.
 */
import { merged } from '../../../sim/engine/index.ts';
import type {
  Finding,
  Invariant,
  Monitor,
  NodeView,
  RunFact,
  Warning,
  WarningSource,
  WorldView,
} from '../../../sim/engine/index.ts';
import { recorderOf, type Confirmed } from '../../../sim/history/index.ts';
import {
  ask,
  hooksOf,
  NOT_STORED,
  suspicionsOf,
  type Hooks,
  type Suspecting,
} from '../../../invariants/index.ts';
import type { LogCursor } from '../../common/index.ts';
import type { Slot } from '../message-log.ts';
import type { Checkpoint, ViewChange } from '../messages.ts';
import type { CertifiedCheckpoint, Executed, OwnCheckpoint, PbftState } from '../state.ts';
import { NONE, pbftState } from './replicas.ts';

/** A replica whose state has changed. Valid only during the call it is passed to. */
export interface Change {
  readonly world: WorldView;
  readonly node: number;
  readonly state: PbftState;
  /** Its view before this event; null when it has just started. */
  readonly before: { readonly view: number } | null;
}

type Answer = Finding | null;

/** One invariant's state and its hooks for each kind of change. */
export interface Checker extends Partial<Suspecting> {
  /** The first event of an incarnation. Later hooks may report things seen before the restart. */
  onStart?(change: Change): void;
  /** A slot is new or has changed; `old` is null for a new one. */
  onSlot?(change: Change, slot: Slot, old: Slot | null): Answer;
  /** A slot is gone from the log. */
  onDiscard?(change: Change, old: Slot): Answer;
  onExecuted?(change: Change, sequence: number, entry: Executed): Answer;
  /** The replica has installed a snapshot that ends at `sequence`. */
  onInstalled?(change: Change, sequence: number): void;
  /** The replica has taken a checkpoint or fetched one. */
  onCheckpoint?(change: Change, checkpoint: OwnCheckpoint): Answer;
  onStable?(change: Change, stable: CertifiedCheckpoint): Answer;
  /** It has learnt of a certified checkpoint that it has not reached. */
  onTarget?(change: Change, target: CertifiedCheckpoint): Answer;
  onCheckpointVote?(change: Change, vote: Checkpoint): Answer;
  /** It has stored a VIEW-CHANGE, its own or another's. */
  onViewChange?(change: Change, message: ViewChange): Answer;
  /** The view has changed, or the replica has become active or inactive in it. */
  onView?(change: Change): Answer;
  /** A client has accepted the replies to its request. */
  onConfirmed?(world: WorldView, request: Confirmed): Answer;
  fork(): Checker;
  /** Hashes the checker's state. Omit it if that state can be derived from the replicas' states. */
  hash?(): number;
}

export interface PbftInvariant extends Invariant {
  check(): Checker;
}

/** Builds an invariant from its description and its checker. */
export function pbftInvariant(
  description: Pick<Invariant, 'id' | 'title' | 'source' | 'isEarlyWarning'>,
  check: () => Checker,
): PbftInvariant {
  const invariant: PbftInvariant = {
    ...description,
    correctOnly: true,
    check,
    create: (world) => watchTogether(world, [invariant]),
    together: watchTogether,
  };
  return invariant;
}

function watchTogether(world: WorldView, invariants: readonly Invariant[]): Monitor {
  const checkers = invariants.map((invariant) => (invariant as PbftInvariant).check());
  return new Watch(hooksOf(invariants, checkers, hookNames), checkers, world.nodes.map(unseen));
}

/** A replica's last observed state. It also serves as a cursor into the replica's log. */
interface Seen extends LogCursor {
  incarnation: number;
  view: number;
  isActive: boolean;
  slots: readonly Slot[];
  logVersion: number;
  checkpoints: readonly OwnCheckpoint[] | null;
  stable: CertifiedCheckpoint | null;
  target: CertifiedCheckpoint | null;
  checkpointVotes: readonly Checkpoint[];
  viewChanges: readonly ViewChange[];
}

function unseen(): Seen {
  return {
    incarnation: NONE,
    view: NONE,
    isActive: false,
    slots: [],
    logVersion: NONE,
    truncations: 0,
    lastIndex: 0,
    checkpoints: null,
    stable: null,
    target: null,
    checkpointVotes: [],
    viewChanges: [],
  };
}

const hookNames = [
  'onSlot',
  'onDiscard',
  'onExecuted',
  'onCheckpoint',
  'onStable',
  'onTarget',
  'onCheckpointVote',
  'onViewChange',
  'onView',
  'onConfirmed',
] as const;
type PbftHooks = Hooks<Checker, (typeof hookNames)[number]>;

class Watch implements Monitor, WarningSource {
  private readonly hooks: PbftHooks;
  private readonly checkers: readonly Checker[];
  /** By replica. */
  private readonly seen: Seen[];

  constructor(hooks: PbftHooks, checkers: readonly Checker[], seen: Seen[]) {
    this.hooks = hooks;
    this.checkers = checkers;
    this.seen = seen;
  }

  afterEvent(world: WorldView, node: number): Answer {
    const state = pbftState(world, node);
    if (state === null) return null;
    const { incarnation } = world.nodes[node] as NodeView;
    let seen = this.seen[node] as Seen;
    const before = incarnation === seen.incarnation ? { view: seen.view } : null;
    const change = { world, node, state, before };
    if (before === null) {
      seen = merged(unseen(), { incarnation });
      this.seen[node] = seen;
      for (const checker of this.checkers) checker.onStart?.(change);
    }
    // Read the executed log first, because a checkpoint discards the slots that it covers.
    return (
      this.readLog(change, seen) ??
      this.readCheckpoints(change, seen) ??
      this.readSlots(change, seen) ??
      this.readView(change, seen) ??
      this.readEvidence(change, seen)
    );
  }

  afterClient(world: WorldView): Answer {
    const request = recorderOf(world)?.confirmedAt(world.eventIndex) ?? null;
    return request && ask(this.hooks.onConfirmed, this.checkers, world, request);
  }

  warningsSoFar(): Warning[] {
    return suspicionsOf(this.checkers);
  }

  tallied(): RunFact[] {
    return this.warningsSoFar().map(() => NOT_STORED);
  }

  fork(): Monitor {
    return new Watch(
      this.hooks,
      this.checkers.map((checker) => checker.fork()),
      this.seen.map((seen) => merged(seen, {})),
    );
  }

  hash(): number {
    return this.checkers.reduce((sum, checker) => (sum + (checker.hash?.() ?? 0)) | 0, 0);
  }

  private readLog(change: Change, seen: Seen): Answer {
    const { log } = change.state;
    if (log.version === seen.logVersion) return null;
    const first = log.firstChange(seen);
    if (log.baseIndex > seen.lastIndex) {
      for (const checker of this.checkers) checker.onInstalled?.(change, log.baseIndex);
    }
    seen.logVersion = log.version;
    seen.truncations = log.truncations;
    seen.lastIndex = log.lastIndex;
    for (let sequence = first; sequence <= log.lastIndex; sequence++) {
      const entry = log.at(sequence) as Executed; // firstIndex <= sequence <= lastIndex
      const finding = ask(this.hooks.onExecuted, this.checkers, change, sequence, entry);
      if (finding !== null) return finding;
    }
    return null;
  }

  private readCheckpoints(change: Change, seen: Seen): Answer {
    const { checkpoints, stable } = change.state;
    if (checkpoints !== seen.checkpoints) {
      const known = seen.checkpoints ?? [];
      seen.checkpoints = checkpoints;
      for (const checkpoint of checkpoints) {
        if (known.includes(checkpoint)) continue;
        const finding = ask(this.hooks.onCheckpoint, this.checkers, change, checkpoint);
        if (finding !== null) return finding;
      }
    }
    if (stable === seen.stable) return null;
    seen.stable = stable;
    return stable.sequence === 0 ? null : ask(this.hooks.onStable, this.checkers, change, stable);
  }

  /** Both lists are ordered by sequence number. */
  private readSlots(change: Change, seen: Seen): Answer {
    const { list } = change.state.slots;
    const { slots: before } = seen;
    if (list === before) return null;
    seen.slots = list;
    let place = 0;
    const common = Math.min(list.length, before.length);
    while (place < common && list[place] === before[place]) place++;
    for (let i = place; i <= list.length; i++) {
      const slot = list[i];
      const sequence = slot?.sequence ?? Infinity;
      let old = before[place];
      for (; old !== undefined && old.sequence < sequence; old = before[++place]) {
        const discarded = old;
        const finding = ask(this.hooks.onDiscard, this.checkers, change, discarded);
        if (finding !== null) return finding;
      }
      if (old?.sequence === sequence) place++;
      else old = undefined;
      if (slot === undefined || slot === old) continue;
      const finding = ask(this.hooks.onSlot, this.checkers, change, slot, old ?? null);
      if (finding !== null) return finding;
    }
    return null;
  }

  private readEvidence(change: Change, seen: Seen): Answer {
    const { hooks, checkers } = this;
    const { target, checkpointVotes, viewChanges } = change.state;
    let finding: Answer = null;
    if (checkpointVotes !== seen.checkpointVotes) {
      for (const vote of checkpointVotes.filter((one) => !seen.checkpointVotes.includes(one))) {
        finding ??= ask(hooks.onCheckpointVote, checkers, change, vote);
      }
    }
    if (viewChanges !== seen.viewChanges) {
      for (const message of viewChanges.filter((one) => !seen.viewChanges.includes(one))) {
        finding ??= ask(hooks.onViewChange, checkers, change, message);
      }
    }
    if (target !== null && target !== seen.target)
      finding ??= ask(hooks.onTarget, checkers, change, target);
    seen.target = target;
    seen.checkpointVotes = checkpointVotes;
    seen.viewChanges = viewChanges;
    return finding;
  }

  private readView(change: Change, seen: Seen): Answer {
    const { view, isActive } = change.state;
    if (view === seen.view && isActive === seen.isActive) return null;
    seen.view = view;
    seen.isActive = isActive;
    return ask(this.hooks.onView, this.checkers, change);
  }
}
