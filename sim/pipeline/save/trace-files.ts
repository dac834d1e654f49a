/**
 * Keeps a trace and the files beside it to one run. Under the folder's lock, the old run's files
 * go first, then the trace is replaced, and then come the new files. So a killed command may leave
 * a trace alone, but never with the page of another run. The files of the same run stay.
 */
import { readFileSync, rmSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { codeOf, discard, isSameFile, keep, openOutput } from '../../support/io/index.ts';
import { withFolderLock, writeBytes, writingProblem, type Output } from '../../support/io/index.ts';
import { markDisposable, ownFormatOf, peek, sealed } from '../../support/io/index.ts';
import {
  credentials,
  patternOf,
  tryToWrite,
  UsageError,
  type Style,
} from '../../support/io/index.ts';
import { hasViolation, runIdOf, withSavedBy } from '../../trace/index.ts';
import type { SavedBy, TraceEnds } from '../../trace/index.ts';
import { ownBeside, savedTrace } from './edits.ts';
import { folderOf, isOwn, namedFile, stampOf, stemOf, type Place } from './place.ts';
import { headerWithoutSecrets, traceWithoutSecrets } from './trace-secrets.ts';

function inFolderOf<Result>(place: Place, work: () => Result): Result {
  if (namedFile(place) === null) markDisposable(folderOf(place));
  return withFolderLock(folderOf(place), work);
}

/**
 * Writes a trace. `complete` gets its path, and writes the files beside it. `tell` gets why the
 * trace has another name than usual.
 */
export function saveTrace<Result>(
  bytes: Uint8Array,
  place: Place,
  more: SavedBy,
  complete: (trace: string) => Result,
  tell?: (line: string) => void,
): Result {
  return inFolderOf(place, () => {
    const path = `${stemOf(place, tell)}.msgpack`;
    replaceTrace(path, withSavedBy(bytes, { ...stampOf(place), ...more }), place.owner?.file);
    return complete(path);
  });
}

/** Call it under the folder's lock. The file `input` is never deleted. */
export function replaceTrace(path: string, bytes: Uint8Array, input?: string): void {
  const output = openOutput(path, 'trace');
  try {
    writeBytes(output, traceWithoutSecrets(bytes));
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
  return inFolderOf(place, () => {
    const stem = stemOf(place, (line) => io.note(line));
    const path = stem === namedFile(place) ? stem : `${stem}.msgpack`;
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
  const id = runIdOf({ header: headerWithoutSecrets(run.header), footer: run.footer });
  return withFolderLock(dirname(path), () => (runIdOf(savedTrace(path)) === id ? write() : null));
}

/**
 * Saves code that a trace will name, and returns its path, or null if it has a secret or cannot be
 * written. No trace reserves the name yet, so a file with other code may be that of a test that
 * runs now.
 * `name` is its path without the ending, if that is not the trace's.
 */
export function saveImported(
  code: string,
  ending: string,
  place: Place,
  name?: string,
): string | null {
  if (credentials().some((secret) => new RegExp(patternOf(secret)).test(code))) return null;
  return inFolderOf(place, () => {
    const stem = stemOf(place);
    const mayReplace = namedFile(place) !== null || isOwn(stem, place);
    const replaced = mayReplace ? savedTrace(`${stem}.msgpack`) : null;
    for (let n = 1; ; n++) {
      const path = `${name ?? stem}${n === 1 ? '' : `-${n}`}.${ending}`;
      const isThere = peek(path) !== null;
      if (isThere && readFileSync(path).equals(sealed(Buffer.from(code), 'code'))) return path;
      const isOld = replaced?.header.scenario.text.includes(basename(path)) === true;
      if (isThere && !(isOld && ownFormatOf(path) === 'code')) continue;
      return tryToWrite(path, 'code', code) ? path : null;
    }
  });
}

function removeOldFiles({ path, draft }: Output, input = ''): void {
  const old = savedTrace(path);
  const isSame = old !== null && runIdOf(old) === runIdOf(savedTrace(draft));
  const reports = isSame ? [] : (['html', 'md', 'log.txt'] as const);
  // A scenario without a seal is known as ours only by the trace that is about to go.
  const isSealed = ownFormatOf(path.replace(/\.msgpack$/, '.yaml')) === 'scenario';
  const endings = old === null || (isSame && isSealed) ? reports : ([...reports, 'yaml'] as const);
  for (const file of endings.map((ending) => ownBeside(path, ending))) {
    if (file === null || isSameFile(file, input)) continue;
    try {
      rmSync(file, { force: true });
    } catch (error) {
      throw new UsageError(writingProblem(file, codeOf(error)));
    }
  }
}
