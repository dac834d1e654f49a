/** What a report says about a broken rule that is not itself harm. */
import type { Violation } from '../engine/index.ts';
import { count } from './story/index.ts';
import { printable } from './story-text.ts';

/** `runs`: how many further runs looked for harm. */
export function earlyWarningText(invariant: string, runs = 0): string {
  const harm =
    runs === 0
      ? 'The run ends here, and no harm was looked for.'
      : `No harm was found in ${count(runs, 'further run')}, but there may be some.`;
  return [
    `  ${invariant} is an early warning: it checks a step of the protocol, not what clients see.`,
    `  ${harm}`,
    `  If the step is intended, or to look past it, add to the scenario: skip: [${invariant}]`,
    '',
  ].join('\n');
}

export function firstWrongStepText({ invariant, event, message }: Violation): string {
  return [
    `  First wrong step, at event ${event} (the early warning ${invariant})`,
    `    ${printable(message)}`,
    '    The search went on with early warnings under `skip`, and found the harm above.',
    '',
  ].join('\n');
}
