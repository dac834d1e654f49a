/** Finds out whether a run that is not shrunk needs what Linux rarely shows. */
import type { Violation } from '../engine/index.ts';
import { rareNeeds, type RareNeed } from '../report/index.ts';
import type { Subject } from '../load/run/index.ts';
import { nodeKindOf } from '../scenario/index.ts';
import type { Trace } from '../trace/index.ts';
import { nextTurn } from '../support/io/index.ts';
import { onLinux, withMachine } from './machine.ts';
import { Replayer } from './replay.ts';

/** Repeats the run under `machine: linux`. Empty if it fails there too. */
export async function confirmedNeeds(
  subject: Subject,
  violation: Violation | null,
  trace: Trace,
  isInterrupted: () => boolean,
): Promise<RareNeed[]> {
  const { seed } = trace.header;
  const needs = rareNeeds(trace);
  const plan = nodeKindOf(subject).machine?.(subject.scenario, seed);
  if (violation === null || needs.length === 0 || plan === undefined) return needs;
  const replayer = new Replayer(Infinity, isInterrupted);
  const timeline = { faults: [], durationUs: subject.scenario.duration };
  const run = { subject: withMachine(subject, onLinux(plan)), seed, violation, timeline };
  const work = replayer.fails({ ...run, steps: [], atEnd: false });
  let next = work.next();
  // Node delivers signals only between ticks of the event loop.
  for (; next.done !== true; next = work.next()) await nextTurn();
  if (next.value !== null) return [];
  return replayer.wasCutShort ? needs : needs.map((need) => ({ ...need, isNeeded: true }));
}
