/** Snapshots of the classes, prototypes and modules that all programs share. */
import { types } from 'node:util';
import { asHost, runtime } from '../runtime.ts';
import { keepAsDictionary } from './dictionary.ts';

/** Undefined: the property does not exist. */
type Property = PropertyDescriptor | undefined;

export interface Patch {
  readonly owner: object;
  readonly key: PropertyKey;
  /** The inactive property: the program's between ticks, the original during a tick. */
  other: Property;
}

/** Stand-ins keep what all their instances share under such a key. */
const OURS = /^Symbol\(schism\./;
/** The realm sets and restores `Error.stackTraceLimit` in every tick, so no program owns it. */
const STACK_LIMIT = 'stackTraceLimit';
const UNCHECKED = new Set<unknown>(['length', 'name', STACK_LIMIT]);
/** With this many patches, an object costs more in exchanges than in reads. */
const MANY_PATCHES = 8;

const { getOwnPropertyDescriptor, ownKeys } = Reflect;

const isSame = (a: Property, b: Property): boolean =>
  a === undefined || b === undefined
    ? a === b
    : // oxlint-disable-next-line typescript/unbound-method -- they are only compared.
      Object.is(a.value, b.value) && a.get === b.get && a.set === b.set;

/** Puts the other property in place, and keeps the current one. */
export function exchange(patch: Patch): void {
  const { owner, key, other } = patch;
  patch.other = getOwnPropertyDescriptor(owner, key);
  if (other === undefined) Reflect.deleteProperty(owner, key);
  else Reflect.defineProperty(owner, key, other);
}

class Snapshot {
  private readonly owner: Record<PropertyKey, unknown>;
  private keys: readonly PropertyKey[] = [];
  private properties: readonly Property[] = [];
  /** The indexes of the properties that can change. */
  private changeable: readonly number[] = [];

  constructor(owner: object) {
    this.owner = owner as Record<PropertyKey, unknown>;
    this.take();
  }
  take(): void {
    this.keys = ownKeys(this.owner);
    this.properties = this.keys.map((key) => getOwnPropertyDescriptor(this.owner, key));
    this.changeable = [...this.keys.keys()].filter((i) => {
      const { configurable, writable } = this.properties[i] ?? {};
      return (configurable || writable) && !UNCHECKED.has(this.keys[i]);
    });
  }
  get isCurrent(): boolean {
    const { owner, keys, properties, changeable } = this;
    if (ownKeys(owner).length !== keys.length) return false;
    try {
      // Each run scans thousands of properties, so this loop allocates nothing.
      for (let k = 0; k < changeable.length; k++) {
        const i = changeable[k] as number;
        const key = keys[i] as PropertyKey;
        const before = properties[i] as PropertyDescriptor;
        const isData = before.writable !== undefined;
        if (isData && Object.is(owner[key], before.value)) continue;
        if (isData || !isSame(getOwnPropertyDescriptor(owner, key), before)) return false;
      }
      return true;
    } catch {
      // A program has put a getter there.
      return false;
    }
  }
  /** Restores the object, and returns what had been changed. */
  undo(): Patch[] {
    const { owner, keys, properties } = this;
    const patches = [...new Set([...keys, ...ownKeys(owner)])]
      .map((key, i): Patch => ({ owner, key, other: properties[i] }))
      .filter(({ key }) => key !== STACK_LIMIT && !OURS.test(String(key)))
      .filter(({ key, other }) => !isSame(getOwnPropertyDescriptor(owner, key), other));
    if (patches.length >= MANY_PATCHES) keepAsDictionary(owner);
    patches.forEach(exchange);
    // A property that cannot be deleted stays.
    this.take();
    return patches;
  }
}

const snapshots: Snapshot[] = [];
const visited = new WeakSet();
const findChanged = () => snapshots.filter(({ isCurrent }) => !isCurrent);

/** Accepts what the host has changed, such as a spy of the user's test. */
export function acceptChanges(): void {
  for (const snapshot of findChanged()) snapshot.take();
}
export function undoChanges(): Patch[] {
  return findChanged().flatMap((snapshot) => snapshot.undo());
}

function watchOne(object: object): void {
  // An overlay keeps the changes of each program itself.
  const isOverlay = typeof object === 'object' && types.isProxy(object);
  if (isOverlay || runtime.sharedObjects.has(object) || Object.isFrozen(object)) return;
  runtime.sharedObjects.add(object);
  snapshots.push(new Snapshot(object));
}

function watchClass(kind: { readonly prototype?: unknown }): void {
  watchOne(kind);
  let one = kind.prototype as object | null | undefined;
  for (; one && one !== Object.prototype; one = Reflect.getPrototypeOf(one)) watchOne(one);
}

function visit(module: object, depth: number): void {
  if (visited.has(module)) return;
  visited.add(module);
  for (const key of Object.getOwnPropertyNames(module)) {
    const property = getOwnPropertyDescriptor(module, key);
    // Node loads some classes when they are first read, and then redefines the property.
    const isLazy = property?.get !== undefined && /^[A-Z][a-z]/.test(key);
    const value: unknown = isLazy ? Reflect.get(module, key) : property?.value;
    if (typeof value === 'function' && /^[A-Z]/.test(key)) watchClass(value);
    const isNamespace =
      typeof value === 'object' && value !== null && !/^(?:constants|global)/.test(key);
    if (isNamespace && depth > 0 && !Array.isArray(value)) visit(value, depth - 1);
  }
  watchOne(module);
}

/** Watches a module with its classes and namespaces. Called as soon as a program can reach it. */
export function watch(module: unknown): void {
  if (Object(module) !== module || visited.has(module as object)) return;
  asHost(() => visit(module as object, 1));
}
