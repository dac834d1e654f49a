/**
 * The measure of work, which bounds searches, shrinks and storms. Its unit is one event of a
 * protocol, about 5 µs. It follows from the run alone, so it is the same on every machine.
 */
import type { WithClassDetails } from './nodes/class-details.ts';
import type { World } from './world-interface.ts';

/** What programs have added to the cost of their events. */
export const programWorkOf = ({ counters }: World): number => counters.programWork ?? 0;

export const workOf = (world: World): number => world.counters.events + programWorkOf(world);

/** What a class adds to the cost of an event, and what the start of one of its nodes costs. */
const CLASS = { event: 8, start: 100 };
/** A start evaluates the class's packages, and this much of their source costs one unit. */
const CHARACTERS_PER_UNIT = 250;

/** The work that a class adds to a run with these events and starts. It is 0 for other nodes. */
export function classWorkOf(protocol: object, events: number, starts: number): number {
  const { packages } = protocol as WithClassDetails;
  if (packages === undefined) return 0;
  let characters = 0;
  for (const size of packages.evaluated.values()) characters += size;
  const start = CLASS.start + Math.floor(characters / CHARACTERS_PER_UNIT);
  return CLASS.event * events + start * starts;
}

/**
 * What programs or a class have added to the cost of a run. Neither can be copied, so a fork does
 * that work again.
 */
export function rebuildWorkOf(world: World): number {
  const starts = world.nodes.reduce((sum, { incarnation }) => sum + incarnation + 1, 0);
  return programWorkOf(world) + classWorkOf(world.protocol, world.counters.events, starts);
}

/** The cost of a run to a shrink. A search limits the runs of a class by their events alone. */
export const shrinkWorkOf = (world: World): number => world.counters.events + rebuildWorkOf(world);
