/**
 * The state of one shrink: the shortest violating list of moves so far, with snapshots along it. A
 * candidate starts from the snapshot before its first difference.
 */
import { aside, EventKind, takeSteps } from '../../engine/index.ts';
import { rebuildWorkOf, SCRIPTED_COMMANDS, shrinkWorkOf } from '../../engine/index.ts';
import type { FaultAction, Violation, World } from '../../engine/index.ts';
import { giveInputs } from '../../trace/index.ts';
import { byCause, type Find } from './causes.ts';
import { findMove, handshakeFor, isExactly, moveOf, type Move } from './move.ts';
import { performNoted, type ShownBy } from './note.ts';
import { ShortWaits, type Accepted, type ShortWait } from './short-waits.ts';
import type { MakeWorld, Variant } from './variant.ts';
import { isSameKind } from './violation.ts';
import { Verdicts } from './verdicts.ts';

export interface SessionOptions {
  readonly makeWorld: MakeWorld;
  /** The violation to reproduce. */
  readonly violation: Violation;
  /** Continues a run after its last step, for violations that appear only then (liveness). */
  readonly settle: (world: World) => Violation | null;
  readonly mustSettle?: boolean | undefined;
  readonly shortWaits?: readonly ShortWait[] | undefined;
  readonly allows?: ((fault: FaultAction) => boolean) | undefined;
  readonly shownBy?: ShownBy | undefined;
  /** The work that all candidates together may do. */
  readonly budget: number;
  /** The most events that were pending at once in the original run. */
  readonly mostPending: number;
  readonly interrupted: () => boolean;
  /** Called after each candidate that was accepted. */
  readonly accepted: (session: Session) => void;
}

/** An improved run that shares its first `shared` moves with the current best. */
export interface Better {
  readonly moves: readonly Move[];
  readonly shared: number;
}

/** Tries a candidate by index. It changes only the session's counters. */
type Probe = (index: number) => Better | null;

interface Snapshot {
  /** How many moves have been performed. */
  readonly at: number;
  readonly world: World;
}

/** The most snapshots along a run, and the least distance between two. */
const SNAPSHOTS = 48;
const STRIDE = 3;

/** The number of events between two sweeps of the event queue. */
const SWEEP = 128;

/**
 * Each move scans all pending events. A candidate with this many more pending events than the
 * original has diverged, and following it would take quadratic time.
 */
const BACKLOG = 4000;

/** The most segments that are delivered to make way for one move. */
const HANDSHAKE = 3;

/** A pass gets at least this many candidates after each gain, however costly they are. */
const LEAST_TRIES = 12;

/** How many candidates ahead threads may work. */
const WINDOW = 64;

export class Session {
  /** The best so far; empty before `begin`. */
  moves: readonly Move[] = [];
  variant: Variant;
  violation: Violation;
  /** Candidates tried. */
  replays = 0;
  /** The work done, excluding what snapshots saved. */
  work = 0;
  private readonly options: SessionOptions;
  private readonly verdicts: Verdicts;
  private root: World | null = null;
  private snapshots: Snapshot[] = [];
  /** What the current pass may do without a gain, and the totals at its latest gain. */
  private patience = { inVain: Infinity, work: 0, replays: 0 };
  private readonly shortWaits: ShortWaits;
  /** The work at which the shrink ends. */
  private budget: number;
  /** The highest cost of a whole wait so far. */
  private costOfWait = 0;

  constructor(options: SessionOptions, variant: Variant, verdicts: Int32Array = new Int32Array()) {
    this.options = options;
    this.verdicts = new Verdicts(verdicts);
    this.variant = variant;
    this.violation = options.violation;
    this.budget = options.budget;
    this.shortWaits = new ShortWaits(options.shortWaits ?? []);
  }

  /** True if the budget is spent, the shrink was interrupted, or the current pass must give way. */
  get isOver(): boolean {
    return this.work >= this.budget || this.isInVain || this.options.interrupted();
  }

  private get isInVain(): boolean {
    const { inVain, work, replays } = this.patience;
    return this.work - work > inVain && this.replays - replays >= LEAST_TRIES;
  }

  get mustSettle(): boolean {
    return this.options.mustSettle === true;
  }

  /** Runs a pass until it has done `inVain` work without a gain. Returns false if that ended it. */
  withPatience(inVain: number, pass: () => void): boolean {
    this.patience = { inVain, work: this.work, replays: this.replays };
    pass();
    const hasEnded = !this.isInVain;
    this.patience.inVain = Infinity;
    return hasEnded;
  }

