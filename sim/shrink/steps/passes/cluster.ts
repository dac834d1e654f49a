/** Tries smaller clusters, which have smaller majorities and so shorter runs. */
import { touches } from '../move.ts';
import { withoutNodes } from '../rename.ts';
import type { Session } from '../session.ts';

/** Removes the nodes with the fewest events, and tries the smallest cluster first. */
export function fewerNodes(session: Session): void {
  const { moves, variant } = session;
  const { nodes } = variant;
  // A class may have another bug at a size that its test does not have.
  if (session.runsClass) return;
  const counts = Array.from(
    { length: nodes },
    (_, node) => moves.filter((move) => touches(move, node)).length,
  );
  const idle = counts
    .map((count, node) => ({ count, node }))
    .toSorted((a, b) => a.count - b.count || b.node - a.node)
    .map(({ node }) => node);
  for (let left = 1; left < nodes; left++) {
    const gone = idle.slice(0, nodes - left);
    if (session.begin(withoutNodes(moves, nodes, gone), { ...variant, nodes: left })) return;
  }
}
