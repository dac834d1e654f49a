/** Whether a check of progress would pass if the programs had more time. */
import { LONGEST_US, run, waitsForProgress, type World } from '../../engine/index.ts';
import { subjectOf, type Subject } from '../../load/run/index.ts';
import { runScenario } from '../../trace/index.ts';
import type { Recording } from '../../play/index.ts';

const MORE_US = 15 * 60_000_000;
/** Programs that poll get less: this multiple of the events that they have had, or `FEW_EVENTS`. */
const MORE_EVENTS = 2;
const FEW_EVENTS = 500;

/** Lets a run go on after its end. */
export function giveMoreTime(world: World): void {
  const untilUs = Math.min(world.now + MORE_US, LONGEST_US);
  run(world, { untilUs, maxEvents: Math.max(MORE_EVENTS * world.counters.events, FEW_EVENTS) });
}

/** For any check but `finally`, which is asynchronous. */
export function passesWithMoreTime({ text, trace }: Recording, subject: Subject): boolean {
  const invariant = trace.footer?.violation?.invariant ?? '';
  const prepared = subjectOf(text, subject.file, subject.catalogue).prepare(trace.header.seed);
  if (!waitsForProgress({ config: prepared.world }, invariant)) return false;
  const { world, violation } = runScenario(prepared);
  if (violation?.invariant !== invariant) return false;
  world.violation = null;
  world.observer = null;
  world.watchers = world.watchers.filter(({ id }) => id === invariant);
  giveMoreTime(world);
  return world.finish(true) === null && !world.unjudged.includes(invariant);
}
