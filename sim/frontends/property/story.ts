/** The story in the text of a failing value, which is all that a test without the plugin prints. */
import { artifactsOf } from '../../pipeline/index.ts';
import { formatStory } from '../../report/index.ts';
import { maskSecrets, plainStyle } from '../../support/io/index.ts';
import { blamedIn, type Run } from './holds.ts';

export function withStoryOf(value: Run, text: string): string {
  const run = blamedIn(value);
  const kept = run.violation && run.keep();
  const story = kept && artifactsOf(kept, run.subject).storyData;
  return story === null ? text : `${text}\n\n${maskSecrets(formatStory(story, plainStyle([])))}`;
}
