/** Files that a command writes: what was there before stays until the new one is whole. */
import { accessSync, closeSync, constants, lstatSync } from 'node:fs';
import { openSync, realpathSync, renameSync, rmSync, writeSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { ExitCode, UsageError } from './exit.ts';
import { codeOf, isFile, isSameFile, makeFolder, writingProblem } from './files.ts';

export interface Output {
  readonly path: string;
  readonly descriptor: number;
  /** Where it will be: behind a link the file to which that leads. */
  readonly place: string;
  /** Under which name it is written until `keep`; that of `place` for a device or a pipe. */
  readonly draft: string;
}

/** Lines are written in pieces of about this many characters. */
const PIECE = 65_536;

/** What is not whole when the process ends goes with it; only who kills it finds the beginning. */
const drafts = new Set<string>();
process.on('exit', () => {
  for (const draft of drafts) rmSync(draft, { force: true });
});

/**
 * Opens a file for writing, its folder made first. `inputs`: what the command reads, which no slip
 * of the pen may replace.
 */
export function openOutput(path: string, inputs: readonly string[] = []): Output {
  if (inputs.some((input) => isSameFile(path, input))) {
    throw new UsageError(`cannot write ${path}: the command reads it; name another file`);
  }
  try {
    makeFolder(dirname(path));
    const place = isFile(path) ? realpathSync(path) : path;
    const draft = hasDraft(place) ? `${resolve(place)}.${process.pid}.new` : place;
    if (drafts.has(draft)) {
      throw new UsageError(`cannot write ${path}: two outputs have this path; name another file`);
    }
    const descriptor = openSync(draft, 'w');
    if (draft !== place) drafts.add(draft);
    return { path, descriptor, place, draft };
  } catch (error) {
    throw refusal(path, error);
  }
}

export function writeBytes({ path, descriptor }: Output, bytes: Uint8Array): void {
  try {
    for (let at = 0; at < bytes.length; at += writeSync(descriptor, bytes, at));
  } catch (error) {
    // A pipe that nobody reads any more ends us, as the standard output does.
    if (codeOf(error) === 'EPIPE') process.exit(ExitCode.closedPipe);
    throw refusal(path, error);
  }
}

/** It is whole: it takes its place. */
export function keep({ path, descriptor, place, draft }: Output): void {
  closeSync(descriptor);
  if (!drafts.delete(draft)) return;
  try {
    renameSync(draft, place);
  } catch (error) {
    rmSync(draft, { force: true });
    throw refusal(path, error);
  }
}

/** It comes to nothing. */
export function discard({ descriptor, draft }: Output): void {
  closeSync(descriptor);
  if (drafts.delete(draft)) rmSync(draft, { force: true });
}

/** Writes a whole file, under the conditions of `openOutput`. */
export function writeWhole(
  path: string,
  content: string | Uint8Array,
  inputs: readonly string[] = [],
): void {
  const output = openOutput(path, inputs);
  try {
    writeBytes(output, typeof content === 'string' ? new TextEncoder().encode(content) : content);
  } catch (error) {
    discard(output);
    throw error;
  }
  keep(output);
}

/** Collects text and writes it; `end` writes the rest. The caller keeps the file. */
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

/** Whether it is a plain file, or will be one. Throws when it may not be changed. */
function hasDraft(path: string): boolean {
  const found = lstatSync(path, { throwIfNoEntry: false });
  if (found?.isFile() === true) accessSync(path, constants.W_OK);
  return found?.isFile() ?? true;
}

function refusal(path: string, error: unknown): UsageError {
  return error instanceof UsageError ? error : new UsageError(writingProblem(path, codeOf(error)));
}
