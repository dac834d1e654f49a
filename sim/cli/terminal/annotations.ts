/** GitHub annotations, shown beside a line of a pull request. Inactive outside GitHub Actions. */
import { relative, resolve } from 'node:path';
import type { UserProblem } from '../../support/io/index.ts';
import type { Io } from './io.ts';

/** GitHub shows this many errors per step, and silently drops the rest. */
const SHOWN = 10;

/**
 * Prints a workflow command (`::error file=…`) for each problem that has a file. They go to
 * standard error, which GitHub also reads.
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

/** Escapes all output, so that GitHub cannot mistake a user's text for a workflow command. */
export function withoutCommands(io: Io): Io {
  if (!isOnGitHub(io)) return io;
  return {
    ...io,
    print: (text) => io.print(neutralize(text)),
    note: (text) => io.note(neutralize(text)),
  };
}

/** Inserts a zero-width space into a leading `::name`, and into `##[name]` anywhere. */
function neutralize(text: string): string {
  return text.replaceAll(/^(\s*):(?=:)/gm, '$1\u200B:').replaceAll('##[', '##\u200B[');
}

function isOnGitHub({ env }: Io): boolean {
  return env['GITHUB_ACTIONS'] === 'true';
}

/** GitHub resolves paths from the repository root, whatever the step's working directory. */
function seenFromRoot(file: string, { env }: Io): string {
  const root = env['GITHUB_WORKSPACE'] ?? '';
  const path = root === '' ? '' : relative(root, resolve(file)).replaceAll('\\', '/');
  return path === '' || path.startsWith('../') ? file : path;
}

/** Percent-encodes the characters that would end a field or a command. */
function escaped(text: string, signs: RegExp): string {
  const code = (sign: string) => sign.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0');
  return text.replaceAll(signs, (sign) => `%${code(sign)}`);
}
