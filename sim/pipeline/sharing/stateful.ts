/**
 * Finds the packages through which the processes of a run have affected each other. The check at
 * the opening of a scenario sees only a beginning without faults, so this one repeats a whole run.
 */
import { mixString, stepsAside } from '../../engine/index.ts';
import { changed, findStateful, withFields, type Subject } from '../../load/run/index.ts';
import { nodeKindOf, setting } from '../../scenario/index.ts';
import type { RunTimeline } from '../../search/index.ts';
import { runInSlices, type RunObserver } from '../../trace/index.ts';
import { drive } from '../interruptible.ts';
import { prepareWith } from '../save/event-labels.ts';

export interface RepeatedRun {
  readonly subject: Subject;
  readonly seed: string;
  readonly timeline?: RunTimeline | undefined;
  /** Only this many events are compared. */
  readonly events: number;
}

const SLICE_EVENTS = 32;

/** The packages that the processes of this subject share, dependents first. */
export function sharedIn(subject: Subject): string[] {
  const { separate_packages: separate = [] } = subject.scenario;
  const all = [...(nodeKindOf(subject).sharedPackages?.values() ?? [])].flat();
  return [...new Set(all.toReversed())].toReversed().filter((name) => !separate.includes(name));
}

export function withSeparate(subject: Subject, names: readonly string[]): Subject {
  const all = [...(subject.scenario.separate_packages ?? []), ...names];
  return withFields(subject, changed(subject, setting({ separate_packages: all })));
}

/** Empty if sharing does not change the run. Null if the time ended before that was known. */
export async function statefulIn(
  run: RepeatedRun,
  isOver: () => boolean,
): Promise<string[] | null> {
  const shared = sharedIn(run.subject);
  const courseWith = (separate: readonly string[], events = run.events): Promise<number[]> =>
    courseOf({ ...run, subject: withSeparate(run.subject, separate), events }, isOver);
  const asSearched = await courseOf(run, isOver);
  const truth = await courseWith(shared);
  if (isOver()) return null;
  const first = deviationOf(asSearched, truth);
  if (first === null) return [];

  const stateful = await findStateful(shared, first, async (names, events) =>
    isOver() ? null : deviationOf(await courseWith(names, events), truth.slice(0, events)),
  );
  return isOver() ? shared : stateful;
}

/** How many events show that the two differ; null if they agree. */
function deviationOf(
  course: readonly number[],
  truth: readonly number[],
): { events: number } | null {
  for (let i = 0; i < Math.max(course.length, truth.length); i++) {
    if (course[i] !== truth[i]) return { events: i + 1 };
  }
  return null;
}

/** For each event, a hash of what its node has received, printed, observed and written. */
async function courseOf(run: RepeatedRun, isOver: () => boolean): Promise<number[]> {
  const { subject, seed, timeline, events } = run;
  const { fingerprint, shownBy, writtenBy } = nodeKindOf(subject);
  const course: number[] = [];
  const observer: RunObserver = {
    afterEvent({ nodes }, { event }) {
      const state = nodes[event.actor]?.state ?? null;
      const seen = state && [fingerprint?.(state), shownBy?.(state), writtenBy?.(state)];
      course.push(mixString(0, JSON.stringify(seen)));
    },
  };
  const whole = prepareWith(subject, seed, timeline);
  // The user's rules and `finally` are called only for the runs that count.
  const prepared = { ...whole, world: { ...whole.world, invariants: [] } };
  const interrupted = (): boolean => course.length >= events || isOver();
  await drive(
    stepsAside(runInSlices(prepared, { observers: [observer], interrupted }, SLICE_EVENTS)),
  );
  return course.slice(0, events);
}
