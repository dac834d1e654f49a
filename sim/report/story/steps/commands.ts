/** The commands with which a check asks a stalled cluster for progress. */
import { EventKind } from '../../../engine/index.ts';
import { isProbe, ms, type Fault } from '../../../faults/index.ts';
import { brief, type Group, type Step } from './step.ts';

export function isCommand({ steps }: Group): boolean {
  return steps.some(sendsCommand);
}

/** A command that finds no leader has no line of its own, and joins the line before it. */
export function isDeliveredCommand(group: Group): boolean {
  return group.main.kind === EventKind.request && isCommand(group);
}

function sendsCommand(step: Step | undefined): boolean {
  const fault = step?.fault as Fault | undefined;
  return fault?.kind === 'request' && isProbe(fault);
}

/** Notes on each command that has reached a class what `submit` did with it. `steps`: by event. */
export function withSubmissions(steps: readonly Step[]): Step[] {
  const submissions = steps.flatMap(({ ofClass }) => ofClass?.submissions ?? []);
  const endUs = steps.at(-1)?.at ?? 0;
  return steps.map((step) => {
    const { kind, cause, ofClass, notes, at } = step;
    if (kind !== EventKind.request || !ofClass || !sendsCommand(steps[cause])) return step;
    const ended = submissions.find(({ sequence }) => sequence === step.sequence);
    const note = ended
      ? `submit ${ended.ending} ${brief(ended.text)}`
      : `submit has not answered after ${ms(endUs - at)}`;
    return { ...step, notes: [...notes, note] };
  });
}
