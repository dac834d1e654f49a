/** Writes the page of a violating run beside its trace, so that a newcomer can look at once. */
import { readFileSync } from 'node:fs';
import { embedded, isBuilt, pageOf } from '../viewer/index.ts';
import { quoted, UsageError, writeWhole, type Style } from '../io/index.ts';
import type { Tale } from '../story/index.ts';
import { taleLines } from './tale.ts';

/** Once `trace` is written. Returns where the page is; null when there is none, and says why. */
export function writePageBeside(
  trace: string,
  tale: Tale | null,
  { io, call }: Style,
): string | null {
  // Without the development packages the page may not have been built; the trace is there.
  if (!isBuilt()) return null;
  const path = `${trace.replace(/\.msgpack$/, '')}.html`;
  try {
    const traces = [embedded(trace, readFileSync(trace))];
    const story = tale && taleLines(tale);
    writeWhole(path, pageOf({ traces, story, replay: `${call} replay ${quoted(trace)}` }));
    return path;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    io.note(`${error.message}\n`);
    return null;
  }
}
