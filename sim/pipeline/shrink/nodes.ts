/** Tries a failure on fewer nodes, if its scenario allows that. */
import { ModuleError, NotSimulatedError } from '../../engine/index.ts';
import type { TimedFault } from '../../faults/index.ts';
import { draftOf, openAsWritten } from '../../load/run/index.ts';
import { smallerClusters } from '../../scenario/index.ts';
import { catalogue } from '../../load/registry/index.ts';
import { runScenario } from '../../trace/index.ts';
import type { Failure } from '../failure.ts';
import { Notes, prepareWith } from '../notes.ts';
import { isSameFailure } from './replay.ts';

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
    const run = play(smaller);
    if (run === null || run.steps.length > steps.length) continue;
    if (!isSameFailure(run.violation, violation, violation.message)) continue;
    // A node that counts on a certain number of peers fails a small cluster without any fault.
    const calm = { timeline: { ...timeline, faults: [] } };
    const isNew = play({ ...smaller, ...calm }) !== null && play({ ...failure, ...calm }) === null;
    if (!isNew) return run;
  }
  return failure;
}

/** Null if nothing is violated. */
function play(failure: Failure): Failure | null {
  const notes = new Notes();
  const watch = Object.assign(notes, { begin: notes.follow.bind(notes) });
  try {
    const prepared = prepareWith(failure.subject, failure.seed, failure.timeline);
    const { violation } = runScenario(prepared, { observers: [watch] });
    return violation && { ...failure, violation, steps: notes.steps, atEnd: notes.isOver };
  } catch (error) {
    if (error instanceof ModuleError || error instanceof NotSimulatedError) return null;
    throw error;
  }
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
