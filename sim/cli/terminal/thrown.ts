/** Where in somebody's code an error arose: a trace has only the message, the same everywhere. */
import { fileURLToPath } from 'node:url';
import { packageRoot } from '../../package/index.ts';
import { UsageError, type UserProblem } from '../../io/index.ts';

/** `\n  thrown at want (/home/me/lock.ts:52:7)\n`: the innermost call outside the engine; or ''. */
export function thrownText(thrown: unknown): string {
  const call = innermost(thrown, ['sim/engine', 'sim/registry', 'sim/trace', 'sim/cli']);
  return call === null ? '' : `\n  thrown ${call}\n`;
}

/** A mistake in a module of the user's own, with its place. */
export class ModuleMistake extends UsageError {
  override readonly problems: readonly UserProblem[];

  /** `text`: the error's own message, or that of the run in which it arose. */
  constructor(error: Error, text: string) {
    const call = innermost(error, ['sim', 'invariants']);
    super(call === null ? text : `${text}\n  thrown ${call}`);
    this.problems = [{ message: text, ...placeOf(call ?? '') }];
  }
}

/** The place in `at want (/home/me/lock.ts:52:7)`, for machines. */
function placeOf(call: string): Omit<UserProblem, 'message'> {
  const place = call.replace(/^at (.*\()?|\)$/g, '');
  const [, path, line, column] = /^(.+):(\d+):(\d+)$/.exec(place) ?? [];
  if (path === undefined) return {};
  const file = path.startsWith('file:') ? fileURLToPath(path) : path;
  return { file, line: Number(line), column: Number(column) };
}

/** `at want (/home/me/lock.ts:52:7)`, the innermost call outside these folders, or null. */
function innermost(thrown: unknown, folders: readonly string[]): string | null {
  const error = thrown instanceof Error && thrown.cause instanceof Error ? thrown.cause : thrown;
  if (!(error instanceof Error)) return null;
  // A call without a file is one of the language's own.
  const calls = (error.stack ?? '').split('\n').filter((line) => /^ +at .*[\\/]/.test(line));
  const own = calls.find((line) => !/[ (]node:/.test(line) && !isInOurs(line, folders));
  return own === undefined ? null : own.trim().replace(inlined, fileOf);
}

/** Whether a call is in one of these folders of the package; users have folders so named, too. */
export function isInOurs(call: string, folders: readonly string[]): boolean {
  const root = packageRoot();
  return folders
    .flatMap((folder) => [new URL(`${folder}/`, root), new URL(`dist/${folder}/`, root)])
    .some((url) => call.includes(url.href) || call.includes(fileURLToPath(url)));
}

/** So tsx names a module in a package that is not one of modules; the lines are not the file's. */
const inlined = /data:text\/javascript,__filename%3D%22(.+?)%22\S*?(?=\)?$)/;

function fileOf(_call: string, path: string): string {
  return decodeURIComponent(path);
}
