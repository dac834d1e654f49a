/** The requests that a search sends besides the operations of clients. */
import type { ScriptCommand } from '../../../sim/scenario/index.ts';

/** Within the keys of the workload `map`. The first range always has the smallest, `k1`. */
const USUAL_SPLIT = 'k5';

/** `owners` are the nodes or groups. A request that does not fit the ranges changes nothing. */
export function rangeRequests(
  written: Readonly<Record<string, unknown>>,
  owners: readonly string[],
): ScriptCommand[] {
  const moves = (key: string): ScriptCommand[] =>
    owners.map((to) => ({ type: 'move-range', key, to }));
  if (written['search_requests'] !== 'all') return moves('k1');
  const [boundary = USUAL_SPLIT] = (written['boundaries'] ?? []) as readonly string[];
  return [
    ...moves('k1'),
    ...moves(boundary),
    { type: 'split-range', key: boundary },
    { type: 'split-range', key: 'k2' },
    { type: 'merge-range', key: 'k1' },
    { type: 'merge-range', key: boundary },
    { type: 'scan' },
  ];
}
