/** Removes single faults, and faults together with their ends. */
import { EventKind, type FaultAction } from '../../../engine/index.ts';
import type { Move } from '../move.ts';
import { rowOf } from '../../../faults/index.ts';
import type { Unit } from './units.ts';

/** Every fault alone. */
export function eachFault(moves: readonly Move[]): readonly Unit[] {
  return moves.flatMap(({ kind }, i) => (kind === EventKind.fault ? [[i]] : []));
}

/**
 * Pairs a crash with its restart, a pause with its resume, and a network fault with its end. Often
 * neither can be removed alone, because later events need the node or the link.
 */
export function faultPairs(moves: readonly Move[]): readonly Unit[] {
  const units: Unit[] = [];
  /** By kind: the position of the next such fault. */
  const next = new Map<string, number>();
  for (let i = moves.length - 1; i >= 0; i--) {
    const kind = actionOf(moves[i] as Move)?.kind;
    if (kind === undefined) continue;
    const end = Math.min(...endersOf(kind).map((ender) => next.get(ender) ?? Infinity));
    if (end < Infinity) units.push([i, end]);
    next.set(kind, i);
  }
  return units.reverse();
}

function actionOf({ kind, payload }: Move): FaultAction | null {
  return kind === EventKind.fault ? (payload as FaultAction) : null;
}

function endersOf(kind: string): readonly string[] {
  const endedBy = rowOf(kind)?.endedBy;
  if (endedBy === null) return [];
  return endedBy === undefined ? ['heal', 'end'] : [endedBy, 'heal', 'end'];
}
