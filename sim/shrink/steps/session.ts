/**
 * The state of one shrink: the shortest violating list of moves so far, with snapshots along it. A
 * candidate starts from the snapshot before its first difference.
 */
import {
  aside,
  EventKind,
  rebuildWorkOf,
  SCRIPTED_COMMANDS,
  shrinkWorkOf,
  takeSteps,
  type FaultAction,
  type Violation,
  type Work,
  type World,
} from '../../engine/index.ts';
import { giveInputs } from '../../trace/index.ts';
import { Budget, LEAST_TRIES, type Limits } from '../loop/index.ts';
import { byCause, type Find } from './causes.ts';
import { findMove, handshakeFor, isExactly, moveOf, type Move } from './move.ts';
import { performNoted, type ShownBy } from './note.ts';
import { ShortWaits, type Accepted, type ShortWait } from './short-waits.ts';
import type { MakeWorld, Variant } from './variant.ts';
import { isSameKind } from './violation.ts';

export interface SessionOptions extends Limits {
  readonly makeWorld: MakeWorld;
  /** The violation to reproduce. */
  readonly violation: Violation;
  /** Continues a run after its last step, for violations that appear only then (liveness). */
  readonly settle: (world: World) => Violation | null;
  readonly mustSettle?: boolean | undefined;
  readonly shortWaits?: readonly ShortWait[] | undefined;
  readonly allows?: ((fault: FaultAction) => boolean) | undefined;
  readonly shownBy?: ShownBy | undefined;
  /** The most events that were pending at once in the original run. */
  readonly mostPending: number;
  /** Called after each candidate that was accepted. */
  readonly accepted: (session: Session) => void;
}

/** An improved run that shares its first `shared` moves with the current best. */
export interface Better {
  readonly moves: readonly Move[];
  readonly shared: number;
}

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

export class Session extends Budget {
  /** The best so far; empty before `begin`. */
  moves: readonly Move[] = [];
  variant: Variant;
  violation: Violation;
  private readonly options: SessionOptions;
  private root: World | null = null;
  private snapshots: Snapshot[] = [];
  private readonly shortWaits: ShortWaits;
  /** The highest cost of a whole wait so far. */
  private costOfWait = 0;

  constructor(options: SessionOptions, variant: Variant) {
    // A shrink has no result until its run has been reproduced once.
    super({ ...options, interrupted: () => options.interrupted() && this.root !== null });
    this.options = options;
    this.variant = variant;
    this.violation = options.violation;
    this.shortWaits = new ShortWaits(options.shortWaits ?? []);
  }

  get length(): number {
    return this.moves.length;
  }

  get mustSettle(): boolean {
    return this.options.mustSettle === true;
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
    this.limit = this.work + Math.max(this.options.budget, LEAST_TRIES * this.costOfWait);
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
    this.adopt({ moves: performed, shared: 0 });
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

  /** Tries the candidates of the items in order. Returns whether one has become the best. */
  *tryEach<Item>(items: Iterable<Item>, probe: (item: Item) => Better | null): Work<boolean> {
    const found = yield* this.first(items, (item) => this.trying(() => probe(item)));
    if (found !== null) this.adopt(found.result);
    return found !== null;
  }

  /** A probe as `Budget` takes it. */
  *trying(probe: () => Better | null): Work<Better | null> {
    const better = probe();
    yield;
    return better !== null && this.keepsFailure() ? better : null;
  }

  /**
   * Tries a run that shares its first `shared` moves with the best. It is accepted if it reaches
   * the violation in fewer events, or with `asLong` in no more events.
   */
  tryMoves(moves: readonly Move[], shared: number, asLong = false): Work<boolean> {
    return this.tryEach([moves], () => this.probe(moves, shared, asLong));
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

  adopt({ moves, shared }: Better): void {
    const isGain = moves.length < this.moves.length;
    const world = this.replayBest(moves, shared);
    if (this.shortWaits.current === undefined) this.violation = this.check(world) ?? this.violation;
    else
      this.shortWaits.add({ moves: this.moves, variant: this.variant, root: this.root as World });
    if (isGain) this.patience.renew();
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
