/** Watches which fields of a request's body a program reads. No document has to name them then. */
import { IncomingMessage } from 'node:http';
import { types } from 'node:util';
import { runInContext } from 'node:vm';
import { acceptChanges } from '../patches/watched.ts';
import { runtime } from '../runtime.ts';

export interface Reads {
  /** Whether a program has parsed the body as JSON. */
  isParsed: boolean;
  /** Each field that was read, as the keys that lead to it. */
  readonly fields: string[][];
}

/** `body`: the text of the request that `work` delivers. The program sees a proxy of its value. */
export function watchReads(body: string, work: () => void): Reads {
  const reads: Reads = { isParsed: false, fields: [] };
  const proxies = new WeakMap<object, object>();
  let isOn = true;
  const watched = (value: unknown, path: readonly string[]): unknown => {
    if (typeof value !== 'object' || value === null || types.isProxy(value)) return value;
    const note = (target: object, key: string | symbol): key is string => {
      const isField = typeof key === 'string' && !(key in (Reflect.getPrototypeOf(target) ?? {}));
      if (isField && isOn) reads.fields.push([...path, key]);
      return isField;
    };
    const proxy =
      proxies.get(value) ??
      new Proxy(value, {
        get(target, key) {
          const found: unknown = Reflect.get(target, key);
          const isFree = note(target, key) && Object.isExtensible(target);
          return isFree ? watched(found, [...path, key]) : found;
        },
        has: (target, key) => (note(target, key), key in target),
      });
    proxies.set(value, proxy);
    return proxy;
  };
  const json = runInContext('JSON', runtime.context) as JSON;
  const { parse } = json;
  const isUser = () => isOn && runtime.current?.startOptions.isStandIn !== true;
  json.parse = (text, reviver) => {
    const value: unknown = parse(text, reviver);
    if (text !== body || runtime.current === null || !isUser()) return value;
    reads.isParsed = true;
    return watched(value, []);
  };
  // The parsers of forms have no common function, but all assign their result to `body`.
  Object.defineProperty(IncomingMessage.prototype, 'body', {
    configurable: true,
    set(this: IncomingMessage, given: unknown) {
      let value = given;
      const isPlain = () => isUser() && this.method && !ArrayBuffer.isView(value);
      Object.defineProperty(this, 'body', {
        get: () => (isPlain() ? watched(value, []) : value),
        set(next: unknown) {
          value = next;
        },
        configurable: true,
        enumerable: true,
      });
    },
  });
  acceptChanges();
  try {
    work();
  } finally {
    isOn = false;
    json.parse = parse;
    Reflect.deleteProperty(IncomingMessage.prototype, 'body');
    acceptChanges();
  }
  return reads;
}
