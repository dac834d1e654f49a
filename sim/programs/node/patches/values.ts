/**
 * Arrays and objects from Node's modules have the host's prototypes, so validators and
 * `deepStrictEqual` would distinguish them from literals. Those that reach programs get the realm's
 * prototypes instead.
 */
import crypto from 'node:crypto';
import { EventEmitter } from 'node:events';
import http from 'node:http';
import path from 'node:path';
import querystring from 'node:querystring';
import url from 'node:url';
import util from 'node:util';
import v8 from 'node:v8';
import vm, { type Context } from 'node:vm';
import { runtime } from '../runtime.ts';
import { wrap } from './swap.ts';

const KINDS = '[Object, Array, Map, Set, Date, RegExp].map((kind) => kind.prototype)';
const iteratorOf = (all: Iterable<unknown>) =>
  Object.getPrototypeOf(all[Symbol.iterator]()) as object;

/** Functions that return fresh data. */
const makers: readonly (readonly [owner: object, names: string])[] = [
  [querystring, 'parse decode'],
  [url, 'parse urlToHttpOptions'],
  [URLSearchParams.prototype, 'getAll'],
  [iteratorOf(new URLSearchParams()), 'next'],
  [path.posix, 'parse'],
  [path.win32, 'parse'],
  [util, 'parseArgs parseEnv getSystemErrorMap'],
  [v8, 'deserialize'],
  [v8.Deserializer.prototype, 'readValue'],
  [Buffer.prototype as object, 'toJSON'],
  [TextEncoder.prototype, 'encodeInto'],
  [crypto, 'getHashes getCiphers getCurves getCipherInfo'],
  [crypto.X509Certificate.prototype, 'toLegacyObject'],
  [http.OutgoingMessage.prototype, 'getHeaderNames getRawHeaderNames'],
  [EventEmitter, 'getEventListeners'],
  [EventEmitter.prototype, 'eventNames listeners rawListeners'],
];

const { Url } = url as unknown as { readonly Url: new () => object };

let prototypes = new Map<unknown, object>();

/** Changes a value in place. It skips objects that already belong to the realm. */
function adopt<Value>(value: Value, seen?: Set<unknown>): Value {
  if (typeof value !== 'object' || value === null) return value;
  const before = Object.getPrototypeOf(value) as unknown;
  const own = prototypes.get(before);
  if (own === undefined) {
    // Dictionaries and parsed URLs keep their prototype, but may hold arrays.
    if ((before !== null && !(value instanceof Url)) || seen?.has(value) === true) return value;
    (seen ??= new Set()).add(value);
  }
  const entries = value instanceof Map || value instanceof Set ? [...value.entries()].flat() : [];
  if (own !== undefined) Reflect.setPrototypeOf(value, own);
  for (const item of Object.values(value)) adopt(item, seen);
  for (const item of entries) adopt(item, seen);
  return value;
}

export function patchValues(context: Context): void {
  const own = vm.runInContext(KINDS, context) as object[];
  const hosts = vm.runInThisContext(KINDS) as object[];
  prototypes = new Map(hosts.map((host, i) => [host, own[i] as object]));
  for (const [owner, names] of makers) {
    for (const name of names.split(' ')) {
      wrap(
        owner,
        name,
        (real) =>
          function (...given) {
            return adopt(real.apply(this, given));
          },
      );
    }
  }
  patchMessages();
  patchBuffers();
  for (const name of ['validFromDate', 'validToDate']) {
    const { prototype } = crypto.X509Certificate;
    const before = Object.getOwnPropertyDescriptor(prototype, name);
    Object.defineProperty(prototype, name, {
      get(this: unknown): unknown {
        const date = before?.get?.call(this) as Date;
        return runtime.current === null ? date : adopt(new Date(date.getTime()));
      },
    });
  }
}

/** Memory that is left over from the host would differ from run to run. */
function patchBuffers(): void {
  wrap(Buffer, 'allocUnsafeSlow', (real) => (size) => zeroed(real(size)));
  wrap(Buffer, 'allocUnsafe', (real) => (size) => unpooled(zeroed(real(size))));
  for (const name of ['from', 'concat', 'copyBytesFrom']) {
    wrap(Buffer, name, (real) => (...given) => {
      const made = real(...given) as Buffer;
      return util.types.isAnyArrayBuffer(given[0]) ? made : unpooled(made);
    });
  }
}

const zeroed = (bytes: unknown) => Uint8Array.prototype.fill.call(bytes, 0) as Buffer;

const MARGIN = 8;
const bufferAt = Buffer.from.bind(Buffer);

/**
 * Node cuts small buffers from a pool that the host uses too. The copy also lies inside a larger
 * `buffer`, so that code which forgets `byteOffset` is as wrong as it is on Node.
 */
function unpooled(bytes: Buffer): Buffer {
  const { length } = bytes;
  if (length === 0 || length >= Buffer.poolSize / 2) return bytes;
  const own = bufferAt(new ArrayBuffer(length + 2 * MARGIN), MARGIN, length);
  own.set(bytes);
  return own;
}

/** The getters of `headers` and `trailers` cannot be replaced, but they keep their first result. */
function patchMessages(): void {
  wrap(
    http.IncomingMessage.prototype,
    '_addHeaderLines',
    (real) =>
      function (lines, count) {
        const message = this as http.IncomingMessage;
        real.call(message, adopt(lines), count);
        adopt(message.complete ? message.trailers : message.headers);
      },
  );
}
