/** Explains why list-append transactions violate a level. */
import type { History } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { label } from '../explain.ts';
import { showKey } from '../model.ts';
import { type Cycle, findCycle } from './cycles.ts';
import { explainOrders } from './explain-orders.ts';
import { type Level, edgeKinds } from './levels.ts';
import type { Inference } from './list-append.ts';
import type { Edge } from './polygraph.ts';
import { ordersOfUnread } from './unread.ts';

/** The inputs of an explanation. `shown` holds the operations that the inference came from. */
export interface Evidence {
  readonly inference: Inference;
  readonly shown: History;
  readonly level: Level;
}

/** An anomaly of one read, else a cycle that the level forbids, else appends that fit no order. */
export function explainLists({ inference, shown, level }: Evidence): string[] {
  const { nodes, edges, anomalies } = inference;
  const anomaly = anomalies.find(({ name }) => level.forbids.includes(name));
  if (anomaly !== undefined) return [anomaly.because, ...facts(shown, anomaly.operations)];
  const cycle = findCycle(nodes.length, edges, level);
  if (cycle !== null) return explainCycle({ inference, shown, level }, cycle);
  return [
    `${level.name}: of two transactions that append to one list, one commits before the other ` +
      'begins, and no read shows which.',
    ...(explainUnread({ inference, shown, level }) ?? [
      ...facts(shown, shown.keys()),
      `No order of the unread appends makes these ${level.name}.`,
    ]),
  ];
}

function facts(shown: History, operations: Iterable<number>): string[] {
  return [...new Set(operations)].map((index) => {
    const operation = item(shown, index);
    const end = operation.outcome === 'fail' ? ' failed' : '';
    return `${label(operation)}${end}.`;
  });
}

function explainCycle(evidence: Evidence, { name, nodes, edges }: Cycle): string[] {
  const steps = edges.map((edge, place) => {
    const next = nodes[(place + 1) % nodes.length] ?? -1;
    return `${stepOf(evidence, nodes[place] ?? -1, next, edge)}.`;
  });
  return [
    `${name}, which ${evidence.level.name} forbids: these dependencies form a cycle.`,
    ...steps,
  ];
}

/** `a comes before b: …` */
function stepOf({ inference, shown }: Evidence, from: number, to: number, edge: number): string {
  const at = (node: number): string => label(item(shown, item(inference.nodes, node)));
  const key = inference.keys[edge] ?? '';
  const reader = inference.longestReader.get(key);
  const seen = reader === undefined ? '' : `, as ${label(item(shown, reader))} shows`;
  const why = reason(inference.edges.kind[edge] ?? 0, showKey(key), seen);
  return `${at(from)} comes before ${at(to)}: ${why}`;
}

function reason(kind: number, key: string, seen: string): string {
  const { ww, wr, rw, session, rival } = edgeKinds;
  if (kind === rival) return `it did not see the other's append to ${key}, and appended too`;
  if (kind === ww) return `it appended to ${key} first${seen}`;
  if (kind === wr) return `the second read from ${key} what the first appended`;
  if (kind === rw) return `the first did not see what the second appended to ${key}`;
  return kind === session
    ? 'the same client did it first'
    : 'it completed before the other was invoked';
}

function explainUnread(evidence: Evidence): string[] | null {
  const { inference, shown, level } = evidence;
  const open = ordersOfUnread(inference.nodes.length, inference.edges, inference.unread, level);
  if (open === null) return null;
  const { polygraph, nodes, sources, keys } = open;
  const nodeAt = (end: number): number => item(nodes, end >> 1);
  const appendedFirst = (side: readonly Edge[]): string => {
    const [from, to] = side[0] ?? [0, 0];
    const key =
      keys[polygraph.choices.findIndex(({ either, or }) => either === side || or === side)];
    const [first, second] = [from, to].map((end) =>
      label(item(shown, item(inference.nodes, nodeAt(end)))),
    );
    return `${first} appended to ${showKey(key ?? '')} before ${second}`;
  };
  return explainOrders(polygraph, {
    side: appendedFirst,
    edge(edge) {
      const known = sources[polygraph.known.indexOf(edge)];
      if (known !== undefined) return stepOf(evidence, nodeAt(edge[0]), nodeAt(edge[1]), known);
      const side = polygraph.choices
        .flatMap(({ either, or }) => [either, or])
        .find((edges) => edges.includes(edge));
      return appendedFirst(side ?? []);
    },
  });
}
