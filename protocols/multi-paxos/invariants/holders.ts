/** An immutable set of nodes in the order of their arrival. Adding one copies nothing. */

/** The first `count` nodes of a sequence that only grows, and that longer sets share. */
export interface Holders {
  readonly count: number;
  readonly places: Map<number, number>;
}

export function isHolder({ count, places }: Holders, node: number): boolean {
  return (places.get(node) ?? count) < count;
}

export function nodesOf({ count, places }: Holders): number[] {
  return [...places.keys()].slice(0, count);
}

export function withHolder(holders: Holders | null, node: number): Holders {
  if (holders === null) return { count: 1, places: new Map<number, number>().set(node, 0) };
  if (isHolder(holders, node)) return holders;
  const { count, places } = holders;
  // Another fork may have continued the sequence.
  const own = places.size === count ? places : new Map([...places].slice(0, count));
  return { count: count + 1, places: own.set(node, count) };
}
