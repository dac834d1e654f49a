/** Tries a failure on fewer nodes, if its scenario allows that. */
import { stepsAside, type World } from '../../engine/index.ts';
import { needsTime, playNoting, type Failure } from '../../play/index.ts';
import type { TimedFault } from '../../faults/index.ts';
import { draftOf, openAsWritten } from '../../load/run/index.ts';
import { smallerClusters } from '../../scenario/index.ts';
import { catalogue } from '../../load/registry/index.ts';
import { drive } from '../../support/io/index.ts';
import { until } from './cut.ts';
import { isSameFailure, SLACK_US } from './replayer.ts';

/** Each try loads the nodes again. */
const MOST_TRIES = 3;

/** The failure on the smallest cluster that has it, or the same object. */
export async function shrinkNodes(failure: Failure, isOver: () => boolean): Promise<Failure> {
  const { subject, timeline, violation, steps } = failure;
  if (!timeline || subject.scenario.faults.length > 0) return failure;
  for (const { edits, gone } of smallerClusters(subject.scenario).slice(0, MOST_TRIES)) {
    if (isOver()) break;
    const opened = await openAsWritten(draftOf(subject).with(edits).text, subject.file, catalogue);
    if (!opened.ok) continue;
    const faults = timeline.faults.flatMap((one) => without(one, gone));
    const smaller = { ...failure, subject: opened.open, timeline: { ...timeline, faults } };
    const run = await failing(smaller, isOver, steps.length);
    if (run === null || run.steps.length > steps.length) continue;
    if (!isSameFailure(run.violation, violation, violation.message)) continue;
    // A node that counts on a certain number of peers fails a small cluster without any fault.
    const endUs = needsTime(failure)
      ? Infinity
      : Math.max(violation.at, run.violation.at) + SLACK_US;
    const calm = { timeline: until({ ...timeline, faults: [] }, endUs) };
    // The whole cluster gets all its time, because it may reach the same bug later.
    const whole = { ...failure, timeline: { ...timeline, faults: [] } };
    const isNew =
      (await failing({ ...smaller, ...calm }, isOver)) !== null &&
      (await failing(whole, isOver)) === null;
    if (!isNew && !isOver()) return run;
  }
  return failure;
}

/** Null if nothing is violated, or not within `afterEvents` events. */
async function failing(
  failure: Failure,
  isOver: () => boolean,
  afterEvents = Infinity,
): Promise<Failure | null> {
  const stopsAt = ({ counters }: World): boolean => counters.events > afterEvents;
  const played = await drive(stepsAside(playNoting(failure, { interrupted: isOver, stopsAt })));
  return played?.failure ?? null;
}

/** The fault for the remaining nodes. There is none if it, or one of its sides, hits no node. */
function without(timed: TimedFault, gone: readonly string[]): TimedFault[] {
  let isEmpty = false;
  const text = JSON.stringify(timed, (_key, value: unknown) => {
    if (!Array.isArray(value)) return value;
    const left = value.filter((node) => !gone.includes(node as string));
    isEmpty ||= left.length === 0 && value.length > 0;
    return left;
  });
  return isEmpty ? [] : [JSON.parse(text) as TimedFault];
}
