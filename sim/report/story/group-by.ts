/** Groups items by their keys. An item may have several keys, or none. */
export function groupBy<Item, Key>(
  items: readonly Item[],
  keysOf: (item: Item, i: number) => readonly Key[],
): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  items.forEach((item, i) => {
    for (const key of keysOf(item, i)) {
      if (groups.get(key)?.push(item) === undefined) groups.set(key, [item]);
    }
  });
  return groups;
}
