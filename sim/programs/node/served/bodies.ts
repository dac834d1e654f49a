/** Gives a program a proxy of a request's body, which tells the fields that it reads. */
import { IncomingMessage } from 'node:http';
import { types } from 'node:util';

interface Watcher {
  /** The `JSON` of the program. */
  readonly json: JSON;
  /** As `new Proxy`. This file also runs in the real `node`, so it cannot import the runtime. */
  proxyOf(value: object, handler: ProxyHandler<object>): object;
  /** Whether the code that runs now is the user's. */
  isUser(): boolean;
  isBody(text: string): boolean;
  onParse(): void;
  onRead(keys: string[]): void;
}

/** Returns the function that ends the watch. */
export function watchBody(watcher: Watcher): () => void {
  const proxies = new WeakMap<object, object>();
  let isOn = true;
  const watched = (value: unknown, path: readonly string[]): unknown => {
    if (typeof value !== 'object' || value === null || types.isProxy(value)) return value;
    const note = (target: object, key: string | symbol): key is string => {
      const isField = typeof key === 'string' && !(key in (Reflect.getPrototypeOf(target) ?? {}));
      if (isField && isOn) watcher.onRead([...path, key]);
      return isField;
    };
    const proxy =
      proxies.get(value) ??
      watcher.proxyOf(value, {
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
  const { json } = watcher;
  const { parse } = json;
  const isUser = () => isOn && watcher.isUser();
  json.parse = (text, reviver) => {
    const value: unknown = parse(text, reviver);
    if (!watcher.isBody(text) || !isUser()) return value;
    watcher.onParse();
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
  return () => {
    isOn = false;
    json.parse = parse;
    Reflect.deleteProperty(IncomingMessage.prototype, 'body');
  };
}
