/** Requests to a directory that does not answer must not pile up. */
import { Stateless, warning } from '../../../../invariants/index.ts';
import type { Finding, Invariant, WorldView } from '../../../../sim/engine/index.ts';
import type { RangeState } from '../state.ts';
import { stateOf } from './nodes.ts';

/** The open requests of a node, or of a group of which the node has a replica. */
export interface Asker {
  readonly pending: RangeState['pending'];
  readonly group?: string;
}

export function asksOnceAmong(askersAt: (state: RangeState) => readonly Asker[]): Invariant {
  const askersOf = (world: WorldView, node: number): readonly Asker[] => {
    const state = stateOf(world, node);
    return state === null ? [] : askersAt(state);
  };
  return {
    id: 'partitioning/asks-once',
    title: 'a node has at most one open request to the directory for each range and purpose',
    source: 'Raft dissertation, §6.3: a client resends its request, and makes no new one',
    create: () =>
      new Stateless({
        hasSubject: (world, node) =>
          askersOf(world, node).some(({ pending }) => pending.length > 0),
        check: (world, node) => repeatedRequest(world, node, askersOf(world, node)),
      }),
  };
}

export const asksOnce: Invariant = asksOnceAmong((state) => [state]);

function repeatedRequest(world: WorldView, node: number, askers: readonly Asker[]): Finding | null {
  for (const { pending, group } of askers) {
    if (pending.length < 2) continue;
    const subjects = pending.map(({ tag }) => {
      const { why, start } = tag as { readonly why: string; readonly start?: string };
      return start === undefined ? why : `the ${why} range [${start}..`;
    });
    const repeated = subjects.find((subject, i) => subjects.indexOf(subject) < i);
    if (repeated === undefined) continue;
    const behalf = group === undefined ? '' : ` (for ${group})`;
    return warning(world, node, `asks the directory again about ${repeated}${behalf}`);
  }
  return null;
}
