/** Shrinks a violating run to one in which every event is needed. */
import { drain, EventKind, programWorkOf, type Work } from '../../engine/index.ts';
import type { FaultAction, PendingEvent, Violation, World } from '../../engine/index.ts';
import { followSteps, type Step } from '../../trace/index.ts';
import { moveOf, stepOfMove, type Move } from './move.ts';
import type { ShownBy } from './note.ts';
import { brief, frugal, thorough, type Plan } from './passes/index.ts';
import { atOnce, resolved } from './passes/world.ts';
import { Session } from './session.ts';
import { Rota, type Verdicts } from '../loop/index.ts';
import type { MakeWorld, Variant } from './variant.ts';
import { whyNeeded, type Need } from './why.ts';

/** The failing run that `shrink` gets, and how to make its world again. */
export interface ShrinkRequest {
  readonly makeWorld: MakeWorld;
  /** The variant of the world in which the violation was found. */
  readonly variant: Variant;
  /** The run that was found, event by event, timed or not. */
  readonly steps: readonly Step[];
  readonly violation: Violation;
  /**
   * For violations that appear only at the end of a run: continues a world after its last step and
   * checks the monitors. It may modify the world.
   */
  readonly settle?: (world: World) => Violation | null;
  /** True: a violation during the steps does not count, only one that `settle` finds. */
  readonly mustSettle?: boolean;
  /**
   * Shorter forms of `settle`, the shortest first. Each returns whether the world seems to fail.
   * Candidates get one of these, and only the result gets `settle`.
   */
  readonly shortWaits?: readonly ((world: World) => boolean)[];
  /** Whether a candidate may have this fault. Default: any fault. */
  readonly allows?: (fault: FaultAction) => boolean;
  /** With this, the events that change nothing are first removed together. */
  readonly shownBy?: ShownBy | undefined;
  /** The work of all candidates together, in events of a protocol. Default 50 million. */
  readonly budget?: number;
  /** The work after which a pass without a gain gives way to the others. Default: none does. */
  readonly inVain?: number;
  /** Leaves out the passes that try pairs and slices of the run. Default: false. */
  readonly isBrief?: boolean;
  /** Leaves out the pass that looks for other events, which forks many worlds. Default: false. */
  readonly skipsDetours?: boolean;
  readonly onProgress?: (progress: Progress) => void;
  /** Polled before each candidate. True ends the shrink with the best run so far. */
  readonly interrupted?: () => boolean;
}

interface Progress {
  /** The name of the current pass. */
  readonly pass: string;
  readonly before: number;
  readonly now: number;
  readonly replays: number;
}

export interface ShrunkStep extends Step {
  /** For display: `n2<-n1 AppendEntries term=3 prev=4 +2`. */
  readonly label: string;
  /** Why it is needed; null when the shrink ended before that was known. */
  readonly need: Need | null;
}

/** The result of `shrink`: the steps that are left, and their violation. */
export interface Shrunk {
  readonly steps: readonly ShrunkStep[];
  readonly violation: Violation;
  /** The world in which the steps lead to it. */
  readonly variant: Variant;
  /** The world in which it was found. */
  readonly foundIn: Variant;
  /** True: without any single one of the steps the violation does not happen. */
  readonly isMinimal: boolean;
  /** Runs were costly, so passes ended early. Only the removal of each fault was surely tried. */
  readonly isRough?: boolean;
  /** It is rough because its test is short. A shrink of its trace makes more tries. */
  readonly canGoFurther?: boolean;
  /** The run comes from a regression file, and was not shrunk again. */
  readonly isKept?: boolean;
  /** The number of events before shrinking. */
  readonly before: number;
  /** The cost: candidates tried, and their work in events of a protocol. */
  readonly replays: number;
  readonly events: number;
  /** The events that each pass removed, in order. Passes that removed none are omitted. */
  readonly passes: readonly { readonly name: string; readonly removed: number }[];
}

export const BUDGET_BY_EVENTS = 50_000_000;

/**
 * Shrinks a run while the same invariant is violated with the same key. The result is
 * never longer than the input. Null if the steps do not reach the violation in this variant of the
 * world. It is deterministic unless interrupted.
 */
export function shrink(request: ShrinkRequest): Shrunk | null {
  return drain(shrinkSteps(request));
}

