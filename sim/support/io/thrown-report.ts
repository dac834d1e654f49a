/** Folds a report that a test throws, for the terminal or the test runner that will print it. */
import { maskSecrets } from './secrets.ts';
import { plainStyle, type Style } from './style.ts';

/** Vitest, Jest and `node --test` set one of these. */
const RUNNER_VARIABLES = ['VITEST', 'JEST_WORKER_ID', 'NODE_TEST_CONTEXT'];
/** A runner's worker has no terminal to ask. */
const USUAL_COLUMNS = 80;
const FEWEST_COLUMNS = 60;
/** Node and Vitest print this before the first line. Jest indents all lines, but by less. */
const MARGIN = 'Error: '.length;

const isInRunner = (): boolean => RUNNER_VARIABLES.some((name) => Boolean(process.env[name]));

/** For text that a test prints. Without a runner, a file or a pipe gets whole lines. */
export function testStyle(): Style {
  const plain = plainStyle();
  const { isTTY, columns } = process.stdout;
  if (!isTTY && !isInRunner()) return plain;
  const width = Math.max(columns || USUAL_COLUMNS, FEWEST_COLUMNS);
  const out = { isTty: true, columns: width - MARGIN };
  return { ...plain, io: { ...plain.io, out } };
}

const folds = new WeakMap<Error, (text: string) => string>();

/**
 * Makes the error for a report. Its `message` keeps whole lines, because tests match it. Only what
 * is printed is folded: Jest and Node print `stack`, and Vitest prints the result of `toJSON`.
 */
export function reportError(
  write: (style: Style) => string,
  create: (message: string) => Error,
): Error {
  const textIn = (style: Style): string => maskSecrets(write(style)).trimEnd();
  const folded = textIn(testStyle());
  const error = create(textIn(plainStyle()));
  const whole = error.message;
  const fold = (text = ''): string => text.replace(whole, () => folded);
  error.stack = fold(error.stack);
  folds.set(error, fold);
  if (!isInRunner()) return error;
  const toJSON = (): Error => {
    const { name, message, stack = '', cause } = error;
    return { name, message: fold(message), stack, ...(cause !== undefined && { cause }) };
  };
  return Object.defineProperty(error, 'toJSON', { value: toJSON });
}

/** The message that belongs in an error's `stack`. */
export function printedMessage(error: Error & { toJSON?(): Error }): string {
  // Under Jest, another copy of this module has made the error.
  return folds.get(error)?.(error.message) ?? (error.toJSON?.() ?? error).message;
}
