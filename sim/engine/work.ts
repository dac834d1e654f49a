/**
 * The measure of work, which bounds searches, shrinks and storms. Its unit is one event of a
 * protocol, about 5 µs. It follows from the run alone, so it is the same on every machine.
 */
import type { World } from './world-interface.ts';

/** What programs have added to the cost of their events. */
export const programWorkOf = ({ counters }: World): number => counters.programWork ?? 0;

export const workOf = (world: World): number => world.counters.events + programWorkOf(world);
