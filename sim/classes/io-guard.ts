/** Finds code that opens a socket or a file, which only a program can do. */

const CONNECTS = /^(?:connect|create\w*(?:Connection|Server|Socket)|request|get|Socket|Server)$/;
const ANY_FUNCTION = /^[a-z]/;
const REFUSED: ReadonlyMap<string, RegExp> = new Map([
  ...['net', 'tls', 'dgram', 'http', 'https', 'http2'].map((name) => [name, CONNECTS] as const),
  ['fs', ANY_FUNCTION],
  ['fs/promises', ANY_FUNCTION],
]);

/** The functions that the user has put into a module. The originals stay guarded. */
const stubs = new WeakSet<object>();

/** A view of a built-in module that calls `onUse` before each such function. */
export function guardModule(
  given: string,
  module: unknown,
  onUse: (what: string) => void,
): unknown {
  const name = given.replace(/^node:/, '');
  const refused = REFUSED.get(name);
  if (refused === undefined) return module;
  return new Proxy(module as object, {
    set(target, key, value: unknown): boolean {
      if (typeof value === 'function') stubs.add(value);
      return Reflect.set(target, key, value);
    },
    defineProperty(target, key, property): boolean {
      if (typeof property.value === 'function') stubs.add(property.value as object);
      return Reflect.defineProperty(target, key, property);
    },
    get(target, key): unknown {
      const member: unknown = Reflect.get(target, key);
      if (key === 'promises') return guardModule(`${name}/promises`, member, onUse);
      if (typeof member !== 'function' || typeof key !== 'string') return member;
      if (!refused.test(key) || key in Object.prototype || stubs.has(member)) return member;
      return new Proxy(member, {
        construct(real, args, Subclass): object {
          onUse(`${name}.${key}`);
          return Reflect.construct(real, args, Subclass) as object;
        },
        apply(real, self, args: unknown[]): unknown {
          onUse(`${name}.${key}`);
          return Reflect.apply(real, self, args);
        },
      });
    },
  });
}

/** Takes the place of a package and of all its members, and calls `onUse` when one is called. */
export function placeholder(onUse: () => void): object {
  const use = (): object => {
    onUse();
    return self;
  };
  const self: object = new Proxy(function () {}, {
    get: (target, key): unknown =>
      key === 'prototype' || key === 'then' || typeof key === 'symbol'
        ? Reflect.get(target, key)
        : self,
    apply: use,
    construct: use,
  });
  return self;
}
