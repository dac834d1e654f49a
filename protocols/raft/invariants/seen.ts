/** What a look at a server takes down, for the next look to compare with. */
import { NONE, type Before } from '../../../invariants/index.ts';
import type { NodeView } from '../../../sim/engine/index.ts';
import type { ConfigurationAt } from '../membership/configuration.ts';
import type { RaftState, Transfer } from '../state.ts';

/** What was seen of a server; as a cursor it says how far its log was read. */
export interface Seen extends Before {
  term: number;
  /** What its disk held. */
  durable: object | null;
  configurations: readonly ConfigurationAt[] | null;
  transfer: Transfer | null;
  /** After which events term, commitIndex and lastApplied were set. */
  termSince: number;
  commitIndexSince: number;
  lastAppliedSince: number;
}

/** Nothing yet, in this life. */
export const unseen = (): Seen => ({
  incarnation: NONE,
  term: NONE,
  leads: NONE,
  commitIndex: NONE,
  lastApplied: NONE,
  logVersion: NONE,
  baseIndex: NONE,
  durable: null,
  configurations: null,
  transfer: null,
  truncations: NONE,
  lastIndex: NONE,
  termSince: NONE,
  commitIndexSince: NONE,
  lastAppliedSince: NONE,
});

/** Takes down a server as it is. */
export function note(
  seen: Seen,
  { incarnation, durable }: NodeView,
  state: RaftState,
  leads: number,
  event: number,
): void {
  const { log, currentTerm, commitIndex, lastApplied } = state;
  if (seen.term !== currentTerm) seen.termSince = event;
  if (seen.commitIndex !== commitIndex) seen.commitIndexSince = event;
  if (seen.lastApplied !== lastApplied) seen.lastAppliedSince = event;
  seen.incarnation = incarnation;
  seen.term = currentTerm;
  seen.leads = leads;
  seen.commitIndex = commitIndex;
  seen.lastApplied = lastApplied;
  seen.configurations = state.configurations;
  seen.transfer = state.transfer;
  seen.logVersion = log.version;
  seen.baseIndex = log.baseIndex;
  seen.durable = durable;
  seen.truncations = log.truncations;
  seen.lastIndex = log.lastIndex;
}
