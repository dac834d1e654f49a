/**
 * structuredClone that creates objects in the realm. Node's would create them in the host's realm.
 */
import { SimulatedBlob, SimulatedFile } from './web/blob.ts';

type View = ArrayBufferView & { readonly constructor: new (buffer: ArrayBufferLike) => unknown };

const errors: Readonly<Record<string, ErrorConstructor>> = {
  TypeError: TypeError,
  RangeError: RangeError,
  SyntaxError: SyntaxError,
  ReferenceError: ReferenceError,
  EvalError: EvalError,
  URIError: URIError,
};

const ORDINARY_FIELD = { writable: true, enumerable: true, configurable: true };

export function structuredClone(value: unknown): unknown {
  return copy(value, new Map());
}

function refuse(what: string): never {
  throw new DOMException(`${what} could not be cloned.`, 'DataCloneError');
}

function copy(value: unknown, seen: Map<unknown, unknown>): unknown {
  if (typeof value === 'function' || typeof value === 'symbol') refuse(String(value));
  if (typeof value !== 'object' || value === null) return value;
  if (seen.has(value)) return seen.get(value);
  const keep = <Made>(made: Made): Made => {
    seen.set(value, made);
    return made;
  };
  if (Array.isArray(value)) return copyFields(value, keep(Array(value.length)), seen);
  if (value instanceof Date) return keep(new Date(value.getTime()));
  if (value instanceof RegExp) return keep(new RegExp(value.source, value.flags));
  if (value instanceof Map) {
    const made = keep(new Map());
    for (const [key, item] of value) made.set(copy(key, seen), copy(item, seen));
    return made;
  }
  if (value instanceof Set) {
    const made = keep(new Set());
    for (const item of value) made.add(copy(item, seen));
    return made;
  }
  if (value instanceof ArrayBuffer) return keep(value.slice(0));
  if (ArrayBuffer.isView(value)) return keep(copyView(value as View));
  if (value instanceof SimulatedFile) return keep(new SimulatedFile([value], value.name, value));
  if (value instanceof SimulatedBlob) return keep(new SimulatedBlob([value], value));
  if (value instanceof Error) return copyError(value, keep, seen);
  if (value instanceof WeakMap || value instanceof WeakSet || value instanceof Promise) {
    refuse(`#<${value.constructor.name}>`);
  }
  return copyFields(value, keep({}), seen);
}

function copyFields(from: object, to: object, seen: Map<unknown, unknown>): object {
  for (const key of Object.keys(from)) {
    const value = copy((from as Record<string, unknown>)[key], seen);
    // An assignment is far quicker, but would call an inherited setter, such as `__proto__`.
    if (key in to) Object.defineProperty(to, key, { value, ...ORDINARY_FIELD });
    else (to as Record<string, unknown>)[key] = value;
  }
  return to;
}

/** A Buffer becomes a Uint8Array, as in Node. */
function copyView(view: View): unknown {
  const bytes = view.buffer.slice(view.byteOffset, view.byteOffset + view.byteLength);
  return Buffer.isBuffer(view) ? new Uint8Array(bytes) : new view.constructor(bytes);
}

function copyError(error: Error, keep: (made: Error) => Error, seen: Map<unknown, unknown>): Error {
  const made = keep(new (errors[error.name] ?? Error)(error.message));
  if (error.stack !== undefined) made.stack = error.stack;
  if ('cause' in error) made.cause = copy(error.cause, seen);
  return made;
}
