/** Writes the HTML report of a failing run beside its trace. */
import { readFileSync } from 'node:fs';
import { embedded, isBuilt, pageOf } from './viewer/index.ts';
import { quoted, UsageError, writeWhole, type Style } from '../support/io/index.ts';
import type { StoryData, StoryLine } from './story/index.ts';
import { readTrace } from '../trace/index.ts';
import { rareLines, rareNeeds, type RareNeed } from './rare.ts';
import { storyLines } from './story-text.ts';

/**
 * Call this after `trace` is written. Returns the report's path, or null if it could not be
 * written.
 */
export function writeHtmlReport(
  trace: string,
  storyData: StoryData | null,
  { io, call }: Style,
  rare?: readonly RareNeed[],
): string | null {
  // The viewer may not be built if the development dependencies are missing.
  if (!isBuilt()) return null;
  const path = `${trace.replace(/\.msgpack$/, '')}.html`;
  try {
    const bytes = readFileSync(trace);
    const traces = [embedded(trace, bytes)];
    const story = storyData && pageStory(storyData, bytes, rare);
    writeWhole(path, 'page', pageOf({ traces, story, replay: `${call} replay ${quoted(trace)}` }));
    return path;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    io.note(`${error.message}\n`);
    return null;
  }
}

/** The story for a page. Its first line says how real the failure is, and links to that event. */
export function pageStory(
  storyData: StoryData,
  bytes: Uint8Array,
  known?: readonly RareNeed[],
): (StoryLine & { readonly isWarning?: true })[] {
  const trace = known === undefined ? readTrace(bytes).trace : null;
  const rare = known ?? (trace === null ? [] : rareNeeds(trace));
  const [first] = rare;
  const lines = storyLines(storyData);
  const [text, ...details] = rareLines(rare).map((line) => line.trim());
  if (first === undefined || text === undefined) return lines;
  const { virtualMs, event } = first;
  return [{ at: virtualMs * 1000, event, text, details, isWarning: true }, ...lines];
}
