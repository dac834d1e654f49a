/**
 * The bounds that a scenario states. The world enforces them, so they hold for every strategy,
 * shrink and replay.
 */

/** The most that may happen in one run. An absent bound sets no limit. */
export interface StatedBounds {
  /** How often a node stops, over all nodes. */
  readonly crashes?: number | undefined;
  /** How often a node that is down starts again. With 0, every crash is final. */
  readonly restarts?: number | undefined;
  /** The highest term, ballot or view of a correct node. */
  readonly epochs?: number | undefined;
  /** Operations of clients, and requests that a search or a scenario sends. */
  readonly requests?: number | undefined;
  /** Duplicated messages. */
  readonly repeats?: number | undefined;
  /** Lost messages between running nodes. Once none is left, a partition holds messages back. */
  readonly losses?: number | undefined;
}

export type CountedBound = Exclude<keyof StatedBounds, 'epochs'>;

/** What a run has used of its bounds. It is replaced and never changed, so forks share it. */
export interface BoundsUsage extends Readonly<Record<CountedBound, number>> {
  /** The bounds that have kept a fault from happening. */
  readonly refusedBy: readonly CountedBound[];
  /** No quorum is up, and no restart is left, so no progress is owed. */
  readonly isStranded: boolean;
  /** The invariant that was violated after the run had left its bounds. */
  readonly ignored: string | null;
}

export const nothingUsed: BoundsUsage = {
  crashes: 0,
  restarts: 0,
  requests: 0,
  repeats: 0,
  losses: 0,
  refusedBy: [],
  isStranded: false,
  ignored: null,
};

interface Bounded {
  readonly config: { readonly bounds?: StatedBounds };
  usage: BoundsUsage;
}

/** Infinity if the scenario does not state this bound. */
export function leftOf({ config, usage }: Bounded, bound: CountedBound): number {
  return (config.bounds?.[bound] ?? Infinity) - usage[bound];
}

/** Uses one of what the bound allows. Returns false if none is left. */
export function spend(world: Bounded, bound: CountedBound): boolean {
  const { usage } = world;
  const left = leftOf(world, bound);
  if (left === Infinity) return true;
  if (left > 0) world.usage = { ...usage, [bound]: usage[bound] + 1 };
  else noteRefusal(world, bound);
  return left > 0;
}

export function noteRefusal(world: Bounded, bound: CountedBound): void {
  const { usage } = world;
  if (usage.refusedBy.includes(bound)) return;
  world.usage = { ...usage, refusedBy: [...usage.refusedBy, bound] };
}
