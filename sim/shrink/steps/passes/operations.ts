/** Removes all events of one client, or of one operation. */
import type { Move } from '../move.ts';
import { unitsBy, type Unit } from './units.ts';

export function eachClient(moves: readonly Move[], nodes: number): readonly Unit[] {
  return unitsBy(moves, ({ actor, from }) => {
    const client = Math.max(actor, from);
    return client >= nodes ? `${client}` : '';
  });
}

/** An operation consists of its invocation, its attempts and their responses. */
export function eachOperation(moves: readonly Move[]): readonly Unit[] {
  return unitsBy(moves, ({ operation }) => operation);
}