  /**
   * Gives the best run the whole wait, if only a short one has accepted it. If it then passes, an
   * earlier run becomes the best again, and the budget begins anew, because the short wait has
   * wasted it. `refuted`: no such run fails either.
   */
  confirm(): 'confirmed' | 'undone' | 'refuted' {
    if (!this.shortWaits.hasUnconfirmed) return 'confirmed';
    const confirmed = this.shortWaits.confirm((run) => this.afterWholeWait(run));
    if (confirmed === null) return 'refuted';
    const { run, violation } = confirmed;
    this.violation = violation;
    if (run.moves === this.moves) return 'confirmed';
    this.budget = this.work + Math.max(this.options.budget, LEAST_TRIES * this.costOfWait);
    this.variant = run.variant;
    this.root = run.root;
    this.replayBest(run.moves, 0);
    return 'undone';
  }

  /** The budget is for candidates, so this work does not count. */
  private afterWholeWait({ root, moves }: Accepted): Violation | null {
    const { work } = this;
    const violation = aside(() => {
      const world = root.fork();
      this.perform(world, moves);
      return this.checkWith(world, this.options.settle);
    });
    this.costOfWait = Math.max(this.costOfWait, this.work - work);
    this.work = work;
    return violation;
  }

  /**
   * Performs the moves from the start of a variant of the world. They become the best if they reach
   * the violation and are no longer than the current best.
   */
  begin(moves: readonly Move[], variant: Variant): boolean {
    return aside(() => this.beginWith(moves, variant)) ?? false;
  }

  private beginWith(moves: readonly Move[], variant: Variant): boolean {
    const root = this.isOver ? null : this.options.makeWorld(variant);
    if (root === null) return false;
    const world = this.fork(root);
    const performed = this.perform(world, moves, (_, move) => findMove(world, move, true));
    const isLonger = this.root !== null && performed.length > this.moves.length;
    if (isLonger || this.check(world) === null) return false;
    this.variant = variant;
    this.root = root;
    this.adopt(performed, 0);
    return true;
  }

  get runsClass(): boolean {
    return this.root?.protocol.isClass === true;
  }

  /**
   * Whether scripted requests may stand for the clients in the history. All have one client's name,
   * so a node that remembers requests would take some for repeats.
   */
  get mayScriptHistory(): boolean {
    const { protocol, clientsConfig } = this.root ?? {};
    const isKnown = (clientsConfig?.workload.kind ?? '') in SCRIPTED_COMMANDS;
    const trustsOneAnswer = protocol?.takesRequestsOnce === true && protocol.signsRequests !== true;
    return isKnown && trustsOneAnswer && this.options.violation.invariant.startsWith('history/');
  }

  get runsClassWithViews(): boolean {
    return this.runsClass && this.root?.protocol.epochName === 'view';
  }

