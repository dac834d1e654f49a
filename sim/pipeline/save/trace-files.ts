/**
 * Keeps a trace and the files beside it to one run. Under the folder's lock, the old run's files
 * go first, then the trace is replaced, and then come the new files. So a killed command may leave
 * a trace alone, but never with the page of another run.
 */
import { readFileSync, rmSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { reportsBeside } from '../../report/index.ts';
import {
  codeOf,
  discard,
  isSameFile,
  keep,
  openOutput,
  UsageError,
} from '../../support/io/index.ts';
import { withFolderLock, writeBytes, writingProblem, type Output } from '../../support/io/index.ts';
import { peek, tryToWrite, type Style } from '../../support/io/index.ts';
import {
  hasViolation,
  runIdOf,
  withSavedBy,
  type SavedBy,
  type TraceEnds,
} from '../../trace/index.ts';
import { scenarioBeside } from './edits.ts';
import { folderOf, isOwn, namedFile, savedTrace, stampOf, stemOf, type Place } from './place.ts';

/** Writes a trace. `complete` gets its path, and writes the files beside it. */
export function saveTrace<Result>(
  bytes: Uint8Array,
  place: Place,
  more: SavedBy,
  complete: (trace: string) => Result,
): Result {
  return withFolderLock(folderOf(place), () => {
    const path = `${stemOf(place)}.msgpack`;
    replaceTrace(path, withSavedBy(bytes, { ...stampOf(place), ...more }), place.owner?.file);
    return complete(path);
  });
}

/** Call it under the folder's lock. The file `input` is never deleted. */
export function replaceTrace(path: string, bytes: Uint8Array, input?: string): void {
  const output = openOutput(path);
  try {
    writeBytes(output, bytes);
    removeOldFiles(output, input);
  } catch (error) {
    discard(output);
    throw error;
  }
  keep(output);
}

/** Gives a streamed trace its final name, and says so if a failure gives way to a run without. */
export function keepTrace(output: Output, place: Place, { io }: Pick<Style, 'io'>): Output {
  if (output.draft === output.place) {
    keep(output);
    return output;
  }
  return withFolderLock(folderOf(place), () => {
    const path = namedFile(place) ?? `${stemOf(place)}.msgpack`;
    const named = path === output.path ? output : { ...output, path, place: path };
    const losesFailure = isFailure(path) && !isFailure(output.draft);
    removeOldFiles(named, place.owner?.file);
    keep(named);
    if (losesFailure) io.note(`this run has no violation, and replaces the failure in ${path}\n`);
    return named;
  });
}

function isFailure(path: string): boolean {
  const footer = savedTrace(path)?.footer;
  return footer ? hasViolation(footer) : false;
}

/** Lets `write` add files to a saved run. Null if another command has replaced that run. */
export function addToTrace<Result>(
  path: string,
  run: TraceEnds,
  write: () => Result,
): Result | null {
  return withFolderLock(dirname(path), () =>
    runIdOf(savedTrace(path)) === runIdOf(run) ? write() : null,
  );
}

/**
 * Saves code that a trace will name, and returns its path, or null if it cannot be written. No
 * trace reserves the name yet, so a file with other code may be that of a test that runs now.
 */
export function saveImported(code: string, ending: string, place: Place): string | null {
  return withFolderLock(folderOf(place), () => {
    const stem = stemOf(place);
    const replaced = isOwn(stem, place) ? savedTrace(`${stem}.msgpack`) : null;
    for (let n = 1; ; n++) {
      const path = `${stem}${n === 1 ? '' : `-${n}`}.${ending}`;
      const isFree = peek(path) === null || readFileSync(path, 'utf8') === code;
      const isOld = replaced?.header.scenario.text.includes(basename(path)) === true;
      if (isFree || isOld || namedFile(place) !== null) return tryToWrite(path, code) ? path : null;
    }
  });
}

function removeOldFiles({ path, draft }: Output, input = ''): void {
  const old = savedTrace(path);
  const isSame = old !== null && runIdOf(old) === runIdOf(savedTrace(draft));
  const reports = isSame ? [] : Object.values(reportsBeside(path));
  for (const file of [...reports, old && scenarioBeside(path, old)]) {
    if (file === null || isSameFile(file, input)) continue;
    try {
      rmSync(file, { force: true });
    } catch (error) {
      throw new UsageError(writingProblem(file, codeOf(error)));
    }
  }
}
