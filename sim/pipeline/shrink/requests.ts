/** Removes the requests that a failure does not need. */
import { ModuleError, NotSimulatedError } from '../../engine/index.ts';
import { subjectOf } from '../../run/index.ts';
import { editScenario, nodeKindOf, prepare } from '../../scenario/index.ts';
import { isSameKind } from '../../shrink/index.ts';
import { runInSlices } from '../../trace/index.ts';
import { needsTime, type Failure } from '../failure.ts';
import { prepareWith } from '../notes.ts';
import type { TimelineShrink } from './timeline.ts';

export interface FewerRequests {
  readonly failure: Failure;
  readonly replays: number;
  /** No single request can be removed. */
  readonly isMinimal: boolean;
}

/** Delta debugging (Zeller and Hildebrandt 2002). Null if the nodes have no planned requests. */
export function* shrinkRequests(
  failure: Failure,
  { budget, isOver }: TimelineShrink,
): Generator<void, FewerRequests | null, unknown> {
  const { subject, seed, timeline, violation } = failure;
  const { scenario, catalogue } = subject;
  const { requests } = nodeKindOf(subject);
  if (requests === undefined || timeline === undefined) return null;
  let kept = requests.of(scenario, seed);
  const only = (some: typeof kept) => requests.only(scenario, some);
  let [replays, events] = [0, 0];
  const isSpent = () => events >= budget || isOver();

  function* fails(some: typeof kept): Generator<void, boolean, unknown> {
    replays++;
    const changed = only(some).scenario;
    const candidate = { ...subject, prepare: () => prepare(changed, { seed, catalogue }) };
    try {
      const slices = runInSlices(
        prepareWith(candidate, seed, timeline),
        { interrupted: isSpent },
        512,
      );
      for (;;) {
        const { done, value } = slices.next();
        yield;
        if (done !== true) continue;
        events += value.events;
        return value.violation !== null && isSameKind(value.violation, violation);
      }
    } catch (error) {
      if (error instanceof ModuleError || error instanceof NotSimulatedError) return false;
      throw error;
    }
  }

  const begun = needsTime(failure) ? kept : kept.filter(({ at }) => at <= violation.at);
  // Later requests still decide which keys the final reads ask for.
  if (begun.length < kept.length && (yield* fails(begun))) kept = begun;
  for (let size = kept.length; kept.length > 0 && !isSpent();) {
    const before = kept.length;
    for (let end = kept.length; end > 0 && !isSpent(); end -= size) {
      const fewer = kept.toSpliced(Math.max(0, end - size), Math.min(size, end));
      if (yield* fails(fewer)) kept = fewer;
    }
    if (size === 1 && kept.length === before) break;
    size = Math.ceil(Math.min(size, kept.length) / 2);
  }
  const text = editScenario(subject.text, [only(kept).edit]);
  const shorter = subjectOf(text, subject.file, catalogue);
  return { failure: { ...failure, subject: shorter }, replays, isMinimal: !isSpent() };
}
