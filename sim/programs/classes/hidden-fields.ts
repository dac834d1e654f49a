/**
 * The copy of a decision or of a log's command lacks the fields that are not enumerable or have a
 * symbol as their key, such as the getters of a class and the source of a RegExp. Such a field may
 * be the content or only a cache, so values that differ only there can neither agree nor conflict.
 * The user has to say which it is.
 */
import { commandOf, isSameData } from '../../../invariants/index.ts';
import {
  isObject,
  ModuleError,
  type LogView,
  type Monitor,
  type Plain,
  type WorldView,
} from '../../engine/index.ts';

/** The value of each hidden field as JSON, by the field's name. */
type Hidden = Readonly<Record<string, string>>;
type Copy = Readonly<Record<string, unknown>>;

const hiddenOfCopy = new WeakMap<object, Hidden>();
/** Spares most classes the comparison. */
let hasAny = false;

/** `visible` is the number of ordinary fields. The value may be a copy itself. */
export function hiddenFieldsIn(
  value: object,
  visible: number,
  copy: (part: unknown) => Plain,
): Hidden | undefined {
  const keys = Reflect.ownKeys(value);
  const inherited = inheritedGetters(Reflect.getPrototypeOf(value));
  if (keys.length === visible && inherited.length === 0) return hiddenOfCopy.get(value);
  const hidden: Record<string, string> = {};
  for (const key of [...keys, ...inherited]) {
    const own = Reflect.getOwnPropertyDescriptor(value, key);
    if (own?.enumerable === true && typeof key === 'string') continue;
    if (own?.get !== undefined && !isContentGetter(value, key)) continue;
    try {
      const part: unknown = Reflect.get(value, key);
      // A cache is often empty at first.
      if (part === undefined || part === null) continue;
      hidden[String(key)] = JSON.stringify(copy(part), inOrder);
    } catch {
      // What is not data, such as a callback or a reference to the node, is no content either.
    }
  }
  return hidden;
}

const gettersOfPrototype = new WeakMap<object, readonly PropertyKey[]>();

function inheritedGetters(prototype: object | null): readonly PropertyKey[] {
  if (prototype === null) return [];
  let keys = gettersOfPrototype.get(prototype);
  if (keys === undefined) {
    const own = Reflect.ownKeys(prototype).filter((key) => isContentGetter(prototype, key));
    const above = inheritedGetters(Reflect.getPrototypeOf(prototype));
    keys = [...own, ...above.filter((key) => !Object.hasOwn(prototype, key))];
    gettersOfPrototype.set(prototype, keys);
  }
  return keys;
}

/** Any use of the object but as the key of a map. */
const USES_FIELDS = /(?<!\.get\()\bthis\b/;

/**
 * Whether a getter takes its value from outside the object, as from a closure or a WeakMap. One
 * that uses the object's fields is never called, because it might cache its result in one of them.
 */
function isContentGetter(owner: object, key: PropertyKey): boolean {
  const getter = Reflect.getOwnPropertyDescriptor(owner, key)?.get;
  return getter !== undefined && key !== '__proto__' && !USES_FIELDS.test(String(getter));
}

function inOrder(_key: string, part: unknown): unknown {
  if (!isObject(part) || Array.isArray(part)) return part;
  return Object.fromEntries(Object.entries(part).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

export function keepHiddenFields(copy: object, hidden: Hidden): void {
  hiddenOfCopy.set(copy, hidden);
  hasAny = true;
}

export function hasHiddenFields(copy: object, hidden: Hidden | undefined): boolean {
  if (hidden === undefined) return !hiddenOfCopy.has(copy);
  return JSON.stringify(hiddenOfCopy.get(copy)) === JSON.stringify(hidden);
}

/** The name of a hidden field that both have, with different values. */
function differingField(one: unknown, other: unknown): string | undefined {
  if (!isObject(one) || !isObject(other)) return undefined;
  const theirs = hiddenOfCopy.get(other) ?? {};
  for (const [name, text] of Object.entries(hiddenOfCopy.get(one) ?? {})) {
    if (Object.hasOwn(theirs, name) && theirs[name] !== text) return name;
  }
  for (const name of Object.keys(one)) {
    const found = differingField(one[name], other[name]);
    if (found !== undefined) return found;
  }
  return undefined;
}

function expectComparable({ nodes, correctNodes }: WorldView, index: number): void {
  const decisionsOf = (state: unknown): Copy =>
    isObject(state) && isObject(state['decisions']) ? state['decisions'] : {};
  const node = nodes[index];
  for (const [position, value] of Object.entries(decisionsOf(node?.state))) {
    for (const other of correctNodes) {
      const field = differingField(value, decisionsOf(other.state)[position]);
      if (field !== undefined) throw refusal('decisions', `${other.id} and ${node?.id}`, field);
    }
  }
}

function refusal(what: 'decisions' | 'commands', nodes: string, field: string): ModuleError {
  return new ModuleError(
    'observe',
    `the comparison of ${what}`,
    `those of ${nodes} differ only in the hidden field ${field}; ` +
      'give them a toJSON that returns what the nodes must agree on',
  );
}

/** Throws where Raft's invariants would take two different commands for the same one. */
export function expectComparableCommands(
  { nodeIds, correctNodes }: WorldView,
  node: number,
  logOf: (node: number) => LogView | null,
): void {
  const own = hasAny ? logOf(node) : null;
  if (own === null) return;
  for (const { id, index } of correctNodes) {
    const theirs = index === node ? null : logOf(index);
    const field = theirs === null ? undefined : differingFieldOfLogs(own, theirs);
    if (field !== undefined) throw refusal('commands', `${id} and ${nodeIds[node]}`, field);
  }
}

function differingFieldOfLogs(one: LogView, other: LogView): string | undefined {
  // A field beside `command` belongs to its server.
  const contentOf = (entry: unknown): unknown =>
    isObject(entry) && 'command' in entry ? entry['command'] : entry;
  for (let index = one.firstIndex; index <= one.lastIndex; index++) {
    if (one.termAt(index) !== other.termAt(index)) continue;
    const own = one.at?.(index);
    const theirs = other.at?.(index);
    const field = differingField(contentOf(own), contentOf(theirs));
    if (field !== undefined && isSameData(commandOf(own), commandOf(theirs))) return field;
  }
  return undefined;
}

/** A monitor of agreement that throws where it would miss a difference. */
export function refusingHiddenDifferences(monitor: Monitor): Monitor {
  return {
    afterEvent(world, node) {
      const finding = monitor.afterEvent(world, node);
      if (finding === null && hasAny) expectComparable(world, node);
      return finding;
    },
    fork: () => refusingHiddenDifferences(monitor.fork()),
    ...(monitor.hash && { hash: monitor.hash.bind(monitor) }),
    get judged() {
      return monitor.judged !== false;
    },
  };
}
