/** Detects that a user's protocol is a Raft implementation, and adds Raft's invariants. */
import { anyRaft } from '../../../invariants/index.ts';
import type { AnyProtocol, Invariant } from '../../engine/index.ts';
import type { ProtocolEntry } from '../../scenario/index.ts';

/** Inspects the source text, because invariants are chosen before any state can be observed. */
export function observesRaft(protocol: Pick<AnyProtocol, 'observe'>): boolean {
  const text = String(Reflect.get(protocol, 'observe'));
  return /\bcommitIndex\b/.test(text) && /\bterm\b/.test(text) && !/\bdecided\b/.test(text);
}

/** Adds Raft's invariants, except those whose ids the module already defines. */
export function withRaft(entry: ProtocolEntry, isDefault: boolean): ProtocolEntry {
  const { invariants, unpromised = [] } = entry;
  const taken = new Set([...invariants, ...unpromised].map(({ id }) => id));
  const fresh = (some: readonly Invariant[]) => some.filter(({ id }) => !taken.has(id));
  const raft = anyRaft(isDefault);
  return {
    ...entry,
    invariants: [...invariants, ...fresh(raft.invariants)],
    unpromised: [...unpromised, ...fresh(raft.unpromised)],
  };
}
