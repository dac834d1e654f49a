/**
 * An immutable map from non-negative integers to values. A change copies one path of the tree and
 * shares the rest. It is plain data, because it passes between the realm and the host.
 */

export interface Table<Value> {
  /** The root selects its child by the key's bits from this position on. */
  readonly shift: number;
  readonly root: Branch<Value> | undefined;
}
type Branch<Value> = readonly (Branch<Value> | Value | undefined)[];

const BITS = 4;
const MASK = (1 << BITS) - 1;

export const EMPTY: Table<never> = { shift: 0, root: undefined };

export function get<Value>(table: Table<Value>, key: number): Value | undefined {
  if (key >>> table.shift > MASK) return undefined;
  let branch = table.root;
  for (let shift = table.shift; shift > 0; shift -= BITS) {
    branch = branch?.[(key >>> shift) & MASK] as Branch<Value> | undefined;
  }
  return branch?.[key & MASK] as Value | undefined;
}

/** `undefined` removes the key. */
export function put<Value>(
  table: Table<Value>,
  key: number,
  value: Value | undefined,
): Table<Value> {
  let { shift, root } = table;
  for (; key >>> shift > MASK; shift += BITS) root &&= [root];
  return { shift, root: putBelow(root, shift, key, value) };
}

function putBelow<Value>(
  branch: Branch<Value> | undefined,
  shift: number,
  key: number,
  value: Value | undefined,
): Branch<Value> | undefined {
  const copy = branch?.slice() ?? [];
  const at = (key >>> shift) & MASK;
  const child = copy[at] as Branch<Value> | undefined;
  copy[at] = shift === 0 ? value : putBelow(child, shift - BITS, key, value);
  return copy[at] === undefined && copy.every((one) => one === undefined) ? undefined : copy;
}

/** In ascending order of keys. */
export function entriesOf<Value>(table: Table<Value>): [number, Value][] {
  const found: [number, Value][] = [];
  const walk = (branch: Branch<Value>, shift: number, prefix: number): void => {
    branch.forEach((child, at) => {
      if (child === undefined) return;
      const key = prefix | (at << shift);
      if (shift === 0) found.push([key, child as Value]);
      else walk(child as Branch<Value>, shift - BITS, key);
    });
  };
  if (table.root !== undefined) walk(table.root, table.shift, 0);
  return found;
}

/** The keys whose values are not the same objects in both, in ascending order. */
export function changedKeys<Value>(a: Table<Value>, b: Table<Value>): number[] {
  const found: number[] = [];
  const top = Math.max(a.shift, b.shift);
  const raised = ({ shift, root }: Table<Value>): unknown =>
    shift === top ? root : raised({ shift: shift + BITS, root: root && [root] });
  const walk = (one: unknown, other: unknown, shift: number, prefix: number): void => {
    if (one === other) return;
    if (shift < 0) return void found.push(prefix);
    const [x, y] = [one, other] as (Branch<Value> | undefined)[];
    for (let at = 0; at <= MASK; at++) walk(x?.[at], y?.[at], shift - BITS, prefix | (at << shift));
  };
  walk(raised(a), raised(b), top, 0);
  return found;
}

/** The versions of a table share most branches, so each branch is counted once. */
const counts = new WeakMap<object, number>();

/** How many keys from `first` to before `end` have a value. */
export function countKeys({ root, shift }: Table<unknown>, first = 0, end = Infinity): number {
  const span = (MASK + 1) * (1 << shift);
  if (root === undefined || end <= 0 || first >= span) return 0;
  const isWhole = first <= 0 && end >= span;
  if (isWhole && counts.has(root)) return counts.get(root) as number;
  const count = root.reduce<number>((sum, child, at) => {
    if (shift === 0) return sum + Number(child !== undefined && at >= first && at < end);
    const below = { root: child as Branch<unknown> | undefined, shift: shift - BITS };
    return sum + countKeys(below, first - (at << shift), end - (at << shift));
  }, 0);
  if (isWhole) counts.set(root, count);
  return count;
}
