/** Shrinks a violating run by the names of its events to one in which every event is needed. */
import { EventKind } from '../engine/index.ts';
import type { FaultAction, PendingEvent, Violation, World } from '../engine/index.ts';
import { followSteps, type Step } from '../trace/index.ts';
import { moveOf, stepOfMove, type Move } from './move.ts';
import { lastPass, passes, type Pass } from './passes/index.ts';
import { atOnce, resolved } from './passes/world.ts';
import { Session } from './session.ts';
import type { MakeWorld, Variant } from './variant.ts';
import { whyNeeded, type Need } from './why.ts';

export interface ShrinkRequest {
  readonly makeWorld: MakeWorld;
  /** The variant of the world in which the violation was found. */
  readonly variant: Variant;
  /** The run that was found, event by event, timed or not. */
  readonly steps: readonly Step[];
  readonly violation: Violation;
  /**
   * For violations that are seen only when a run ends: continues a world whose steps have all
   * happened and asks the monitors. It owns the world.
   */
  readonly settle?: (world: World) => Violation | null;
  /** True: a violation during the steps does not count, only one that `settle` finds. */
  readonly mustSettle?: boolean;
  /** Whether a candidate may have this fault; left out: it may have any. */
  readonly allows?: (fault: FaultAction) => boolean;
  /** Events that all candidates together may perform. Default 50 million. */
  readonly budget?: number;
  readonly onProgress?: (progress: Progress) => void;
  /** Asked before each candidate; true ends the shrink with the best so far. */
  readonly interrupted?: () => boolean;
  /** Shared memory, at first zeros, through which threads with this same request split the work. */
  readonly verdicts?: Int32Array;
}

export interface Progress {
  /** What is tried at the moment, in words. */
  readonly pass: string;
  readonly before: number;
  readonly now: number;
  readonly replays: number;
}

export interface ShrunkStep extends Step {
  /** For people: `n2<-n1 AppendEntries term=3 prev=4 +2`. */
  readonly label: string;
  /** Why it is needed; null when the shrink ended before that was known. */
  readonly need: Need | null;
}

export interface Shrunk {
  readonly steps: readonly ShrunkStep[];
  readonly violation: Violation;
  /** The world in which the steps lead to it. */
  readonly variant: Variant;
  /** The world in which it was found. */
  readonly foundIn: Variant;
  /** True: without any single one of the steps the violation does not happen. */
  readonly isMinimal: boolean;
  /** Events before. */
  readonly before: number;
  /** What it took: candidates, and events performed in them. */
  readonly replays: number;
  readonly events: number;
  /** What each pass took away, in the order in which they ran; those that took nothing left out. */
  readonly passes: readonly { readonly name: string; readonly removed: number }[];
}

const BUDGET = 50_000_000;

/**
 * The shortest run that deleting leads to, with the same invariant violated by the same kind of
 * witness; never longer than the one given. Null when the steps do not lead to the violation in a
 * world of this variant. The same request gives the same result, unless it is interrupted.
 */
export function shrink(request: ShrinkRequest): Shrunk | null {
  const { makeWorld, variant, steps, violation, budget = BUDGET } = request;
  const { settle = () => null, interrupted = () => false, onProgress } = request;
  let pass = 'replay';
  const accepted = ({ moves, replays }: Session) => {
    onProgress?.({ pass, before: steps.length, now: moves.length, replays });
  };
  const given = follow(request);
  if (given === null) return null;
  const { mostPending } = given;
  const options = { makeWorld, violation, settle, budget, mostPending, interrupted, accepted };
  const { allows, mustSettle } = request;
  const session = new Session({ ...options, allows, mustSettle }, variant, request.verdicts);
  // Taken out of `given`: the moves of a long run are not held for the whole shrink.
  if (!begin(session, given.moves.splice(0))) return null;
  const removed = new Map<string, number>();
  let needs: readonly Need[] | null = null;
  /** Whether it took something away. */
  const perform = ({ name, run }: Pass): boolean => {
    pass = name;
    const length = session.moves.length;
    if (!session.isOver) run(session);
    const gone = length - session.moves.length;
    if (gone > 0) removed.set(name, (removed.get(name) ?? 0) + gone);
    return gone > 0;
  };
  do {
    // What has to be seen at the end of a run costs a whole run each time.
    const last = request.settle === undefined ? [lastPass] : [];
    const isShorter = passes.map(perform).includes(true) || last.some(perform);
    if (!isShorter) needs = whyNeeded(session);
  } while (needs === null && !session.isOver);
  return {
    steps: session.moves.map((move, i) => ({
      ...stepOfMove(move),
      label: move.label,
      need: needs?.[i] ?? null,
    })),
    violation: session.violation,
    variant: session.variant,
    foundIn: variant,
    isMinimal: needs !== null,
    before: steps.length,
    replays: session.replays,
    events: session.events,
    passes: [...removed].map(([name, count]) => ({ name, removed: count })),
  };
}

/** Whether the run, or a part of it, leads to the violation. */
function begin(session: Session, moves: readonly Move[]): boolean {
  // What is drawn depends on the time. A fault may be told what it drew; else it keeps its time.
  const forms = [atOnce, (move: Move) => resolved(atOnce(move)), (move: Move) => move];
  for (const part of excerptsOf(moves)) {
    if (forms.some((form) => session.begin(part.map(form), session.variant))) return true;
  }
  return false;
}

/**
 * Ever larger parts of a long run, at last all of it. Its start, its end and the faults between
 * them often suffice, and then no candidate needs to be as long as the run.
 */
function* excerptsOf(moves: readonly Move[]): Generator<readonly Move[]> {
  for (let kept = 500; 10 * kept < moves.length; kept *= 2) {
    const isKept = (i: number) => i < kept || i >= moves.length - kept;
    yield moves.filter(({ kind }, i) => isKept(i) || kind === EventKind.fault);
  }
  yield moves;
}

/** The run as it goes in the world that is given: what can happen of it, each event in full. */
function follow({ makeWorld, variant, steps }: ShrinkRequest) {
  let mostPending = 0;
  const moves: Move[] = [];
  const beforeEvent = (event: PendingEvent) => {
    if (world === null) return;
    const move = moveOf(world, event);
    moves.push(event.kind === EventKind.fault ? { ...move, at: event.at } : move);
    mostPending = Math.max(mostPending, world.schedule.size);
  };
  const onFault = (done: FaultAction) => {
    const last = moves.at(-1);
    if (last !== undefined) moves[moves.length - 1] = { ...last, done };
  };
  const world = makeWorld(variant, { beforeEvent, onFault, afterEvent() {} });
  if (world === null) return null;
  followSteps(world, steps);
  return { moves, mostPending };
}
