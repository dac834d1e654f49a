/**
 * Fits runs to what a decision costs. The horizon follows from the number of nodes alone, which is
 * too little where a decision takes many events. All runs together get no more events than without.
 */
import { timed, type World } from '../engine/index.ts';
import { isLeaderless } from '../faults/index.ts';
import { playCalmly } from './calm.ts';
import { Rng } from './rng.ts';
import type { SearchContext } from './search-strategy.ts';

/** Events without faults. */
interface Cost {
  /** From the start to the first decision. */
  readonly first: number;
  readonly isStartCostly: boolean;
  /** The mean of the next few decisions. */
  readonly further: number;
}

const MEASURED_DECISIONS = 4;
/** A first decision that takes more horizons is not waited for, and nor are the further ones. */
const MEASURED_HORIZONS = 4;

/** One run in `oneIn` has room for these decisions, if that takes `least` to `most` horizons. */
const LONG_RUNS = { oneIn: 16, decisions: 8, least: 1.5, most: 4 };
/** A short search may have more long runs than their share, so the others pay this much more. */
const MARGIN = 1.25;
/** A run that is long already grows to at most this many horizons. */
const LONGEST = 8;

/** This percentage of runs begin with up to `decisions`, which get at most `mostShare` of a run. */
const CALM_PREFIXES = { percent: 65, decisions: 3, mostShare: 0.8 };

/**
 * A first decision that takes this share of the horizon is worth a calm prefix. Strategies reach it
 * sooner where the nodes show who leads.
 */
const COSTLY_START = { withLeader: 1 / 3, leaderless: 1 / 6 };

/** A cost depends only on its context, so no run depends on an earlier one. */
const costs = new WeakMap<SearchContext, Cost | null>();

/** The events of a run that would have `usual`. The other runs pay for the long ones. */
export function scaledLength(context: SearchContext, number: number, usual: number): number {
  const stretch = stretchOf(context);
  const { oneIn } = LONG_RUNS;
  if (stretch === 1) return usual;
  const isLong = new Rng(context.seedOf(number) + 11).below(oneIn) === 0;
  const shortened = 1 - (MARGIN * (stretch - 1)) / (oneIn - 1);
  const events = Math.floor(usual * (isLong ? stretch : shortened));
  return Math.min(events, LONGEST * context.scope.horizon);
}

/** How many times longer a long run is. */
export function stretchOf(context: SearchContext): number {
  const { decisions, least, most } = LONG_RUNS;
  const horizons = (decisions * (costOf(context)?.further ?? 0)) / context.scope.horizon;
  return horizons < least ? 1 : Math.min(horizons, most);
}

/** Begins some runs of `length` events with a few decisions. Returns the events that are left. */
export function afterCalmPrefix(
  context: SearchContext,
  number: number,
  world: World,
  length: number,
): number {
  const { percent, decisions, mostShare } = CALM_PREFIXES;
  const cost = costOf(context);
  const mostEvents = Math.floor(mostShare * length);
  const rng = new Rng(context.seedOf(number) + 12);
  const isWorthIt = cost?.isStartCostly === true && cost.first <= mostEvents;
  if (!isWorthIt || rng.below(100) >= percent) return length;
  const before = world.eventIndex;
  playCalmly(world, 1 + rng.below(decisions), mostEvents);
  return length - (world.eventIndex - before);
}

function costOf(context: SearchContext): Cost | null {
  if (!costs.has(context)) costs.set(context, measure(context));
  return costs.get(context) ?? null;
}

/** Null if the nodes decide nothing, or if the runs continue a schedule. */
function measure(context: SearchContext): Cost | null {
  const { adaptsLength, horizon } = context.scope;
  if (adaptsLength !== true) return null;
  const world = context.copy(0, timed);
  const mostEvents = MEASURED_HORIZONS * horizon;
  // A message that waits in an inbox is no choice of an untimed strategy.
  if (world.eventIndex >= 0 || world.inboxes !== undefined) return null;
  const share = COSTLY_START[isLeaderless(world) ? 'leaderless' : 'withLeader'];
  if (!playCalmly(world, 1, mostEvents)) return null;
  const first = world.eventIndex + 1;
  const goesOn = playCalmly(world, MEASURED_DECISIONS, mostEvents);
  const events = world.eventIndex + 1 - first;
  // Nodes that have stopped deciding, as after a single decree, need no longer runs.
  const isSlow = events >= mostEvents;
  const further = goesOn || isSlow ? events / MEASURED_DECISIONS : 0;
  return { first, further, isStartCostly: first >= share * horizon };
}
