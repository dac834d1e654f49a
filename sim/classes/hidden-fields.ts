/**
 * The copy of a decision or of a log's command lacks the fields that are not enumerable or have a
 * symbol as their key, such as the getters of a class. Such a field may be the content or only a
 * cache, so values that differ only there can neither agree nor conflict. The user has to say which
 * it is. A symbol often only tags a node's copy, so that is a gap.
 */
import { commandOf, isSameData } from '../../invariants/index.ts';
import {
  isObject,
  ModuleError,
  type LogView,
  type Monitor,
  type Plain,
  type WorldView,
  runFact,
  type RunFact,
} from '../engine/index.ts';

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

/** The names of the hidden fields that both have, with different values. */
function differingFields(one: unknown, other: unknown, found: string[] = []): string[] {
  if (!isObject(one) || !isObject(other)) return found;
  const theirs = hiddenOfCopy.get(other) ?? {};
  for (const [name, text] of Object.entries(hiddenOfCopy.get(one) ?? {})) {
    if (Object.hasOwn(theirs, name) && theirs[name] !== text) found.push(name);
  }
  for (const name of Object.keys(one)) differingFields(one[name], other[name], found);
  return found;
}

/** Throws if the node differs from another in a hidden field. Under a symbol, that is a fact. */
function compareWithOthers(
  { nodeIds, correctNodes }: WorldView,
  node: number,
  values: 'decisions' | 'commands',
  differencesTo: (other: number) => string[],
): RunFact | null {
  let symbol: string | undefined;
  for (const { id, index } of correctNodes) {
    const fields = index === node ? [] : differencesTo(index);
    const field = fields.find((name) => !name.startsWith('Symbol('));
    if (field !== undefined) {
      throw new ModuleError(
        'observe',
        `the comparison of ${values}`,
        `those of ${id} and ${nodeIds[node]} differ only in the hidden field ${field}; ` +
          'give them a toJSON that returns what the nodes must agree on',
      );
    }
    symbol ??= fields[0];
  }
  return symbol === undefined ? null : runFact('symbol-differs', { values, field: symbol });
}

function compareDecisions(world: WorldView, node: number): RunFact | null {
  const decisionsOf = (index: number): Copy => {
    const state: unknown = world.nodes[index]?.state;
    return isObject(state) && isObject(state['decisions']) ? state['decisions'] : {};
  };
  const own = Object.entries(decisionsOf(node));
  return compareWithOthers(world, node, 'decisions', (other) =>
    own.flatMap(([position, value]) => differingFields(value, decisionsOf(other)[position])),
  );
}

/** Notices where Raft's invariants would take two different commands for the same one. */
export function compareCommands(
  world: WorldView,
  node: number,
  logOf: (node: number) => LogView | null,
): RunFact | null {
  const own = hasAny ? logOf(node) : null;
  if (own === null) return null;
  return compareWithOthers(world, node, 'commands', (other) => {
    const theirs = logOf(other);
    return theirs === null ? [] : differingFieldsOfLogs(own, theirs);
  });
}

function differingFieldsOfLogs(one: LogView, other: LogView): string[] {
  // A field beside `command` belongs to its server.
  const contentOf = (entry: unknown): unknown =>
    isObject(entry) && 'command' in entry ? entry['command'] : entry;
  const found: string[] = [];
  for (let index = one.firstIndex; index <= one.lastIndex; index++) {
    if (one.termAt(index) !== other.termAt(index)) continue;
    const own = one.at?.(index);
    const theirs = other.at?.(index);
    const fields = differingFields(contentOf(own), contentOf(theirs));
    const isNews = fields.some((field) => !found.includes(field));
    if (isNews && isSameData(commandOf(own), commandOf(theirs))) found.push(...fields);
  }
  return found;
}

/** A monitor of agreement that also notices the differences that it would miss. */
export function comparingHiddenFields(monitor: Monitor, fact: RunFact | null = null): Monitor {
  return {
    afterEvent(world, node) {
      const finding = monitor.afterEvent(world, node);
      if (finding === null && hasAny) fact = compareDecisions(world, node) ?? fact;
      return finding;
    },
    tallied: () => (fact === null ? [] : [fact]),
    fork: () => comparingHiddenFields(monitor.fork(), fact),
    ...(monitor.hash && { hash: monitor.hash.bind(monitor) }),
    get judged() {
      return monitor.judged !== false;
    },
  };
}
