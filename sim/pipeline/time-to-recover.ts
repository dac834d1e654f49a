/** A single run gives a check of progress its recovery time too, before it reports a failure. */
import { setAside, type World } from '../engine/index.ts';
import { tryChanged, type Subject } from '../load/run/index.ts';
import { conclude, waitsIn, type Repeater } from '../search/index.ts';
import { runInSlices } from '../trace/index.ts';
import { drive } from './interruptible.ts';
import { prepareWith } from './save/event-labels.ts';
import { sameEndOfFaults, withTimeline } from './save/record.ts';
import { withTimelineApart } from './shrink/from-trace.ts';
import { dueAtDuration } from './target.ts';

const SLICE_EVENTS = 512;

/**
 * For a single run that has ended as `world`: the scenario of a longer run in which its failed
 * check passes. Null if the failure stands, so a stored failure keeps its run.
 */
export async function withTimeToRecover(
  written: Subject,
  seed: string,
  world: World,
  interrupted: () => boolean,
): Promise<Subject | null> {
  const { violation, config, counters } = world;
  if (violation === null || !waitsIn(world).has(violation.invariant)) return null;
  const { duration: durationUs, random_faults: random } = written.scenario;
  const steady = (random && tryChanged(written, sameEndOfFaults(written))) ?? written;
  const apart = withTimelineApart(steady, seed);
  const { subject, timeline = { faults: [], durationUs } } = apart;
  const repeater: Repeater = {
    usual: { durationUs, dueAtDuration: dueAtDuration(written, config.invariants) },
    *fixed(other, watch) {
      const observers = [{ afterEvent() {}, begin: (begun: World) => watch?.(begun) }];
      const prepared = prepareWith(subject, seed, other);
      const slices = runInSlices(prepared, { observers, interrupted }, SLICE_EVENTS);
      let slice = slices.next();
      for (; slice.done !== true; slice = slices.next()) yield;
      return { ...slice.value, worldSeed: seed, timeline: other, again: () => this.fixed(other) };
    },
    resume: (run, longerUs) => repeater.fixed({ ...run.timeline, durationUs: longerUs }),
  };
  const again = (): ReturnType<Repeater['fixed']> => repeater.fixed(timeline);
  const first = { world, violation, events: counters.events, worldSeed: seed, timeline, again };
  const last = await drive(conclude(repeater, first)).catch(setAside);
  if (last === null || interrupted() || last.timeline.isCalm === true) return null;
  const stands = last.violation?.invariant === violation.invariant;
  return stands ? null : withTimeline(subject, seed, last.timeline);
}
