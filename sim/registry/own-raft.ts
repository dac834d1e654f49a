/** A user's protocol module may be a Raft. */
import { anyRaft } from '../../invariants/index.ts';
import type { AnyProtocol, Invariant } from '../engine/index.ts';
import type { ProtocolEntry } from '../scenario/index.ts';

/** By its text, because invariants are chosen before there is a state to observe. */
export function observesRaft(protocol: Pick<AnyProtocol, 'observe'>): boolean {
  const text = String(Reflect.get(protocol, 'observe'));
  return /\bcommitIndex\b/.test(text) && /\bterm\b/.test(text) && !/\bdecided\b/.test(text);
}

/** With the invariants of Raft, but for those whose ids the module has taken. */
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
