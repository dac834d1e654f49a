/**
 * The state of one shrink: the shortest violating list of moves so far, with snapshots along it, so
 * that a candidate begins where it first differs and not at the beginning of the run.
 */
import { NotSimulatedError, EventKind, ModuleError, takeSteps } from '../engine/index.ts';
import type { FaultAction, PendingEvent, Violation, World } from '../engine/index.ts';
import { findMove, isExactly, moveOf, type Move } from './move.ts';
import { performNoted } from './note.ts';
import type { MakeWorld, Variant } from './variant.ts';
import { isSameKind } from './violation.ts';
import { Verdicts } from './verdicts.ts';

export interface SessionOptions {
  readonly makeWorld: MakeWorld;
  /** What has to be seen again. */
  readonly violation: Violation;
  /** Continues a run whose steps have all happened, for what is only seen then (liveness). */
  readonly settle: (world: World) => Violation | null;
  readonly mustSettle?: boolean | undefined;
  readonly allows?: ((fault: FaultAction) => boolean) | undefined;
  /** Events that all candidates together may perform. */
  readonly budget: number;
  /** The most events that were pending at a time in the run that was given. */
  readonly mostPending: number;
  readonly interrupted: () => boolean;
  /** Called after each candidate that was accepted. */
  readonly accepted: (session: Session) => void;
}

/** A run that is better than the best, and has the same first `shared` moves. */
export interface Better {
  readonly moves: readonly Move[];
  readonly shared: number;
}

/** Tries a candidate by its number, and changes nothing of the session but its counters. */
type Probe = (index: number) => Better | null;

interface Snapshot {
  /** How many moves have been performed. */
  readonly at: number;
  readonly world: World;
}

/** How many snapshots lie along a run, and how far they lie apart at least. */
const SNAPSHOTS = 48;
const STRIDE = 3;

/** Events between two sweeps of what is pending. */
const SWEEP = 128;

/**
 * Each move looks through all that is pending. A candidate that leaves so many more events waiting
 * than the run that was given has lost its way, and following it would take quadratic time.
 */
const BACKLOG = 4000;

/** Threads look at most so many candidates ahead. */
const WINDOW = 64;

/**
 * Null when a user's module can make nothing of a candidate: it was written for a world of
 * its own size and order, and the shrinker has made another.
 */
function ifUsable<Result>(candidate: () => Result): Result | null {
  try {
    return candidate();
  } catch (error) {
    if (error instanceof ModuleError || error instanceof NotSimulatedError) return null;
    throw error;
  }
}

export class Session {
  /** The best so far; empty before `begin`. */
  moves: readonly Move[] = [];
  variant: Variant;
  violation: Violation;
  /** Candidates tried. */
  replays = 0;
  /** Events performed, those that snapshots saved not counted. */
  events = 0;
  private readonly options: SessionOptions;
  private readonly verdicts: Verdicts;
  private root: World | null = null;
  private snapshots: Snapshot[] = [];

  constructor(options: SessionOptions, variant: Variant, verdicts: Int32Array = new Int32Array()) {
    this.options = options;
    this.verdicts = new Verdicts(verdicts);
    this.variant = variant;
    this.violation = options.violation;
  }

  /** True when no further candidate is tried: the budget is used up, or somebody interrupted. */
  get isOver(): boolean {
    return this.events >= this.options.budget || this.options.interrupted();
  }

  /**
   * Performs these moves from the beginning of a variant of the world. They become the best when
   * they lead to the violation and are no more than before (or the first); else nothing changes.
   */
  begin(moves: readonly Move[], variant: Variant): boolean {
    return ifUsable(() => this.beginWith(moves, variant)) ?? false;
  }

  private beginWith(moves: readonly Move[], variant: Variant): boolean {
    const root = this.isOver ? null : this.options.makeWorld(variant);
    if (root === null) return false;
    const world = root.fork();
    const performed = this.perform(world, moves, true);
    const isLonger = this.root !== null && performed.length > this.moves.length;
    if (isLonger || this.check(world) === null) return false;
    this.variant = variant;
    this.root = root;
    this.adopt(performed, 0);
    return true;
  }

  /** Tries candidates in their order until one becomes the best; returns its number, or -1. */
  tryEach(count: number, probe: Probe): number {
    for (let from = 0; from < count; from += WINDOW) {
      const to = Math.min(count, from + WINDOW);
      const slot = this.verdicts.reserve(to - from);
      for (let index = from; index < to; index++) {
        if (this.isOver) return -1;
        const better = slot === null ? probe(index) : this.share(probe, index, to, slot - from);
        if (better === null) continue;
        this.adopt(better.moves, better.shared);
        return index;
      }
    }
    return -1;
  }

