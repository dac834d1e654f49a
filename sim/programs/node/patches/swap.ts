/** Replaces members of the host's objects during a tick, and leaves them unchanged otherwise. */
import { runtime } from '../runtime.ts';

export type Work = (this: unknown, ...given: unknown[]) => unknown;

/** Replaces a property of the host: during a tick its value comes from `ours`. */
export function during(
  owner: object,
  name: PropertyKey,
  ours: () => unknown,
  setOurs?: (value: never) => void,
): void {
  const before = Object.getOwnPropertyDescriptor(owner, name);
  let value: unknown = before?.value;
  Object.defineProperty(owner, name, {
    configurable: true,
    enumerable: before?.enumerable ?? false,
    get(this: unknown) {
      if (runtime.current !== null) return ours();
      return before?.get === undefined ? value : before.get.call(this);
    },
    set(this: object, next: unknown) {
      if (setOurs !== undefined && runtime.current !== null) setOurs(next as never);
      else if (this === owner) value = next;
      else {
        const how = { value: next, writable: true, configurable: true, enumerable: true };
        Object.defineProperty(this, name, how);
      }
    },
  });
}

/** Replaces a function of the host: during a tick it calls `ours`. */
export function swap(owner: object, name: PropertyKey, ours: Work): void {
  const before = Object.getOwnPropertyDescriptor(owner, name);
  const real = (before?.value ?? before?.get?.call(owner)) as Work | undefined;
  if (typeof real !== 'function') return;
  const swapped = {
    [name](this: unknown, ...given: unknown[]) {
      return runtime.current === null ? real.apply(this, given) : ours.apply(this, given);
    },
  }[name as string] as Work;
  for (const key of Reflect.ownKeys(real)) {
    if (key === 'length' || key === 'name' || key === 'prototype') continue;
    Object.defineProperty(swapped, key, Object.getOwnPropertyDescriptor(real, key) ?? {});
  }
  const enumerable = before?.enumerable ?? true;
  Object.defineProperty(owner, name, {
    value: swapped,
    writable: true,
    configurable: true,
    enumerable,
  });
}

/** Like `swap`, for a replacement that calls the real function. */
export function wrap(owner: object, name: PropertyKey, around: (real: Work) => Work): void {
  swap(owner, name, around(Reflect.get(owner, name) as Work));
}