/** `shrink` in slices. Threads with the same request split the work through `verdicts`. */
export function* shrinkSteps(request: ShrinkRequest, verdicts?: Verdicts): Work<Shrunk | null> {
  const { makeWorld, variant, steps, violation, budget = BUDGET_BY_EVENTS } = request;
  const { settle = () => null, interrupted = () => false, onProgress } = request;
  const accepted = ({ moves, replays }: Session) => {
    onProgress?.({ pass: rota.current, before: steps.length, now: moves.length, replays });
  };
  const given = follow(request);
  if (given === null) return null;
  const { mostPending } = given;
  const options = { makeWorld, violation, settle, budget, mostPending, interrupted, accepted };
  const { allows, mustSettle, shownBy, shortWaits } = request;
  const session = new Session(
    { ...options, allows, mustSettle, shownBy, shortWaits, verdicts },
    variant,
  );
  const rota: Rota<Session> = new Rota(session, request.inVain);
  // `splice` releases the original moves, which would otherwise stay in memory throughout.
  if (!(yield* begin(session, given.moves.splice(0))))
    return yield* withLongerWait(request, verdicts);
  let needs: readonly Need[] | null = null;
  const { passes, last: costly } = planOf(request);
  // Detours need many candidates. With `settle` or with programs, each costs a whole run.
  const isCheap = request.settle === undefined && !given.hasPrograms;
  // So do phases, but they can afford the check of a history at the end.
  const hasPhases = request.mustSettle !== true && !given.hasPrograms;
  const last = costly
    .filter(({ name }) => name !== 'detours' || (isCheap && request.skipsDetours !== true))
    .filter(({ name }) => name !== 'phases' || hasPhases);
  let isOver: boolean;
  do {
    const isShorter =
      (yield* rota.perform(passes)) || (yield* rota.perform(last, 'the first gain'));
    if (!isShorter) needs = yield* whyNeeded(session);
    isOver = session.isOver;
    const outcome = needs !== null || isOver ? session.confirm() : 'confirmed';
    if (outcome === 'refuted') return yield* withLongerWait(request, verdicts);
    if (outcome === 'undone') {
      needs = null;
      rota.forgetWhoGaveWay();
      isOver = session.isOver;
    }
  } while (needs === null && !isOver);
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
    events: session.work,
    passes: [...rota.removed].map(([name, count]) => ({ name, removed: count })),
  };
}

/** Begins again, after a short wait has misjudged the run as it was found. Null without one. */
function* withLongerWait(request: ShrinkRequest, verdicts?: Verdicts): Work<Shrunk | null> {
  const [tried, ...shortWaits] = request.shortWaits ?? [];
  return tried === undefined ? null : yield* shrinkSteps({ ...request, shortWaits }, verdicts);
}

function planOf({ isBrief, inVain }: ShrinkRequest): Plan {
  if (isBrief === true) return brief;
  return inVain === undefined ? thorough : frugal;
}

/** Whether the run, or a part of it, leads to the violation. */
function* begin(session: Session, moves: readonly Move[]): Work<boolean> {
  // Draws depend on time, so a fault may need its resolved form or its original time.
  const forms = [atOnce, (move: Move) => resolved(atOnce(move)), (move: Move) => move];
  for (const part of excerptsOf(moves)) {
    for (const form of forms) {
      if (session.begin(part.map(form), session.variant)) return true;
      yield;
    }
  }
  return false;
}

/**
 * Yields growing excerpts of a long run, and finally all of it. Its start, its end and the faults
 * in between often suffice, and then no candidate is as long as the run.
 */
function* excerptsOf(moves: readonly Move[]): Generator<readonly Move[]> {
  for (let kept = 500; 10 * kept < moves.length; kept *= 2) {
    const isKept = (i: number) => i < kept || i >= moves.length - kept;
    yield moves.filter(({ kind }, i) => isKept(i) || kind === EventKind.fault);
  }
  yield moves;
}

/** Replays the steps in the original world, and returns those that happen as moves. */
function follow({ makeWorld, variant, steps }: ShrinkRequest) {
  let mostPending = 0;
  const moves: Move[] = [];
  const beforeEvent = (event: PendingEvent) => {
    if (world === null) return;
    const at = event.kind === EventKind.fault ? event.at : 0;
    const notBefore = world.isEventLate === true ? world.now : 0;
    moves.push({ ...moveOf(world, event), at, notBefore });
    mostPending = Math.max(mostPending, world.schedule.size);
  };
  const onFault = (done: FaultAction) => {
    const last = moves.at(-1);
    if (last !== undefined) moves[moves.length - 1] = { ...last, done };
  };
  const world = makeWorld(variant, { beforeEvent, onFault, afterEvent() {} });
  if (world === null) return null;
  followSteps(world, steps);
  return { moves, mostPending, hasPrograms: programWorkOf(world) > 0 };
}
