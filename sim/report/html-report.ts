/** Writes the HTML report of a failing run beside its trace. */
import { readFileSync } from 'node:fs';
import { embedded, isBuilt, pageOf } from '../viewer/index.ts';
import { quoted, UsageError, writeWhole, type Style } from '../io/index.ts';
import type { StoryData } from '../story/index.ts';
import { storyLines } from './story-text.ts';

/**
 * Call this after `trace` is written. Returns the report's path, or null if it could not be
 * written.
 */
export function writeHtmlReport(
  trace: string,
  storyData: StoryData | null,
  { io, call }: Style,
): string | null {
  // The viewer may not be built if the development dependencies are missing.
  if (!isBuilt()) return null;
  const path = `${trace.replace(/\.msgpack$/, '')}.html`;
  try {
    const traces = [embedded(trace, readFileSync(trace))];
    const story = storyData && storyLines(storyData);
    writeWhole(path, pageOf({ traces, story, replay: `${call} replay ${quoted(trace)}` }));
    return path;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    io.note(`${error.message}\n`);
    return null;
  }
}
