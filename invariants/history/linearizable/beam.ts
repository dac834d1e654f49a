/** A beam search for highly concurrent histories. It can find an order, but never refutes one. */
import { item } from '../arrays.ts';
import type { Foreseen, Model } from '../model.ts';

interface Step extends Foreseen {
  /** For reads: estimates how many updates separate a state from the result. */
  readonly distance: ((state: unknown) => number) | null;
  readonly isPure: boolean;
  readonly hash: number;
}

/** The beginning of an order that the model and real time accept. */
interface Prefix {
  readonly state: unknown;
  /** The operations that may come next: not yet taken, and called before any of them returns. */
  readonly open: readonly Step[];
  /** How many operations are taken or open. */
  readonly called: number;
  /** How unlikely it is, among prefixes with as many updates. */
  readonly cost: number;
  /** A hash of the operations taken. A collision can miss an order, but never invent one. */
  readonly hash: number;
}

interface Move {
  readonly from: Prefix;
  readonly step: Step;
  readonly state: unknown;
  readonly cost: number;
  readonly rank: number;
}

interface Moment {
  readonly now: number;
  /** How long an operation lasts on average, in events. */
  readonly span: number;
  readonly width: number;
}

/** Weights, in units of distance. They affect only speed, never the verdict. */
const rewardOfRead = 3;
const rewardOfRefusal = 0.5;
const costOfCrashed = 1.2;
const costOfLongCrashed = 3;
/** How many of the nearest reads guide the next update. */
const guideCount = 4;
const narrowest = 2;
/** An operation that crashed long ago rarely takes effect now, so narrower beams skip it. */
const thorough = 16;
const widest = 4096;

/**
 * Extends the likeliest prefixes, those that explain the most reads and come nearest to another, by
 * one update at a time. At a dead end it backtracks and widens the beam. Yields the number of
 * prefixes tried since its last progress, and returns whether it found an order.
 */
export function* beamSearch(
  operations: readonly Foreseen[],
  model: Model,
): Generator<number, boolean> {
  const steps = stepsOf(operations, model);
  const completed = steps.filter((step) => step.return < Infinity);
  const span = completed.reduce((sum, step) => sum + step.return - step.call, 0) / completed.length;
  const start = { state: model.initial, open: [], called: 0, cost: 0, hash: 0 };
  const beams = [[settle(start, steps, model)]];
  let [width, furthest, tried] = [narrowest, 0, 0];
  let stuckAt = 0;
  for (;;) {
    const moves: Move[] = [];
    for (const prefix of item(beams, beams.length - 1)) {
      if (prefix.open.every((step) => step.return === Infinity)) return true;
      if (prefix.called > furthest) [furthest, tried] = [prefix.called, 0];
      const now = item(steps, prefix.called - 1).call;
      moves.push(...movesOf(prefix, model, { now, span, width }));
      tried += 1;
      yield tried;
    }
    if (furthest > stuckAt + span / 2) width = narrowest;
    // It never backtracks this far.
    if (beams.length > 20 * span) beams.splice(0, beams.length >> 1);
    if (moves.length > 0) beams.push(best(moves, width).map((next) => settle(next, steps, model)));
    else if (width === widest) return false;
    else {
      width *= 2;
      stuckAt = furthest;
      const doublings = 31 - Math.clz32(width);
      const back = furthest - span * (0.5 + 0.15 * doublings);
      while (beams.length > 1 && item(item(beams, beams.length - 1), 0).called > back) beams.pop();
    }
  }
}

function stepsOf(operations: readonly Foreseen[], model: Model): Step[] {
  return operations.flatMap((operation, index) => {
    const { input, output } = operation;
    const isPure = model.isPure?.(input, output) ?? false;
    if (isPure && operation.return === Infinity) return [];
    const distance = output === undefined ? null : (model.distanceTo?.(input, output) ?? null);
    const mixed = Math.imul(index + 1, 0x9e3779b1);
    const hash = Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b);
    return [
      { input, output, call: operation.call, return: operation.return, isPure, distance, hash },
    ];
  });
}

/** Takes every read that matches the state, and opens the operations that may follow. */
function settle(prefix: Prefix, steps: readonly Step[], model: Model): Prefix {
  const { state } = prefix;
  let { called, cost, hash } = prefix;
  const open: Step[] = [];
  let firstReturn = Infinity;
  const meet = (step: Step): void => {
    const mayFit = step.distance === null ? step.isPure : step.distance(state) === 0;
    if (mayFit && model.step(state, step.input, step.output) === state) {
      cost -= step.distance === null ? rewardOfRefusal : rewardOfRead;
      hash ^= step.hash;
      return;
    }
    open.push(step);
    firstReturn = Math.min(firstReturn, step.return);
  };
  for (const step of prefix.open) meet(step);
  for (; (steps[called]?.call ?? Infinity) < firstReturn; called += 1) meet(item(steps, called));
  return { state, open, called, cost, hash };
}

/** Prefers the operations that must return soonest. */
function movesOf(from: Prefix, model: Model, { now, span, width }: Moment): Move[] {
  const guides = from.open
    .flatMap(({ distance }) => (distance === null ? [] : { distance, far: distance(from.state) }))
    .sort((a, b) => a.far - b.far)
    .slice(0, guideCount);
  const moves: Move[] = [];
  for (const step of from.open) {
    const isCrashed = step.return === Infinity;
    const isOld = isCrashed && now - step.call > 3 * span;
    if (isOld && width < thorough) continue;
    if (step.isPure || (step.distance?.(from.state) ?? 0) > 0) continue;
    const state = model.step(from.state, step.input, step.output) ?? null;
    if (state === null || (isCrashed && state === from.state)) continue;
    const doubt = isOld ? costOfLongCrashed : costOfCrashed;
    const cost = from.cost + (isCrashed ? doubt : Math.sqrt((step.return - now) / span));
    let far = guides.length === 0 ? 0 : Infinity;
    let mean = 0;
    for (const { distance } of guides) {
      const its = distance(state);
      far = Math.min(far, its);
      mean += its / guides.length;
    }
    moves.push({ from, step, state, cost, rank: cost + far + mean });
  }
  return moves;
}

/** The likeliest moves, one for each set of operations. */
function best(moves: Move[], width: number): Prefix[] {
  const kept = new Map<number, Prefix>();
  for (const { from, step, state, cost } of moves.sort((a, b) => a.rank - b.rank)) {
    // A read may change the state (by fixing balances), so its position is part of the hash.
    const hash = (step.distance === null ? from.hash : Math.imul(from.hash, 31)) ^ step.hash;
    if (kept.has(hash)) continue;
    const open = from.open.filter((other) => other !== step);
    kept.set(hash, { state, open, called: from.called, cost, hash });
    if (kept.size === width) break;
  }
  return [...kept.values()];
}
