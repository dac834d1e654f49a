/**
 * Finds the packages through which the processes of a run have affected each other. The check at
 * the opening of a scenario sees only a beginning without faults, so this one repeats a whole run.
 */
import { mixString, stepsAside } from '../../engine/index.ts';
import { changed, findStateful, withFields, type Subject } from '../../load/run/index.ts';
import { nodeKindOf, setting } from '../../scenario/index.ts';
import type { RunTimeline } from '../../search/index.ts';
import { runInSlices, type RunObserver } from '../../trace/index.ts';
import { prepareWith } from '../../play/index.ts';
import { perform, type Steps } from './steps.ts';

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
  const courseWith = (separate: readonly string[], events = run.events): Promise<number[]> => {
    const subject = withSeparate(run.subject, separate);
    return perform(courseOf({ ...run, subject, events }, isOver), subject);
  };
  const { truth, first } = await perform(compared(run, isOver), run.subject);
  if (isOver()) return null;
  if (first === null) return [];

  const stateful = await findStateful(shared, first, async (names, events) =>
    isOver() ? null : deviationOf(await courseWith(names, events), truth.slice(0, events)),
  );
  return isOver() ? shared : stateful;
}

interface Comparison {
  /** The course of the run without sharing. */
  readonly truth: readonly number[];
  /** Null if sharing does not change it. */
  readonly first: { readonly events: number } | null;
}

export function* compared(run: RepeatedRun, isOver: () => boolean): Steps<Comparison> {
  const asSearched = yield* courseOf(run, isOver);
  const subject = withSeparate(run.subject, sharedIn(run.subject));
  const truth = yield* courseOf({ ...run, subject }, isOver);
  return { truth, first: deviationOf(asSearched, truth) };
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
function* courseOf(run: RepeatedRun, isOver: () => boolean): Steps<number[]> {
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
  const slices = runInSlices(prepared, { observers: [observer], interrupted }, SLICE_EVENTS);
  for (const _ of stepsAside(slices)) yield;
  return course.slice(0, events);
}
