/** The story in the text of a failing value, which is all that a test without the plugin prints. */
import { artifactsOf } from '../../pipeline/index.ts';
import { formatLines, storyLines } from '../../report/index.ts';
import { maskSecrets, testStyle } from '../../support/io/index.ts';
import { blamedIn, type Run } from './holds.ts';

/** `hasViolation`: `text` names the violation already. */
export function withStoryOf(value: Run, text: string, { hasViolation = false } = {}): string {
  const run = blamedIn(value);
  const kept = run.violation && run.keep();
  const isShrunk = 'minimized' in run && run.minimized !== null;
  const story = kept && artifactsOf(kept, run.subject, { isShrunk }).storyData;
  if (story === null) return text;
  const lines = storyLines(story).filter(({ isRecap }) => !(hasViolation && isRecap));
  return `${text}\n\n${maskSecrets(formatLines(lines, testStyle()))}`;
}
