/**
 * Rewrites the lies of a run for a candidate with fewer views. A lie quotes numbers, digests and
 * signatures of true messages, and the candidate's true messages have others in their place.
 */
import {
  EventKind,
  isObject,
  type FaultAction,
  type Payload,
  type World,
} from '../../engine/index.ts';
import { isSignature } from '../../faults/index.ts';
import type { Move } from './move.ts';

/** The messages in flight that the latest event has sent, in their order. */
export function justSent({ schedule, eventIndex }: World): Payload[] {
  const sent: { id: number; payload: Payload }[] = [];
  schedule.each(({ kind, cause, id, payload }) => {
    if (kind === EventKind.message && cause === eventIndex) sent.push({ id, payload });
  });
  return sent.toSorted((a, b) => a.id - b.id).map(({ payload }) => payload);
}

export class Translation {
  /** By `keyOf` an old value: the new one. */
  private readonly values = new Map<string, unknown>();
  /** By kind of number: how far the latest one has moved. */
  private readonly offsets = new Map<string, number>();

  /** `old` and `now` are the same part of corresponding messages. */
  learn(old: unknown, now: unknown, name = ''): void {
    if (isSignature(old) || !isObject(old)) {
      if (typeof old !== typeof now || old === null || now === null) return;
      this.values.set(keyOf(old, name), now);
      if (typeof old === 'number' && old >= 0)
        this.offsets.set(kindOf(name), (now as number) - old);
    } else if (isObject(now) && Reflect.get(old, 'type') === Reflect.get(now, 'type')) {
      for (const [key, part] of Object.entries(old)) {
        this.learn(part, Reflect.get(now, key), Array.isArray(old) ? name : key);
      }
    }
  }

  /** Any other move stays as it is. */
  ofLie(move: Move): Move {
    const lie = move.payload as FaultAction;
    if (move.kind !== EventKind.fault || lie.kind !== 'lie') return move;
    const { field, value, instead } = lie;
    const name = typeof field === 'string' ? (field.split('.').at(-1) ?? '') : '';
    const payload = {
      ...lie,
      ...(value !== undefined && { value: this.translated(value, name) }),
      ...(instead !== undefined && { instead: this.translated(instead, '') }),
    };
    return { ...move, payload: payload as FaultAction };
  }

  private translated(old: unknown, name: string): unknown {
    if (isSignature(old) || !isObject(old)) {
      const isCounter = typeof old === 'number' && old >= 0;
      const unknown = isCounter ? old + (this.offsets.get(kindOf(name)) ?? 0) : old;
      return this.values.get(keyOf(old, name)) ?? unknown;
    }
    if (Array.isArray(old)) return old.map((item) => this.translated(item, name));
    const fields = Object.entries(old).map(([key, part]) => [key, this.translated(part, key)]);
    return Object.fromEntries(fields);
  }
}

function keyOf(value: unknown, name: string): string {
  if (isSignature(value)) return `signature ${value.signer} ${value.tag}`;
  return `${typeof value === 'string' ? 'text' : `value ${kindOf(name)}`} ${String(value)}`;
}

/** The last word of a field's name, so that `validRound` moves with `round`. */
function kindOf(name: string): string {
  return (name.split(/_|(?=[A-Z])/).at(-1) ?? '').toLowerCase();
}
