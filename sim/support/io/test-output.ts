/** What a function of the package says when its test passes. */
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
