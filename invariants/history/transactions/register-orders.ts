/** The possible orders of register transactions, as a polygraph. */
import type { History } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { type Node, initialSource } from '../dependencies.ts';
import { label } from '../explain.ts';
import { showKey } from '../model.ts';
import { explainOrders } from './explain-orders.ts';
import { type Edges, type Level, edgeKinds } from './levels.ts';
import { addRealtimeEdges, addSessionEdges } from './order-edges.ts';
import type { Choice, Edge, Polygraph } from './polygraph.ts';
import { depends as dependsTwice, misses as missesTwice } from './unread.ts';

/** Called for each new edge, with its kind and its key. */
type Note = (edges: readonly Edge[], kind: number, key: string) => void;

/**
 * The reads-from edges are known, and two writers of one key may have either order. Under snapshot
 * isolation transaction n has two nodes, 2n and 2n + 1 (see `depends`).
 */
export function registerOrders(
  history: History,
  nodes: readonly Node[],
  level: Level,
  note: Note = () => undefined,
): Polygraph {
  const isSnapshot = level.toleratesWriteSkew;
  const bindsAntiDependencies = (level.kinds & edgeKinds.rw) !== 0;
  const make =
    (link: (from: number, to: number) => Edge[], kind: number) =>
    (from: number, to: number, key: string): Edge[] => {
      if (from === to) return [];
      const edges = link(from, to);
      note(edges, kind, key);
      return edges;
    };
  const once = (from: number, to: number): Edge[] => [[from, to]];
  const reads = make(isSnapshot ? dependsTwice : once, edgeKinds.wr);
  const precedes = make(isSnapshot ? dependsTwice : once, edgeKinds.ww);
  const misses = make(isSnapshot ? missesTwice : once, edgeKinds.rw);
  const known: Edge[] = [];
  const order = orderEdges(history, nodes, level);
  for (const [edge, from] of order.from.entries()) {
    const kind = order.kind[edge] ?? 0;
    known.push(...make(isSnapshot ? dependsTwice : once, kind)(from, order.to[edge] ?? from, ''));
  }
  const writers = new Map<string, number[]>();
  const readers = new Map<string, number[]>();
  for (const [node, { reads: sources, writes }] of nodes.entries()) {
    for (const key of writes) append(writers, key, node);
    for (const { key, from } of sources) {
      if (from !== initialSource) known.push(...reads(from, node, key));
      append(readers, `${from} ${key}`, node);
    }
  }
  const nodeCount = isSnapshot ? 2 * nodes.length : nodes.length;
  // Without anti-dependencies, any write order that extends the known edges is valid.
  if (!bindsAntiDependencies) return { nodeCount, known, choices: [] };
  const choices: Choice[] = [];
  for (const [key, list] of writers) {
    for (const reader of readers.get(`${initialSource} ${key}`) ?? []) {
      for (const writer of list) known.push(...misses(reader, writer, key));
    }
    const before = (a: number, b: number): Edge[] => [
      ...precedes(a, b, key),
      ...(readers.get(`${a} ${key}`) ?? []).flatMap((reader) => misses(reader, b, key)),
    ];
    for (const [place, a] of list.entries()) {
      for (const b of list.slice(place + 1)) {
        choices.push({ either: before(a, b), or: before(b, a) });
      }
    }
  }
  return { nodeCount, known, choices };
}

function append(lists: Map<string, number[]>, name: string, node: number): void {
  const list = lists.get(name);
  if (list === undefined) lists.set(name, [node]);
  else list.push(node);
}

/** The session and real-time edges that the level requires. */
export function orderEdges(history: History, nodes: readonly Node[], level: Level): Edges {
  const edges: Edges = { from: [], to: [], kind: [] };
  const indices = nodes.map(({ index }) => index);
  if ((level.kinds & edgeKinds.session) !== 0) addSessionEdges(history, indices, edges);
  if ((level.kinds & edgeKinds.realtime) !== 0) addRealtimeEdges(history, indices, edges);
  return edges;
}

/**
 * Explains why no order of these transactions is valid. Null if it takes more than one assumption
 * at a time. The nodes come from `core`, and `shown` has the same operations in full.
 */
export function explainRegisters(
  core: History,
  shown: History,
  nodes: readonly Node[],
  level: Level,
): string[] | null {
  const notes = new Map<Edge, { readonly kind: number; readonly key: string }>();
  const polygraph = registerOrders(core, nodes, level, (edges, kind, key) => {
    for (const edge of edges) notes.set(edge, { kind, key: showKey(key) });
  });
  const name = (end: number): string => {
    const node = level.toleratesWriteSkew ? end >> 1 : end;
    return label(item(shown, item(nodes, node).index));
  };
  return explainOrders(polygraph, {
    edge(edge) {
      const { kind, key } = notes.get(edge) ?? { kind: 0, key: '' };
      return `${name(edge[0])} comes before ${name(edge[1])}: ${reason(kind, key)}`;
    },
    side([edge]) {
      if (edge === undefined) return 'so';
      return `${name(edge[0])} wrote ${notes.get(edge)?.key ?? ''} before ${name(edge[1])}`;
    },
  });
}

function reason(kind: number, key: string): string {
  const { ww, wr, rw, session } = edgeKinds;
  if (kind === ww) return `it wrote ${key} first`;
  if (kind === wr) return `the second read ${key} as the first had written it`;
  if (kind === rw) return `the first read ${key} as it was before the second wrote it`;
  return kind === session
    ? 'the same client did it first'
    : 'it completed before the other was invoked';
}
