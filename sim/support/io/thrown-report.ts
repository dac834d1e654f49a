/** Folds a report that a test throws, for the terminal or the test runner that will print it. */
import { maskSecrets } from './secrets.ts';
import { plainStyle, type Style } from './style.ts';

/** Vitest, Jest and `node --test` set one of these. */
const RUNNER_VARIABLES = ['VITEST', 'JEST_WORKER_ID', 'NODE_TEST_CONTEXT'];
/** A runner's worker has no terminal to ask. */
const USUAL_COLUMNS = 80;
const FEWEST_COLUMNS = 60;
/** Vitest prints this before the first line. Jest indents all lines, but by less. */
const RUNNER_MARGIN = 'Error: '.length;

const isInRunner = (): boolean => RUNNER_VARIABLES.some((name) => Boolean(process.env[name]));

/** For text that a test prints. Without a runner, a file or a pipe gets whole lines. */
export function testStyle(): Style {
  const plain = plainStyle();
  const { isTTY, columns } = process.stdout;
  if (!isTTY && !isInRunner()) return plain;
  const width = Math.max(columns || USUAL_COLUMNS, FEWEST_COLUMNS);
  const out = { isTty: true, columns: isInRunner() ? width - RUNNER_MARGIN : width };
  return { ...plain, io: { ...plain.io, out } };
}

/**
 * Makes the error for a report. Under a runner its `message` keeps whole lines, because tests
 * match it with `toThrow`. Only what the runner prints is folded: Jest and Node print `stack`, and
 * Vitest prints the result of `toJSON`.
 */
export function reportError(
  write: (style: Style) => string,
  create: (message: string) => Error,
): Error {
  const textIn = (style: Style): string => maskSecrets(write(style)).trimEnd();
  const folded = textIn(testStyle());
  if (!isInRunner()) return create(folded);
  const error = create(textIn(plainStyle()));
  const whole = error.message;
  const fold = (text = ''): string => text.replace(whole, () => folded);
  error.stack = fold(error.stack);
  const toJSON = (): Error => {
    const { name, message, stack = '', cause } = error;
    return { name, message: fold(message), stack, ...(cause !== undefined && { cause }) };
  };
  return Object.defineProperty(error, 'toJSON', { value: toJSON });
}

/** The message that belongs in an error's `stack`. */
export function printedMessage(error: Error & { toJSON?(): Error }): string {
  return (error.toJSON?.() ?? error).message;
}
