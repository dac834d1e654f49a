/** What a function of the package says when its test passes. */
import { maskSecrets } from './secrets.ts';

/** These runners capture the console, and show each line with its test. */
const CAPTURING_RUNNERS = ['VITEST', 'JEST_WORKER_ID'];

/**
 * A script may print its own results to standard output, and a test may forbid warnings. So the
 * line goes neither there nor to `console.warn`.
 */
export function printPass(covered: string): void {
  const line = maskSecrets(`passed: ${covered}`);
  if (CAPTURING_RUNNERS.some((name) => process.env[name] !== undefined)) console.log(line);
  else process.stderr.write(`${line}\n`);
}
