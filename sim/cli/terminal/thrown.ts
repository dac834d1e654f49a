/**
 * Finds where user code threw an error. A trace stores only the message, because stacks differ
 * between machines.
 */
import { fileURLToPath } from 'node:url';
import { packageRoot } from '../../support/package/index.ts';
import { UsageError, type UserProblem } from '../../support/io/index.ts';

/**
 * Returns `thrown at want (lock.ts:52:7)` for the innermost frame outside the engine, or ''.
 */
export function thrownText(thrown: unknown): string {
  const call = innermost(thrown, ['sim/engine', 'sim/load/registry', 'sim/trace', 'sim/cli']);
  return call === null ? '' : `\n  thrown ${call}\n`;
}

/** An error in a user's module, with its source position. */
export class UserModuleError extends UsageError {
  override readonly problems: readonly UserProblem[];

  /** `text` is the message of the error, or of the run in which it was thrown. */
  constructor(error: Error, text: string) {
    const call = innermost(error, ['sim', 'invariants']);
    super(call === null ? text : `${text}\n  thrown ${call}`);
    this.problems = [{ message: text, ...placeOf(call ?? '') }];
  }
}

/** Parses the position in `at want (/home/me/lock.ts:52:7)`. */
function placeOf(call: string): Omit<UserProblem, 'message'> {
  const place = call.replace(/^at (.*\()?|\)$/g, '');
  const [, path, line, column] = /^(.+):(\d+):(\d+)$/.exec(place) ?? [];
  if (path === undefined) return {};
  const file = path.startsWith('file:') ? fileURLToPath(path) : path;
  return { file, line: Number(line), column: Number(column) };
}

/** The innermost stack frame outside these folders, or null. */
function innermost(thrown: unknown, folders: readonly string[]): string | null {
  const error = thrown instanceof Error && thrown.cause instanceof Error ? thrown.cause : thrown;
  if (!(error instanceof Error)) return null;
  // Frames without a file belong to built-in functions.
  const calls = (error.stack ?? '').split('\n').filter((line) => /^ +at .*[\\/]/.test(line));
  const own = calls.find((line) => !/[ (]node:/.test(line) && !isInOurs(line, folders));
  return own === undefined ? null : own.trim().replace(inlined, fileOf);
}

/**
 * Whether a frame is in one of these folders of this package. Users may have folders with the same
 * names.
 */
export function isInOurs(call: string, folders: readonly string[]): boolean {
  const root = packageRoot();
  return folders
    .flatMap((folder) => [new URL(`${folder}/`, root), new URL(`dist/${folder}/`, root)])
    .some((url) => call.includes(url.href) || call.includes(fileURLToPath(url)));
}

/** tsx names a module this way in a CommonJS package. Its line numbers do not match the file. */
const inlined = /data:text\/javascript,__filename%3D%22(.+?)%22\S*?(?=\)?$)/;

function fileOf(_call: string, path: string): string {
  return decodeURIComponent(path);
}
