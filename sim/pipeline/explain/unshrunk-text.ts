/** What a test prints about a failure while it is still working. It goes to standard error. */
import type { Violation } from '../../engine/index.ts';
import { formatStory } from '../../report/index.ts';
import type { StoryData } from '../../report/story/index.ts';
import { maskSecrets, plainStyle, type Style } from '../../support/io/index.ts';

/** It has no headline: the report has the only one, with the values of the shrunk run. */
export function unshrunkText(
  { invariant }: Violation,
  storyData: StoryData | null,
  style: Style,
): string {
  if (storyData === null) return `A run violates ${invariant}\n`;
  // Colours are chosen for standard output.
  const story = formatStory(storyData, { ...style, paint: plainStyle().paint });
  return maskSecrets(`The run as it was found, not shrunk:\n${story}\n`);
}
