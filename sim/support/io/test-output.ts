/** What a function of the package says while its test runs, and when it passes. */
import { writeSync } from 'node:fs';
import { maskSecrets } from './secrets.ts';

/**
 * Vitest captures the console, and shows each line with its test. Its environment variable cannot
 * tell that, because a script that a test starts inherits it.
 */
const VITEST_GLOBAL = '__vitest_worker__';

/**
 * A script may print its own results to standard output, and a test may forbid warnings. So the
 * line goes neither there nor to `console.warn`.
 */
export function printPass(covered: string): void {
  const line = maskSecrets(`passed: ${covered}`);
  if (VITEST_GLOBAL in globalThis) console.log(line);
  else process.stderr.write(`${line}\n`);
}

/** Writes a line to standard error at once, because a runner may hold back the console. */
export function printProgress(line: string): void {
  if (process.env['SCHISM_PROGRESS'] === '0') return;
  try {
    writeSync(2, `${maskSecrets(line)}\n`);
  } catch {
    // A full or closed pipe loses only progress.
  }
}
