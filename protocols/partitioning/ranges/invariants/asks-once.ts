/** A node's requests to a directory that does not answer must not pile up. */
import { Stateless, warning } from '../../../../invariants/index.ts';
import type { Finding, Invariant, WorldView } from '../../../../sim/engine/index.ts';
import { stateOf } from './nodes.ts';

export const asksOnce: Invariant = {
  id: 'partitioning/asks-once',
  title: 'a node has at most one open request to the directory for each range and purpose',
  source: 'Raft dissertation, §6.3: a client resends its request, and makes no new one',
  create: () =>
    new Stateless({
      hasSubject: (world, node) => (stateOf(world, node)?.pending.length ?? 0) > 0,
      check: repeatedRequest,
    }),
};

function repeatedRequest(world: WorldView, node: number): Finding | null {
  const pending = stateOf(world, node)?.pending ?? [];
  if (pending.length < 2) return null;
  const subjects = pending.map(({ tag }) => {
    const { why, start } = tag as { readonly why: string; readonly start?: string };
    return start === undefined ? why : `the ${why} range [${start}..`;
  });
  const repeated = subjects.find((subject, i) => subjects.indexOf(subject) < i);
  if (repeated === undefined) return null;
  return warning(world, node, `asks the directory again about ${repeated}`);
}
