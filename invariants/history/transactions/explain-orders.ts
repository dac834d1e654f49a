/** Explains why no order of some transactions is valid, when the order of writes is unknown. */
import { shortestPath } from '../cycle.ts';
import type { Choice, Edge, Polygraph } from './polygraph.ts';

/** Describes the parts of a polygraph. */
export interface Words {
  /** `a comes before b: …`, for an edge. */
  edge(edge: Edge): string;
  /** `a wrote x before b`, for a side of a choice. */
  side(side: readonly Edge[]): string;
}

/**
 * Derives the contradiction step by step: the known edges form a cycle, or both sides of a choice
 * do. Null if it takes more than one assumption at a time. Meant for small polygraphs, because
 * every choice is tried at every step.
 */
export function explainOrders(polygraph: Polygraph, words: Words): string[] | null {
  const edges = [...polygraph.known];
  const sentences: string[] = [];
  let open = polygraph.choices;
  const label = (cycle: readonly Edge[]): string[] => cycle.map((edge) => words.edge(edge));
  const suppose = (side: readonly Edge[], cycle: readonly Edge[]): string =>
    `If ${words.side(side)}, then there is a cycle: ${label(cycle).join('; ')}.`;
  const known = cycleOf(polygraph.nodeCount, edges);
  if (known !== null) return [...label(known).map((step) => `${step}.`), circle];
  for (;;) {
    let forced: { choice: Choice; wrong: Edge[]; isEither: boolean } | null = null;
    for (const choice of open) {
      const either = cycleOf(polygraph.nodeCount, [...edges, ...choice.either]);
      const or = cycleOf(polygraph.nodeCount, [...edges, ...choice.or]);
      if (either !== null && or !== null) {
        return [...sentences, suppose(choice.either, either), suppose(choice.or, or)];
      }
      const wrong = either ?? or;
      if (wrong !== null) forced ??= { choice, wrong, isEither: either !== null };
    }
    if (forced === null) return null;
    const { choice, wrong, isEither } = forced;
    const [refuted, left] = isEither ? [choice.either, choice.or] : [choice.or, choice.either];
    sentences.push(`${suppose(refuted, wrong)} So ${words.side(left)}.`);
    edges.push(...left);
    open = open.filter((other) => other !== choice);
  }
}

const circle = 'These dependencies form a cycle.';

/** A shortest cycle, as its edges; of edges between the same two nodes the first counts. */
function cycleOf(nodeCount: number, edges: readonly Edge[]): Edge[] | null {
  const graph: number[][] = Array.from({ length: nodeCount }, () => []);
  const between = new Map<string, Edge>();
  for (const edge of edges) {
    const [from, to] = edge;
    const name = `${from} ${to}`;
    if (between.has(name)) continue;
    between.set(name, edge);
    graph[from]?.push(to);
  }
  let best: number[] | null = null;
  for (let node = 0; node < nodeCount; node += 1) {
    const path = shortestPath(graph, node, node);
    if (path !== null && (best === null || path.length < best.length)) best = path;
  }
  if (best === null) return null;
  const ends = best;
  return ends.slice(1).flatMap((to, place) => {
    const edge = between.get(`${ends[place]} ${to}`);
    return edge === undefined ? [] : [edge];
  });
}
