/** The last observed state of a server, which the next observation is compared with. */
import { NONE, type Before } from '../../../invariants/index.ts';
import type { NodeView } from '../../../sim/engine/index.ts';
import type { ConfigurationAt } from '../membership/configuration.ts';
import type { RaftState } from '../state.ts';

/** A server's last observed state. It also serves as a cursor into the server's log. */
export interface Seen extends Before {
  term: number;
  votedFor: string | null;
  /** How many votes it has counted as a candidate. */
  votes: number;
  /** The contents of its disk. */
  durable: object | null;
  configurations: readonly ConfigurationAt[] | null;
  /** The pending transfer, by value: a fork copies the object. */
  transferTo: string | undefined;
  isTargetTold: boolean | undefined;
  /** The events that set term, commitIndex and lastApplied. */
  termSince: number;
  commitIndexSince: number;
  lastAppliedSince: number;
}

/** A user's variant may count its votes elsewhere. */
export function votesOf({ votesGranted }: Partial<RaftState>): number {
  return votesGranted?.length ?? 0;
}

/** The initial value for each incarnation. */
export const unseen = (): Seen => ({
  incarnation: NONE,
  term: NONE,
  votedFor: null,
  votes: 0,
  leads: NONE,
  commitIndex: NONE,
  lastApplied: NONE,
  logVersion: NONE,
  baseIndex: NONE,
  durable: null,
  configurations: null,
  transferTo: undefined,
  isTargetTold: undefined,
  truncations: NONE,
  lastIndex: NONE,
  termSince: NONE,
  commitIndexSince: NONE,
  lastAppliedSince: NONE,
});

export const hasOtherTransfer = ({ transfer }: RaftState, seen: Readonly<Seen>): boolean =>
  transfer?.to !== seen.transferTo || transfer?.isTold !== seen.isTargetTold;

/** Records a server's current state in `seen`. */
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
  seen.votedFor = state.votedFor;
  seen.votes = votesOf(state);
  seen.leads = leads;
  seen.commitIndex = commitIndex;
  seen.lastApplied = lastApplied;
  seen.configurations = state.configurations;
  seen.transferTo = state.transfer?.to;
  seen.isTargetTold = state.transfer?.isTold;
  seen.logVersion = log.version;
  seen.baseIndex = log.baseIndex;
  seen.durable = durable;
  seen.truncations = log.truncations;
  seen.lastIndex = log.lastIndex;
}