  /** `probe(index)`, with the help of other threads. A candidate's slot is `offset` further on. */
  private share(probe: Probe, index: number, to: number, offset: number): Better | null {
    const { verdicts, replays, events } = this;
    for (;;) {
      const cost = verdicts.failure(offset + index);
      this.replays = replays + (cost?.replays ?? 0);
      this.events = events + (cost?.events ?? 0);
      if (cost !== null) return null;
      const slot = verdicts.take(offset + index, offset + to);
      const isDue = slot === offset + index;
      try {
        const better = probe(slot - offset);
        const spent = { replays: this.replays - replays, events: this.events - events };
        verdicts.publish(slot, better === null ? spent : null);
        if (isDue) return better;
      } catch (error) {
        // The error of a later candidate counts only if the shrink comes to it.
        if (isDue) throw error;
        verdicts.publish(slot, null);
      }
    }
  }

  /**
   * Tries a run whose first `shared` moves are those of the best. It becomes the best when it leads
   * to the violation with fewer events; with `asLong` as many will do.
   */
  tryMoves(moves: readonly Move[], shared: number, asLong = false): boolean {
    return this.tryEach(1, () => this.probe(moves, shared, asLong)) === 0;
  }

  /** Like `tryMoves`, but the best stays as it is. */
  probe(moves: readonly Move[], shared: number, asLong = false): Better | null {
    return ifUsable(() => {
      const { world, at } = this.resume(shared);
      const performed = this.perform(world, moves.slice(at));
      const length = at + performed.length - (asLong ? 1 : 0);
      if (length >= this.moves.length || this.check(world) === null) return null;
      return { moves: [...this.moves.slice(0, at), ...performed], shared };
    });
  }

  /** Probes the run without these positions (ascending). */
  probeWithout(positions: readonly number[]): Better | null {
    const gone = new Set(positions);
    const rest = this.moves.filter((_, i) => !gone.has(i));
    return gone.size === 0 ? null : this.probe(rest, positions[0] as number);
  }

  /** A copy of the world after the first `at` moves of the best; at most `position` of them. */
  resume(position: number): { readonly world: World; readonly at: number } {
    let best: Snapshot = { at: 0, world: this.root as World }; // After `begin`.
    for (const snapshot of this.snapshots) if (snapshot.at <= position) best = snapshot;
    return { world: best.world.fork(), at: best.at };
  }

  /** The violation of a run that has come to its end, if it is of the kind that is looked for. */
  check(world: World): Violation | null {
    if (world.violation !== null && this.options.mustSettle === true) return null;
    const { counters } = world;
    const before = counters.events;
    const violation = world.violation ?? this.options.settle(world);
    this.events += counters.events - before;
    return violation !== null && isSameKind(violation, this.options.violation) ? violation : null;
  }

  /** Performs what it can; returns what that was. `byLabel`: see `findMove`. */
  perform(world: World, moves: readonly Move[], byLabel = false): readonly Move[] {
    const before = world.counters.events;
    const performed: Move[] = [];
    let next = 0;
    takeSteps(world.protocol, () => {
      const move = moves[next++];
      if (move === undefined || world.violation !== null) return false;
      const isFault = move.kind === EventKind.fault;
      if (isFault && this.options.allows?.(move.payload as FaultAction) === false) return true;
      const event: PendingEvent | null = findMove(world, move, byLabel);
      if (event === null) return true;
      performed.push(isExactly(world, event, move) ? move : moveOf(world, event));
      if (world.perform(event) !== null) return false;
      if (performed.length % SWEEP === 0) world.schedule.sweep();
      return world.schedule.size <= this.options.mostPending + BACKLOG;
    });
    this.replays++;
    this.events += world.counters.events - before;
    return performed;
  }

  /** Goes along the new best once more, to note what passes want to know and to take snapshots. */
  private adopt(moves: readonly Move[], shared: number): void {
    this.snapshots = this.snapshots.filter(({ at }) => at <= shared);
    const { world, at } = this.resume(shared);
    const stride = Math.max(STRIDE, Math.ceil(moves.length / SNAPSHOTS));
    const noted = moves.slice(0, at);
    for (let i = at; i < moves.length; i++) {
      if (i >= at + stride && i % stride === 0) this.snapshots.push({ at: i, world: world.fork() });
      noted.push(performNoted(world, moves[i] as Move));
      if (noted.length % SWEEP === 0) world.schedule.sweep();
    }
    this.events += moves.length - at;
    this.moves = noted;
    this.violation = this.check(world) ?? this.violation;
    this.options.accepted(this);
  }
}
