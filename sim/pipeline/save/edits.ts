/** Tells whether the user has edited a scenario since a trace was saved. */
import { readFileSync } from 'node:fs';
import { dirname, isAbsolute } from 'node:path';
import { movedText } from '../../load/registry/index.ts';
import { peek, relativePath } from '../../support/io/index.ts';
import { textHash, type SavedBy, type TraceEnds } from '../../trace/index.ts';

/** Traces are shared, so they name no scenario outside the working directory. */
export function sourceOf(file: string): SavedBy['source'] {
  const path = relativePath('.', file);
  const isInside = !path.startsWith('..') && !isAbsolute(path);
  if (!isInside || !/\.ya?ml$/i.test(path) || peek(path) === null) return undefined;
  return { path, hash: textHash(readFileSync(path, 'utf8')) };
}

/** The scenario that the trace's command has read, if it has another text now. */
export function editedSource({ footer }: TraceEnds): string | null {
  const before = footer?.savedBy?.source;
  const now = before && sourceOf(before.path);
  return now && now.hash !== before.hash ? now.path : null;
}

/** The scenario that was saved with a trace. Another file of that name is the user's. */
export function scenarioBeside(path: string, { footer }: TraceEnds): string | null {
  const isSaved = footer?.savedBy ? footer.savedBy.hasScenario : footer?.search;
  return isSaved ? `${path.replace(/\.msgpack$/, '')}.yaml` : null;
}

/** The scenario that was saved with a trace, if it has another text now. */
export function editedBeside(path: string, trace: TraceEnds): string | null {
  const file = scenarioBeside(path, trace);
  if (file === null || peek(file) === null) return null;
  const saved = movedText(trace.header.scenario.text, '.', dirname(file));
  return readFileSync(file, 'utf8') === saved ? null : file;
}
