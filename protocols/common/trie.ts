/**
 * An immutable hash trie (Bagwell, "Ideal Hash Trees", 2001). A change copies one path and shares
 * the rest, so two versions are compared by looking only where they differ.
 */
import { finish, mixString } from '../../sim/engine/index.ts';

export interface Entry<Value> {
  readonly key: string;
  readonly hash: number;
  readonly value: Value;
  /** The key's position in insertion order. */
  readonly rank: number;
}

/** A leaf has entries and no branches. */
export interface Trie<Value> {
  readonly entries: readonly Entry<Value>[];
  readonly branches: readonly Trie<Value>[] | null;
}

const BITS = 4;
const WIDTH = 1 << BITS;

export const emptyTrie: Trie<never> = { entries: [], branches: null };

export function keyHash(key: string): number {
  return finish(mixString(0, key));
}

export function find<Value>(
  trie: Trie<Value>,
  key: string,
  hash: number,
): Entry<Value> | undefined {
  let at = trie;
  for (let shift = 0; at.branches !== null; shift += BITS) {
    at = at.branches[branchOf(hash, shift)] as Trie<Value>;
  }
  return at.entries.find((entry) => entry.hash === hash && entry.key === key);
}

/** Returns the trie with `old` replaced by `entry`. Both have this hash; either may be absent. */
export function replace<Value>(
  { entries, branches }: Trie<Value>,
  hash: number,
  old: Entry<Value> | undefined,
  entry: Entry<Value> | undefined,
  shift = 0,
): Trie<Value> {
  if (branches !== null) {
    const copy = branches.slice();
    const at = branchOf(hash, shift);
    copy[at] = replace(copy[at] as Trie<Value>, hash, old, entry, shift + BITS);
    return { entries, branches: copy };
  }
  const copy = entries.slice();
  const at = old === undefined ? copy.length : copy.indexOf(old);
  if (entry === undefined) copy.splice(at, 1);
  else copy[at] = entry;
  if (copy.length <= WIDTH || shift >= 32) return { entries: copy, branches: null };
  const leaves = Array.from({ length: WIDTH }, (_, branch) => ({
    entries: copy.filter((one) => branchOf(one.hash, shift) === branch),
    branches: null,
  }));
  return { entries: [], branches: leaves };
}

/** The entries of `trie` that are missing or different in `other`, in insertion order. */
export function difference<Value>(trie: Trie<Value>, other: Trie<Value>): Entry<Value>[] {
  const found: Entry<Value>[] = [];
  collect(trie, other, other, found);
  // A leaf is already in order.
  return trie.branches === null || found.length < 2 ? found : found.sort((a, b) => a.rank - b.rank);
}

/** `beside` is the subtree of `other` at the same position as `trie`. */
function collect<Value>(
  trie: Trie<Value>,
  beside: Trie<Value>,
  other: Trie<Value>,
  found: Entry<Value>[],
): void {
  trie.branches?.forEach((branch, i) => {
    const theirs = beside.branches?.[i] ?? emptyTrie;
    if (branch !== theirs) collect(branch, theirs, other, found);
  });
  trie.entries.forEach((entry, i) => {
    if (entry === beside.entries[i]) return;
    if (find(other, entry.key, entry.hash)?.value !== entry.value) found.push(entry);
  });
}

function branchOf(hash: number, shift: number): number {
  return (hash >>> shift) & (WIDTH - 1);
}