  /** The start of a variant of the world, or null if there is no such variant. */
  startOf(variant: Variant): World | null {
    return aside(() => this.options.makeWorld(variant));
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

  /** `probe(index)`, shared with other threads. A candidate's slot is its index plus `offset`. */
  private share(probe: Probe, index: number, to: number, offset: number): Better | null {
    const { verdicts, replays, work } = this;
    for (;;) {
      const cost = verdicts.failure(offset + index);
      this.replays = replays + (cost?.replays ?? 0);
      this.work = work + (cost?.work ?? 0);
      if (cost !== null) return null;
      const slot = verdicts.take(offset + index, offset + to);
      const isDue = slot === offset + index;
      try {
        const better = probe(slot - offset);
        const spent = { replays: this.replays - replays, work: this.work - work };
        verdicts.publish(slot, better === null ? spent : null);
        if (isDue) return better;
      } catch (error) {
        // A later candidate's error counts only if the shrink reaches that candidate.
        if (isDue) throw error;
        verdicts.publish(slot, null);
      }
    }
  }

  /**
   * Tries a run that shares its first `shared` moves with the best. It is accepted if it reaches
   * the violation in fewer events, or with `asLong` in no more events.
   */
  tryMoves(moves: readonly Move[], shared: number, asLong = false): boolean {
    return this.tryEach(1, () => this.probe(moves, shared, asLong)) === 0;
  }

  /** Like `tryMoves`, without accepting the run. */
  probe(moves: readonly Move[], shared: number, asLong = false, by?: 'cause'): Better | null {
    return aside(() => {
      const { world, at } = this.resume(shared);
      const performed = this.perform(world, moves.slice(at), by && byCause(this.moves, at, world));
      const length = at + performed.length - (asLong ? 1 : 0);
      if (length >= this.moves.length || this.check(world) === null) return null;
      return { moves: [...this.moves.slice(0, at), ...performed], shared };
    });
  }

  /** Probes the run without these positions (ascending). */
  probeWithout(positions: readonly number[], by?: 'cause'): Better | null {
    const gone = new Set(positions);
    const rest = this.moves.filter((_, i) => !gone.has(i));
    return gone.size === 0 ? null : this.probe(rest, positions[0] as number, false, by);
  }

  /** A fork of the latest snapshot at or before `position`, and its position `at`. */
  resume(position: number): { readonly world: World; readonly at: number } {
    let best: Snapshot = { at: 0, world: this.root as World }; // After `begin`.
    for (const snapshot of this.snapshots) if (snapshot.at <= position) best = snapshot;
    return { world: this.fork(best.world), at: best.at };
  }

  /** Programs and classes cannot be copied, so their forks repeat the work that they have done. */
  fork(world: World): World {
    this.work += rebuildWorkOf(world);
    return world.fork();
  }

  /** The violation of a finished run, if it is of the wanted kind. */
  check(world: World): Violation | null {
    const wait = this.shortWaits.current;
    if (wait === undefined) return this.checkWith(world, this.options.settle);
    return this.checkWith(world, (ended) => (wait(ended) ? this.violation : null));
  }

  private checkWith(world: World, settle: SessionOptions['settle']): Violation | null {
    if (world.violation !== null && this.mustSettle) return null;
    const before = shrinkWorkOf(world);
    const violation = world.violation ?? settle(world);
    this.work += shrinkWorkOf(world) - before;
    return violation !== null && isSameKind(violation, this.options.violation) ? violation : null;
  }

  /** Performs the moves that are possible, and returns them. */
  perform(world: World, moves: readonly Move[], find: Find = findMove): readonly Move[] {
    const before = shrinkWorkOf(world);
    const performed: Move[] = [];
    let next = 0;
    let detours = 0;
    takeSteps(world.protocol, () => {
      const move = moves[next++];
      if (move === undefined || world.violation !== null) return false;
      const isFault = move.kind === EventKind.fault;
      if (isFault && this.options.allows?.(move.payload as FaultAction) === false) return true;
      const found = find(world, move);
      const event = found ?? (detours++ < HANDSHAKE ? handshakeFor(world, move) : null);
      if (found === null && event !== null) next--;
      else detours = 0;
      if (event === null) return true;
      // A move that is kept must find the same one of several equal events again.
      const isSame = found && isExactly(world, event, move) && (isFault || find === findMove);
      const done = isSame ? move : moveOf(world, event);
      performed.push(done);
      giveInputs(world, done);
      if (world.perform(event) !== null) return false;
      if (performed.length % SWEEP === 0) world.schedule.sweep();
      return world.schedule.size <= this.options.mostPending + BACKLOG;
    });
    this.replays++;
    this.work += shrinkWorkOf(world) - before;
    return performed;
  }

  private adopt(moves: readonly Move[], shared: number): void {
    const isGain = moves.length < this.moves.length;
    const world = this.replayBest(moves, shared);
    if (this.shortWaits.current === undefined) this.violation = this.check(world) ?? this.violation;
    else
      this.shortWaits.add({ moves: this.moves, variant: this.variant, root: this.root as World });
    if (isGain) Object.assign(this.patience, { work: this.work, replays: this.replays });
    this.options.accepted(this);
  }

  /** Replays the new best run to annotate its moves and take snapshots. Returns its last world. */
  private replayBest(moves: readonly Move[], shared: number): World {
    this.snapshots = this.snapshots.filter(({ at }) => at <= shared);
    const { world, at } = this.resume(shared);
    const before = rebuildWorkOf(world);
    const stride = Math.max(STRIDE, Math.ceil(moves.length / SNAPSHOTS));
    const noted = moves.slice(0, at);
    takeSteps(world.protocol, () => {
      const i = noted.length;
      if (i === moves.length) return false;
      if (i >= at + stride && i % stride === 0) this.snapshots.push({ at: i, world: world.fork() });
      noted.push(performNoted(world, moves[i] as Move, this.options.shownBy));
      if (noted.length % SWEEP === 0) world.schedule.sweep();
      return true;
    });
    this.work += moves.length - at + rebuildWorkOf(world) - before;
    this.moves = noted;
    return world;
  }
}
