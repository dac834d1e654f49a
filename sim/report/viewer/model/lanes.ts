/** Which nodes and clients the page draws. Both lists hold actors, in their order. */
import { maelstromServices } from '../../../scenario/index.ts';
import type { Store } from './store.ts';

/** Those that took part in the run. Until a long trace is scanned, that may be any. */
export function lanesOf({ header, summary, scanned, count }: Store): number[] {
  const all = [...header.nodes, ...header.clients].map((_, actor) => actor);
  if (scanned < count || summary.participants.size === 0) return all;
  return all.filter((actor) => summary.participants.has(actor));
}

/** The cluster. An idle node counts for a quorum, but an unused service of Maelstrom does not. */
export function membersOf({ header, summary }: Store): number[] {
  return header.nodes.flatMap((name, node) =>
    maelstromServices.includes(name) && !summary.participants.has(node) ? [] : [node],
  );
}
