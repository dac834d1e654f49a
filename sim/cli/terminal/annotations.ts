/** Remarks that GitHub shows beside a line of a pull request; elsewhere nothing is said. */
import { relative, resolve } from 'node:path';
import type { UserProblem } from '../../io/index.ts';
import type { Io } from './io.ts';

/** GitHub shows so many errors of a step, and drops the rest without a word. */
const SHOWN = 10;

/**
 * Workflow commands (`::error file=…`), for problems that have a file. They go to the error stream,
 * which GitHub reads as well.
 */
export function annotate(io: Io, problems: readonly UserProblem[]): void {
  if (!isOnGitHub(io)) return;
  const placed = problems.flatMap(({ file, ...problem }) =>
    file === undefined || file === '-' ? [] : [{ ...problem, file }],
  );
  const left = placed.length - SHOWN;
  for (const [i, { file, line = 1, column = 1, message }] of placed.slice(0, SHOWN).entries()) {
    const path = escaped(seenFromRoot(file, io), /[%\r\n:,]/g);
    const place = `file=${path},line=${line},col=${column}`;
    const more = i === SHOWN - 1 && left > 0 ? `\n(and ${left} more, in the log of this step)` : '';
    io.note(`::error ${place}::${escaped(message + more, /[%\r\n]/g)}\n`);
  }
}

/** What is printed of the user's own texts must not be taken for a command to GitHub. */
export function withoutCommands(io: Io): Io {
  if (!isOnGitHub(io)) return io;
  return {
    ...io,
    print: (text) => io.print(broken(text)),
    note: (text) => io.note(broken(text)),
  };
}

/** Lines that begin with `::name`, and `##[name]` anywhere; a blank without width breaks them. */
function broken(text: string): string {
  return text.replaceAll(/^(\s*):(?=:)/gm, '$1\u200B:').replaceAll('##[', '##\u200B[');
}

function isOnGitHub({ env }: Io): boolean {
  return env['GITHUB_ACTIONS'] === 'true';
}

/** Wherever the step runs, GitHub looks for files from the root of the repository. */
function seenFromRoot(file: string, { env }: Io): string {
  const root = env['GITHUB_WORKSPACE'] ?? '';
  const path = root === '' ? '' : relative(root, resolve(file)).replaceAll('\\', '/');
  return path === '' || path.startsWith('../') ? file : path;
}

/** What would end a field or a command, as GitHub reads it. */
function escaped(text: string, signs: RegExp): string {
  const code = (sign: string) => sign.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0');
  return text.replaceAll(signs, (sign) => `%${code(sign)}`);
}
