/** The story of a saved trace, for commands that run none of the user's code. */
import { readFileSync } from 'node:fs';
import { z } from 'zod';
import type { StoryLine } from './story/index.ts';
import { embedded } from './viewer/index.ts';
import { pagePathOf } from './html-report.ts';
import { replayStory } from './replay-story.ts';
import { storyLines } from './story-text.ts';

const SOURCE = /<script id="schism-source" type="application\/json">(\{[^<]*)<\/script>/;

const text = z.string();
const schema = z.object({
  traces: z.tuple([z.object({ data: z.string() })]),
  story: z.array(
    z.object({
      at: z.number(),
      text,
      details: z.array(text),
      place: text.optional(),
      isWarning: z.boolean().optional(),
    }),
  ),
});

/**
 * Only the test can evaluate its `finally`, so the story comes from the HTML report beside the
 * trace. Without one, a built-in protocol runs again, and any other trace has no story.
 */
export function savedStory(trace: string, bytes: Uint8Array): StoryLine[] | null {
  const lines = storyInPage(trace, bytes);
  if (lines !== null) return lines;
  const storyData = replayStory(bytes);
  return storyData && storyLines(storyData);
}

/** Null if there is no such report, or if it is about another run. */
function storyInPage(trace: string, bytes: Uint8Array): StoryLine[] | null {
  const { data: source } = schema.safeParse(sourceIn(pagePathOf(trace)));
  if (source === undefined || source.traces[0].data !== embedded(trace, bytes).data) return null;
  return source.story
    .filter(({ isWarning }) => isWarning !== true)
    .map(({ place, ...line }) => ({ ...line, ...(place !== undefined && { place }) }));
}

function sourceIn(page: string): unknown {
  try {
    return JSON.parse(SOURCE.exec(readFileSync(page, 'utf8'))?.[1] ?? 'null');
  } catch {
    // The report is optional, so one that is missing or damaged is no error.
    return null;
  }
}
