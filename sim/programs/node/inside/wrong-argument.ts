/** Errors for invalid arguments, with Node's messages and codes. */
import { inspect } from 'node:util';

function received(value: unknown): string {
  if (value === null || value === undefined) return `Received ${String(value)}`;
  if (typeof value === 'function') return `Received function ${value.name}`;
  if (typeof value === 'object') {
    const { name } = (value.constructor ?? {}) as { name?: string };
    return name ? `Received an instance of ${name}` : `Received ${inspect(value, { depth: -1 })}`;
  }
  const text = inspect(value);
  return `Received type ${typeof value} (${text.length > 28 ? `${text.slice(0, 25)}...` : text})`;
}

type Coded = Error & { readonly code: string };
const named = <Kind extends Error>(error: Kind, code: string): Kind & Coded => {
  // As in Node, the code appears in the stack but not in the name.
  error.stack = error.stack?.replace(error.name, `${error.name} [${code}]`) ?? '';
  return Object.assign(error, { code });
};

const kindOf = (name: string) => (name.includes('.') ? 'property' : 'argument');

/** An error with one of Node's codes. */
export const coded = (code: string, message: string, Kind: ErrorConstructor = Error): Coded =>
  named(new Kind(message), code);

/** `what` completes "must be": "of type function", "an instance of URL". */
export function wrongType(name: string, what: string, value: unknown): Coded {
  const sentence = `The "${name}" ${kindOf(name)} must be ${what}. ${received(value)}`;
  return named(new TypeError(sentence), 'ERR_INVALID_ARG_TYPE');
}
export function wrongValue(name: string, value: unknown, reason: string): Coded {
  const sentence = `The ${kindOf(name)} '${name}' ${reason}. Received ${inspect(value)}`;
  return named(new TypeError(sentence), 'ERR_INVALID_ARG_VALUE');
}
export function outOfRange(name: string, range: string, value: unknown): Coded {
  const sentence = `The value of "${name}" is out of range. It must be ${range}.`;
  const numericSeparator =
    (typeof value === 'bigint' || Number.isInteger(value)) && Math.abs(Number(value)) > 2 ** 32;
  const text = inspect(value, { numericSeparator });
  return named(new RangeError(`${sentence} Received ${text}`), 'ERR_OUT_OF_RANGE');
}
export function wrongPort(name: string, value: unknown): Coded {
  const sentence = `${name} should be >= 0 and < 65536. ${received(value)}.`;
  return named(new RangeError(sentence), 'ERR_SOCKET_BAD_PORT');
}
export function missing(sentence: string): Coded {
  return named(new TypeError(sentence), 'ERR_MISSING_ARGS');
}

export function expectFunction(name: string, value: unknown): asserts value is () => unknown {
  if (typeof value !== 'function') throw wrongType(name, 'of type function', value);
}

export function expectType(name: string, type: string, value: unknown): void {
  const isObject = value !== null && !Array.isArray(value);
  if (typeof value !== type || !isObject) throw wrongType(name, `of type ${type}`, value);
}
export function expectInteger(name: string, value: unknown, least: number, most: number): void {
  expectType(name, 'number', value);
  if (!Number.isInteger(value)) throw outOfRange(name, 'an integer', value);
  if ((value as number) < least || (value as number) > most) {
    throw outOfRange(name, `>= ${least} && <= ${most}`, value);
  }
}
export function expectSignal(name: string, signal: unknown): void {
  if (
    signal === undefined ||
    (typeof signal === 'object' && signal !== null && 'aborted' in signal)
  )
    return;
  throw wrongType(name, 'an instance of AbortSignal', signal);
}
