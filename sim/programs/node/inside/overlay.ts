/** Objects that all programs share, but where each program sees only its own changes. */
import { running, runtime } from '../runtime.ts';
import { advise } from './refusal.ts';

type Table = Record<PropertyKey, unknown>;
interface Changes {
  /** Returns the current program's changes, or undefined if it has made none. */
  read(): Table | undefined;
  write(key: PropertyKey): Table;
}

const overlays = new WeakSet();

// Properties of shared objects must stay configurable. A proxy cannot report a property as fixed if
// it differs between callers, and changes to shared objects are undone after each tick.
const { defineProperty, defineProperties, getOwnPropertyDescriptor } = Object;
const isRemovable = (owner: object, key: PropertyKey) =>
  overlays.has(owner) ||
  (runtime.sharedObjects.has(owner) &&
    getOwnPropertyDescriptor(owner, key)?.configurable !== false);
Object.defineProperty = (owner, key, how) =>
  defineProperty(
    owner,
    key,
    isRemovable(owner as object, key) ? { ...how, configurable: true } : how,
  );
Object.defineProperties = (owner, all) => {
  if (!runtime.sharedObjects.has(owner as object)) return defineProperties(owner, all);
  for (const key of Reflect.ownKeys(all)) Object.defineProperty(owner, key, all[key] ?? {});
  return owner;
};
for (const name of ['freeze', 'seal', 'preventExtensions'] as const) {
  const real: (object: object) => object = Object[name];
  const guarded = (object: object) => {
    if (!runtime.sharedObjects.has(object)) return real(object);
    advise(`Object.${name} has no effect on built-in objects: all simulated programs share them`);
    return object;
  };
  Object.assign(Object, { [name]: guarded });
}

function changesOf(common: object): Changes {
  const read = () => runtime.current?.own.patches.get(common);
  const write = () => {
    const own = read() ?? {};
    running().own.patches.set(common, own);
    return own;
  };
  return { read, write };
}

export function overlay<Kind extends object>(common: Kind, changes = changesOf(common)): Kind {
  const holder = (key: PropertyKey) => {
    const own = changes.read();
    return own !== undefined && Object.hasOwn(own, key) ? own : (common as Table);
  };
  const changed = (key: PropertyKey) => {
    running().own.changes++;
    return changes.write(key);
  };
  const proxy: Kind = new Proxy(Object.create(Object.getPrototypeOf(common) as object) as Kind, {
    get: (_target, key) => holder(key)[key],
    has: (_target, key) => key in holder(key),
    set(target, key, value, receiver) {
      if (receiver !== proxy) return Reflect.set(target, key, value, receiver);
      return Reflect.set(changed(key), key, value);
    },
    defineProperty: (_target, key, how) => Reflect.defineProperty(changed(key), key, how),
    deleteProperty: (_target, key) => Reflect.deleteProperty(changes.read() ?? {}, key),
    ownKeys: () => [...new Set([common, changes.read() ?? {}].flatMap(Reflect.ownKeys))],
    getOwnPropertyDescriptor(_target, key) {
      const found = Reflect.getOwnPropertyDescriptor(holder(key), key);
      return found === undefined ? undefined : { ...found, configurable: true };
    },
  });
  overlays.add(proxy);
  return proxy;
}

/** Per-process state of a shared module, created on first use. */
export function perProcess<State>(name: string, make: () => State): State {
  const { modules } = running().own;
  if (!modules.has(name)) modules.set(name, make());
  return modules.get(name) as State;
}
