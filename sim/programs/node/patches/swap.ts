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

/**
 * A function that calls `work`, and has the properties of `model`. Packages call many functions of
 * Node with `new`, so it is a constructor if `isConstructor`.
 */
export function shapedLike(model: Work, work: Work, isConstructor = 'prototype' in model): Work {
  const { method } = {
    method(this: unknown, ...given: unknown[]): unknown {
      return work.apply(this, given);
    },
  };
  function ordinary(this: unknown, ...given: unknown[]): unknown {
    return work.apply(this, given);
  }
  const shaped = isConstructor ? ordinary : method;
  for (const key of Reflect.ownKeys(model)) {
    Object.defineProperty(shaped, key, Object.getOwnPropertyDescriptor(model, key) ?? {});
  }
  return shaped;
}

/** Replaces a function of the host: during a tick it calls `ours`. */
export function swap(owner: object, name: PropertyKey, ours: Work): void {
  const before = Object.getOwnPropertyDescriptor(owner, name);
  const real = (before?.value ?? before?.get?.call(owner)) as Work | undefined;
  if (typeof real !== 'function') return;
  const swapped = shapedLike(real, function (...given) {
    return (runtime.current === null ? real : ours).apply(this, given);
  });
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
