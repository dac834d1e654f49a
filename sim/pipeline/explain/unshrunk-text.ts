/** What a test prints about a failure while it is still working. It goes to standard error. */
import type { Violation } from '../../engine/index.ts';
import { causeText, headline } from '../../report/index.ts';
import type { StoryData } from '../../report/story/index.ts';
import { maskSecrets, plainStyle, type Style } from '../../support/io/index.ts';

/** Colours are chosen for standard output. */
const colourless = (style: Style): Style => ({ ...style, paint: plainStyle().paint });

/** Without a story, it is only the violation's sentence. */
export function unshrunkText(
  violation: Violation,
  storyData: StoryData | null,
  style: Style,
): string {
  const cause = { violation, title: null, isExpected: false, rare: [], kept: null, storyData };
  const plain = colourless(style);
  if (storyData === null) return maskSecrets(headline(cause, plain));
  return maskSecrets(`The run as it was found, not shrunk:\n${causeText(cause, plain)}`);
}
