/**
 * structuredClone that creates objects in the realm. Node's would create them in the host's realm,
 * so it only gets what has no parts: bytes, and objects of built-in classes.
 */
import { types } from 'node:util';
import { cloneOnHost, runtime } from '../runtime.ts';
import { CryptoKey } from './crypto/subtle.ts';
import { refusal } from './refusal.ts';
import { SimulatedBlob, SimulatedFile } from './web/blob.ts';

type Copies = Map<unknown, unknown>;
interface Options {
  readonly transfer?: Iterable<object>;
}

const errors: Readonly<Record<string, ErrorConstructor>> = {
  TypeError: TypeError,
  RangeError: RangeError,
  SyntaxError: SyntaxError,
  ReferenceError: ReferenceError,
  EvalError: EvalError,
  URIError: URIError,
};

const ORDINARY_FIELD = { writable: true, enumerable: true, configurable: true };
/** In Node, objects of these classes can be transferred, but not copied. */
const ONLY_TRANSFERRED = /^(?:(?:Readable|Writable|Transform)Stream|MessagePort)$/;

/** Imitations of objects that Node does not clone. */
const uncloneable = new WeakSet<object>();

export function markAsUncloneable(value: unknown): void {
  if (Object(value) === value) uncloneable.add(value as object);
}

export function structuredClone(...given: [value?: unknown, options?: Options | null]): unknown {
  const [value, options] = given;
  const isUsual = given.length > 0 && options === undefined;
  if (isUsual) return copy(value, new Map());
  // Node throws for wrong arguments.
  if (!isIterable(options?.transfer)) cloneOnHost(...(given.fill(null, 0, 1) as [null]));
  const transferred = [...(options?.transfer ?? [])];
  const ports = transferred.filter(isPort);
  const transfer = transferred.filter((one) => !isPort(one)) as ArrayBuffer[];
  const made = copy(value, new Map(ports.map((port) => [port, port])));
  // The copy has their bytes, so it remains to detach them.
  cloneOnHost(null, { transfer });
  return made;
}

const isIterable = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && Symbol.iterator in value;

const tagOf = (value: object): string => Object.prototype.toString.call(value).slice(8, -1);

function isPort(transferred: object): boolean {
  const tag = tagOf(transferred);
  if (tag === 'MessagePort' || !ONLY_TRANSFERRED.test(tag)) return tag === 'MessagePort';
  throw refusal(`the transfer of a ${tag} is not simulated: pass the stream itself`);
}

function refuse(message: string): never {
  throw new DOMException(message, 'DataCloneError');
}

function copy(value: unknown, seen: Copies): unknown {
  if (typeof value === 'function' || typeof value === 'symbol') return cloneOnHost(value);
  if (typeof value !== 'object' || value === null) return value;
  if (seen.has(value)) return seen.get(value);
  const keep = <Made>(made: Made): Made => {
    seen.set(value, made);
    return made;
  };
  if (types.isProxy(value) && !runtime.ownProxies.has(value)) return cloneOnHost(value);
  if (uncloneable.has(value)) refuse('Cannot clone object of unsupported type.');
  if (Array.isArray(value)) return copyFields(value, keep(Array(value.length)), seen);
  if (Object.getPrototypeOf(value) === Object.prototype) {
    if (types.isArgumentsObject(value)) return cloneOnHost(value);
    return copyFields(value, keep({}), seen);
  }
  if (types.isDate(value)) return keep(new Date(value.getTime()));
  if (types.isRegExp(value)) return keep(new RegExp(value.source, value.flags));
  if (types.isMap(value)) {
    const made = keep(new Map());
    for (const [key, item] of value) made.set(copy(key, seen), copy(item, seen));
    return made;
  }
  if (types.isSet(value)) {
    const made = keep(new Set());
    for (const item of value) made.add(copy(item, seen));
    return made;
  }
  if (ArrayBuffer.isView(value)) return keep(copyView(value, seen));
  if (types.isBoxedPrimitive(value)) return keep(Object(cloneOnHost(value).valueOf()) as object);
  if (value instanceof DOMException) return keep(cloneOnHost(value));
  if (types.isNativeError(value)) return copyError(value, keep, seen);
  const whole = copyWhole(value);
  return whole === undefined ? copyFields(value, keep({}), seen) : keep(whole);
}

/** Returns undefined if Node copies the object's fields, as it does for a user's class. */
function copyWhole(value: object): object | undefined {
  if (value instanceof SimulatedFile) return new SimulatedFile([value], value.name, value);
  if (value instanceof SimulatedBlob) return new SimulatedBlob([value], value);
  if (value instanceof CryptoKey) {
    const { algorithm, extractable, usages } = value;
    return new CryptoKey(CryptoKey.objectOf(value), algorithm, extractable, usages);
  }
  const tag = tagOf(value);
  if (ONLY_TRANSFERRED.test(tag)) {
    refuse('Object that needs transfer was found in message but not listed in transferList');
  }
  if (tag === 'WebAssembly.Module') return value;
  if (Object.keys(value).length > 0 && !types.isPromise(value)) return undefined;
  const made = cloneOnHost(value);
  const isRecord = Object.getPrototypeOf(Object.getPrototypeOf(made)) === null;
  return isRecord ? undefined : made;
}

function copyFields(from: object, to: object, seen: Copies): object {
  for (const key of Object.keys(from)) {
    const value = copy((from as Record<string, unknown>)[key], seen);
    // An assignment is far quicker, but would call an inherited setter, such as `__proto__`.
    if (key in to) Object.defineProperty(to, key, { value, ...ORDINARY_FIELD });
    else (to as Record<string, unknown>)[key] = value;
  }
  return to;
}

/** Views of one buffer still share their memory, and a Buffer becomes a Uint8Array. */
function copyView(view: ArrayBufferView, seen: Copies): unknown {
  const View = Reflect.get(globalThis, tagOf(view)) as typeof DataView;
  const length = types.isTypedArray(view) ? view.length : view.byteLength;
  return new View(copy(view.buffer, seen) as ArrayBuffer, view.byteOffset, length);
}

function copyError(error: Error, keep: (made: Error) => Error, seen: Copies): Error {
  const made = keep(new (errors[error.name] ?? Error)(error.message));
  if (error.stack !== undefined) made.stack = error.stack;
  if (!Object.hasOwn(error, 'cause')) return made;
  const cause = { ...ORDINARY_FIELD, value: copy(error.cause, seen), enumerable: false };
  return Object.defineProperty(made, 'cause', cause);
}
