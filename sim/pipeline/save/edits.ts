/** Tells which of the files around a trace the user has written or edited. */
import { readFileSync } from 'node:fs';
import { dirname, isAbsolute } from 'node:path';
import { movedText } from '../../load/registry/index.ts';
import {
  ownFormatOf,
  peek,
  relativePath,
  whyInTheWay,
  withFileBytes,
} from '../../support/io/index.ts';
import { readEnds, textHash, type SavedBy, type TraceEnds } from '../../trace/index.ts';

/** The endings of the files of a run, with their formats. */
const FILES = {
  msgpack: 'trace',
  yaml: 'scenario',
  html: 'page',
  md: 'report',
  'log.txt': 'log',
} as const;

type Ending = keyof typeof FILES;

/** Null if the file is missing, or is no trace. */
export function savedTrace(path: string): TraceEnds | null {
  return withFileBytes(path, readEnds);
}

/** A file of the user's that has the name of one of a run's files, or null. */
export function usersFileAt(stem: string): string | null {
  const ending = (Object.keys(FILES) as Ending[]).find(
    (one) =>
      whyInTheWay(`${stem}.${one}`, FILES[one]) !== null &&
      ownBeside(`${stem}.msgpack`, one) === null,
  );
  return ending === undefined ? null : `${stem}.${ending}`;
}

/** The file with this ending beside a trace, if it is as Schism has written it. */
export function ownBeside(trace: string, ending: Ending): string | null {
  const file = `${trace.replace(/\.msgpack$/, '')}.${ending}`;
  if (ownFormatOf(file) === FILES[ending]) return file;
  if (ending !== 'yaml' || peek(file) === null) return null;
  // Up to version 0.14.0 a scenario has no seal, but its trace has its text.
  const saved = savedTrace(trace);
  if (saved === null || scenarioBeside(trace, saved) === null) return null;
  const text = movedText(saved.header.scenario.text, '.', dirname(file));
  return readFileSync(file, 'utf8') === text ? file : null;
}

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
function scenarioBeside(path: string, { footer }: TraceEnds): string | null {
  const isSaved = footer?.savedBy ? footer.savedBy.hasScenario : footer?.search;
  return isSaved ? `${path.replace(/\.msgpack$/, '')}.yaml` : null;
}

/** The scenario that was saved with a trace, if it has another text now. */
export function editedBeside(path: string, trace: TraceEnds): string | null {
  const file = scenarioBeside(path, trace);
  return file !== null && peek(file) !== null && ownBeside(path, 'yaml') === null ? file : null;
}
