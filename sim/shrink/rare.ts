/** Finds out whether a run that is not shrunk needs what Linux rarely shows. */
import { drive } from '../support/io/index.ts';
import { unlimitedReplayer } from './timed/replayer.ts';
import type { Violation } from '../engine/index.ts';
import { rareNeeds, type RareNeed } from '../report/index.ts';
import type { Subject } from '../load/run/index.ts';
import { nodeKindOf } from '../scenario/index.ts';
import type { Trace } from '../trace/index.ts';
import { onLinux, withMachine } from './timed/machine.ts';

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
  const replayer = unlimitedReplayer(isInterrupted);
  const timeline = { faults: [], durationUs: subject.scenario.duration };
  const run = { subject: withMachine(subject, onLinux(plan)), seed, violation, timeline };
  if ((await drive(replayer.fails(run))) !== null) return [];
  return replayer.wasCutShort ? needs : needs.map((need) => ({ ...need, isNeeded: true }));
}
