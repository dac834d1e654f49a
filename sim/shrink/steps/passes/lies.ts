/** Simplifies lies: one field instead of a whole message, and off by one instead of by more. */
import { EventKind, type FaultAction, type Work } from '../../../engine/index.ts';
import { leavesOf, valueAt } from '../../../faults/index.ts';
import type { Move } from '../move.ts';
import type { Session } from '../session.ts';
import { tryFaults } from './values.ts';

/** Simplifies each lie for as long as the violation remains. No event is removed. */
export function* smallerLies(session: Session): Work<void> {
  for (let i = 0; i < session.moves.length; i++) {
    while (yield* tryFaults(session, i, smaller(session.moves[i]))) continue;
  }
}

/** Simpler versions of a lie, simplest first. */
function smaller(move: Move | undefined): FaultAction[] {
  if (move?.kind !== EventKind.fault) return [];
  const lie = move.payload as FaultAction;
  if (lie.kind !== 'lie' || lie['silence'] === true || lie['byUs'] !== undefined) return [];
  const { also, ...alone } = lie;
  const only = also === undefined ? [] : [alone as FaultAction];
  // Such a mark describes the whole message.
  if (lie['lacks'] !== undefined || lie['spoils'] !== undefined) return only;
  const truth = move.target?.payload ?? null;
  const { field, add, value, instead, ...rest } = lie;
  if (instead !== undefined && truth !== null) {
    const changed = leavesOf(truth).flatMap((leaf) => {
      const said = valueAt(instead, leaf.path);
      return said === undefined || said === leaf.value ? [] : [{ ...leaf, said }];
    });
    const steps = changed.flatMap(({ path, value: was, said }) => [
      ...byOne(was, said).map((one) => ({ ...rest, field: path, add: one })),
      { ...rest, field: path, value: said as FaultAction[string] },
    ]);
    return [...only, ...(steps as FaultAction[])];
  }
  if (value !== undefined && typeof field === 'string' && truth !== null) {
    const steps = byOne(valueAt(truth, field), value);
    return [...only, ...steps.map((one) => ({ ...rest, field, add: one }))];
  }
  const isFar = typeof add === 'number' && Math.abs(add) > 1;
  return [...only, ...(isFar ? [{ ...lie, add: Math.sign(add) }] : [])];
}

/** 1 or -1, towards the forged value. Empty if the values are not numbers. */
function byOne(was: unknown, said: unknown): number[] {
  if (typeof was !== 'number' || typeof said !== 'number' || was === said) return [];
  return [Math.sign(said - was)];
}
