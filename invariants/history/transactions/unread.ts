/** Snapshot isolation where appends were never read: some order of them must fit. */
import { componentsOf } from '../cycle.ts';
import { type Edges, type Level, edgeKinds, levelGraph } from './levels.ts';
import { type Choice, type Edge, type Polygraph, solve } from './polygraph.ts';

/** The nodes of the transactions whose appends to a key were never read. */
export interface Unread {
  readonly key: string;
  readonly nodes: readonly number[];
}

/** How many partial orders are tried before the answer is null. */
const mostOrders = 10_000;

/** Whether some order of the unread appends fits; null when the search gave up. */
export function canOrderUnread(
  nodeCount: number,
  edges: Edges,
  unread: readonly Unread[],
  level: Level,
  mayContinue: () => boolean,
): boolean | null {
  const open = ordersOfUnread(nodeCount, edges, unread, level);
  if (open === null) return true;
  const { verdict } = solve(open.polygraph, { configurations: mostOrders, mayContinue });
  return verdict === 'unknown' ? null : verdict === 'valid';
}

/** The undecided orders. Transaction n of `nodes` has two polygraph nodes, 2n and 2n + 1. */
export interface OpenOrders {
  readonly polygraph: Polygraph;
  readonly nodes: readonly number[];
  /** By known edge of the polygraph: which of the edges it stands for. */
  readonly sources: readonly number[];
  /** By choice: the key that both append to. */
  readonly keys: readonly string[];
}

/**
 * Under snapshot isolation, of two transactions that append to one list, one commits before the
 * other begins, even if no read shows which. Only pairs within a strongly connected component can
 * form a cycle. Other levels accept any order that extends the known edges. Null if no order is
 * undecided.
 */
export function ordersOfUnread(
  nodeCount: number,
  edges: Edges,
  unread: readonly Unread[],
  level: Level,
): OpenOrders | null {
  if (!level.toleratesWriteSkew || unread.length === 0) return null;
  const component = componentsOf(levelGraph(nodeCount, edges, allEdges(level)));
  const pairs = unread.flatMap(({ key, nodes }) =>
    pairsWithin(nodes, component).map(([a, b]) => ({ key, a, b })),
  );
  if (pairs.length === 0) return null;
  const nodes = nodesAround(pairs, component);
  const numbers = new Map(nodes.map((node, number) => [node, number]));
  const known: Edge[] = [];
  const sources: number[] = [];
  for (let edge = 0; edge < edges.from.length; edge += 1) {
    const kind = edges.kind[edge] ?? 0;
    const [from, to] = [numbers.get(edges.from[edge] ?? -1), numbers.get(edges.to[edge] ?? -1)];
    if ((kind & level.kinds) === 0 || from === undefined || to === undefined) continue;
    for (const each of kind === edgeKinds.rw ? misses(from, to) : depends(from, to)) {
      known.push(each);
      sources.push(edge);
    }
  }
  const choices = pairs.map(({ a, b }): Choice => {
    const [from, to] = [numbers.get(a) ?? 0, numbers.get(b) ?? 0];
    return { either: depends(from, to), or: depends(to, from) };
  });
  const polygraph = { nodeCount: 2 * nodes.length, known, choices };
  return { polygraph, nodes, sources, keys: pairs.map(({ key }) => key) };
}

/** As in `levelGraph`, but interleaved: the odd node is reached by an anti-dependency. */
export function depends(from: number, to: number): Edge[] {
  return [
    [2 * from, 2 * to],
    [2 * from + 1, 2 * to],
  ];
}

/** An anti-dependency. A second one cannot follow it. */
export function misses(from: number, to: number): Edge[] {
  return [[2 * from, 2 * to + 1]];
}

/** The level with all edges in one graph. A node on no cycle here is on none in `levelGraph`. */
function allEdges(level: Level): Level {
  return { ...level, toleratesWriteSkew: false };
}

function pairsWithin(nodes: readonly number[], component: Int32Array): Edge[] {
  const byComponent = new Map<number, number[]>();
  for (const node of nodes) {
    const members = byComponent.get(component[node] ?? -1);
    if (members === undefined) byComponent.set(component[node] ?? -1, [node]);
    else members.push(node);
  }
  return [...byComponent.values()].flatMap((members) =>
    members.flatMap((a, place) => members.slice(place + 1).map((b): Edge => [a, b])),
  );
}

/** All nodes of the components that the pairs are in. */
function nodesAround(pairs: readonly { readonly a: number }[], component: Int32Array): number[] {
  const concerned = new Set(pairs.map(({ a }) => component[a]));
  return [...component.keys()].filter((node) => concerned.has(component[node]));
}
