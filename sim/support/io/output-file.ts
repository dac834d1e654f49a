/**
 * Writes files atomically: the old content stays until the new file is complete. It replaces only
 * what Schism has written in the same format.
 */
import { accessSync, closeSync, constants, lstatSync, readFileSync, writeFileSync } from 'node:fs';
import { openSync, realpathSync, renameSync, rmSync, statSync, writeSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { ExitCode, UsageError } from './exit.ts';
import { codeOf, filesOf, isFile, isSameFile, makeFolder, writingProblem } from './files.ts';
import { isAlive } from './folder-lock.ts';
import { ignoreInGit } from './git-ignore.ts';
import { isSealed, ownFormatOf, sealed, whyInTheWay, type Format } from './own-files.ts';
import { isMarkedByTime, markByTime, shapeOf } from './own-files.ts';

export interface Output {
  readonly path: string;
  readonly format: Format;
  readonly descriptor: number;
  /** The final path, with symbolic links resolved. */
  readonly place: string;
  /** The temporary path until `keep`. For a device or a pipe it equals `place`. */
  readonly draft: string;
}

/** Lines are written in pieces of about this many characters. */
const PIECE = 65_536;

/** Incomplete files are deleted on exit. Those of a killed process wait for the next one. */
const drafts = new Set<string>();
process.on('exit', () => {
  for (const draft of drafts) rmSync(draft, { force: true });
});

/** Creates the folder and opens a file for writing. It refuses to overwrite any of `inputs`. */
export function openOutput(path: string, format: Format, inputs: readonly string[] = []): Output {
  if (inputs.some((input) => isSameFile(path, input))) {
    throw new UsageError(`cannot write ${path}: the command reads it; name another file`);
  }
  try {
    makeFolder(dirname(path));
    checkReplaceable(path, format);
    removeLeftDrafts(dirname(path));
    const place = isFile(path) ? realpathSync(path) : path;
    const draft = hasDraft(place) ? `${resolve(place)}.${process.pid}.new` : place;
    if (drafts.has(draft)) {
      throw new UsageError(`cannot write ${path}: two outputs have this path; name another file`);
    }
    // A file that the user has made private stays so.
    const descriptor = openSync(draft, 'w', statSync(place, { throwIfNoEntry: false })?.mode);
    if (draft !== place) drafts.add(draft);
    return { path, format, descriptor, place, draft };
  } catch (error) {
    throw refusal(path, error);
  }
}

/** Throws unless a file of this format may take the place of `path`. */
export function checkReplaceable(path: string, format: Format): void {
  const why = whyInTheWay(path, format);
  if (why === null) return;
  throw new UsageError(`cannot write ${path}: ${why}; move that file, or name another`);
}

const swept = new Set<string>();

function removeLeftDrafts(folder: string): void {
  if (swept.has(resolve(folder))) return;
  swept.add(resolve(folder));
  for (const name of filesOf(folder)) {
    const [, pid] = /\.(\d{1,7})\.new$/.exec(name) ?? [];
    if (pid === undefined || isAlive(Number(pid))) continue;
    const path = join(folder, name);
    const isEmpty = isFile(path) && lstatSync(path, { throwIfNoEntry: false })?.size === 0;
    if (isEmpty || (shapeOf(path) ?? ownFormatOf(path)) !== null) rmSync(path, { force: true });
  }
}

export function writeBytes({ path, descriptor }: Output, bytes: Uint8Array): void {
  try {
    for (let at = 0; at < bytes.length; at += writeSync(descriptor, bytes, at));
  } catch (error) {
    // A broken pipe ends the process, as it does on standard output.
    if (codeOf(error) === 'EPIPE') process.exit(ExitCode.closedPipe);
    throw refusal(path, error);
  }
}

/** Closes a complete file and moves it into place. */
export function keep({ path, format, descriptor, place, draft }: Output): void {
  closeSync(descriptor);
  if (!drafts.delete(draft)) return;
  try {
    if (isSealed(format)) writeFileSync(draft, sealed(readFileSync(draft), format));
    if (isMarkedByTime(format)) markByTime(draft);
    // The user may have saved a file there during the work.
    checkReplaceable(path, format);
    renameSync(draft, place);
  } catch (error) {
    rmSync(draft, { force: true });
    throw refusal(path, error);
  }
  if (format !== 'new file') ignoreInGit(path);
}

/** Closes and deletes an incomplete file. */
export function discard({ descriptor, draft }: Output): void {
  closeSync(descriptor);
  if (drafts.delete(draft)) rmSync(draft, { force: true });
}

type Part = string | Uint8Array;

/** Joins lines into pieces that are worth a write. */
export function* inPieces(lines: Iterable<string>): Generator<string> {
  let piece = '';
  for (const line of lines) {
    piece += line;
    if (piece.length < PIECE) continue;
    yield piece;
    piece = '';
  }
  yield piece;
}

/** Writes a whole file, under the conditions of `openOutput`. */
export function writeWhole(
  path: string,
  format: Format,
  content: Part | Iterable<Part>,
  inputs: readonly string[] = [],
): void {
  const output = openOutput(path, format, inputs);
  try {
    const isOne = typeof content === 'string' || ArrayBuffer.isView(content);
    for (const part of isOne ? [content] : content) {
      writeBytes(output, typeof part === 'string' ? new TextEncoder().encode(part) : part);
    }
  } catch (error) {
    discard(output);
    throw error;
  }
  keep(output);
}

/** Buffers text. `end` writes the rest, and the caller then calls `keep`. */
export class TextOutput {
  private readonly output: Output;
  private text = '';

  constructor(output: Output) {
    this.output = output;
  }

  write(text: string): void {
    this.text += text;
    if (this.text.length >= PIECE) this.end();
  }

  end(): void {
    writeBytes(this.output, new TextEncoder().encode(this.text));
    this.text = '';
  }
}

/** Whether the path is or will be a regular file. Throws if it is not writable. */
function hasDraft(path: string): boolean {
  const found = lstatSync(path, { throwIfNoEntry: false });
  if (found?.isFile() === true) accessSync(path, constants.W_OK);
  return found?.isFile() ?? true;
}

function refusal(path: string, error: unknown): UsageError {
  return error instanceof UsageError ? error : new UsageError(writingProblem(path, codeOf(error)));
}

/** Like `writeWhole`, for a file that the caller can do without. If it fails, `tell` gets why. */
export function tryToWrite(
  path: string,
  format: Format,
  content: string,
  tell: (line: string) => void = () => {},
): boolean {
  try {
    writeWhole(path, format, content);
    return true;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    tell(`${error.message}\n`);
    return false;
  }
}
