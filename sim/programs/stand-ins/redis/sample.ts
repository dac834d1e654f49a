/** Random sampling, for commands such as SPOP and HRANDFIELD. */

/**
 * Returns up to `count` distinct items in random order. With a negative count, returns `-count`
 * items, which may repeat.
 */
export function some<Item>(items: readonly Item[], count: number): Item[] {
  const rest = [...items];
  if (count < 0) return Array.from({ length: -count }, () => draw(rest)).flat();
  const chosen: Item[] = [];
  while (chosen.length < count && rest.length > 0) {
    chosen.push(...rest.splice(Math.floor(Math.random() * rest.length), 1));
  }
  return chosen;
}

const draw = <Item>(items: readonly Item[]): Item[] => {
  const place = Math.floor(Math.random() * items.length);
  return items.slice(place, place + 1);
};
