/** What a report says about a broken rule that is not itself harm. */
import type { Violation } from '../engine/index.ts';
import { maskSecrets } from '../support/io/index.ts';
import { count, withRemark, type StoryData } from './story/index.ts';
import { printable } from './story-text.ts';

/** A violation that a run went past. */
export interface WrongStep extends Pick<Violation, 'invariant' | 'event' | 'at' | 'message'> {
  readonly isEarlyWarning: boolean;
}

/** `runs`: how many further runs looked for harm, or `same` if only this run went on. */
export function earlyWarningText(
  invariant: string,
  runs: number | 'same',
  settings: string,
): string {
  return (
    `This is an early warning: it checks a step of the protocol, not what clients see. ` +
    `${noHarmText(runs)}\nIf the step is intended, or to look past it, add to ${settings}: ` +
    `skip: ['${invariant}']`
  );
}

function noHarmText(runs: number | 'same'): string {
  if (runs === 'same') return 'The rest of this run showed no harm, but a search may find some.';
  if (runs === 0) return 'The run ends here, and no harm was looked for.';
  return `No harm was found in ${count(runs, 'further run')}, but there may be some.`;
}

/** For reports that have one line for each fact. */
export function firstWrongStepLine({
  invariant,
  event,
  message,
}: Pick<WrongStep, 'invariant' | 'event' | 'message'>): string {
  return `first wrong step, at event ${event} (${invariant}): ${printable(message)}`;
}

/** The story with this step marked at its event. */
export function markWrongStep<Story extends StoryData>(
  story: Story,
  step: WrongStep | null | undefined,
): Story {
  if (!step || story.moments.some(({ mark }) => mark === 'wrong-step')) return story;
  const { event, at, invariant, message } = step;
  const text = `first wrong step (${invariant}): ${maskSecrets(message)}`;
  return { ...story, moments: withRemark(story.moments, { event, at, mark: 'wrong-step', text }) };
}
