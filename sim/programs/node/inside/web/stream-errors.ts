/**
 * Gives the errors of the web streams polyfill the codes of Node. The bundler substitutes these
 * constructors for the global ones in that bundle.
 */

const STATE = 'ERR_INVALID_STATE';
const LOCKED = 'Invalid state: ReadableStream is locked';

/** The polyfill's message, Node's code, and Node's message if programs are known to test it. */
const KINDS: readonly (readonly [pattern: RegExp, code: string, message?: string])[] = [
  [/^Illegal constructor/, 'ERR_ILLEGAL_CONSTRUCTOR'],
  [/can only be used on/, 'ERR_INVALID_THIS'],
  [/exclusive reading|already has a reader/, STATE, LOCKED],
  [/exclusive writing|already has a writer/, STATE, LOCKED.replace('Readable', 'Writable')],
  [/^The stream is not in a state/, STATE, 'Invalid state: Controller is already closed'],
  [/^The stream is closing/, STATE, 'Invalid state: WritableStream is closed'],
  [/released reader/, STATE, 'Invalid state: The reader is not attached to a stream'],
  [/released|locked|clos(?:ed|ing)|state|detached|invalidated|terminated|non-zero/, STATE],
  [/^Invalid|enumeration|^Size|strategy|greater than|byobRequest|source$/, 'ERR_INVALID_ARG_VALUE'],
  [/not iterable/, 'ERR_ARG_NOT_ITERABLE'],
  [/is not an? |must be an? |is required/, 'ERR_INVALID_ARG_TYPE'],
];

function withCodes(Kind: ErrorConstructor): unknown {
  function Coded(given: string): Error {
    const [, code, message = given] = KINDS.find(([pattern]) => pattern.test(given)) ?? [];
    return Object.assign(new Kind(message), code !== undefined && { code });
  }
  Coded.prototype = Kind.prototype;
  return Coded;
}

export const TypeError: unknown = withCodes(globalThis.TypeError);
export const RangeError: unknown = withCodes(globalThis.RangeError);
