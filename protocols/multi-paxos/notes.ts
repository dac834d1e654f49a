/**
 * The sentences of Multi-Paxos's notes. They give what the node knows, and not what the papers
 * conclude from it, so that they stay true when a mutant replaces a rule.
 */
import type { NodeId } from '../../sim/engine/index.ts';
import { requestWithId } from '../common/index.ts';
import { describeBallot, type Ballot } from './ballot.ts';
import { valueText } from './holdings.ts';
import type { LoggedRequest, MultiPaxosEffects, Proposal } from './messages.ts';
import type { MultiPaxosNoteKind } from './note-kinds.ts';
import type { MultiPaxosState } from './state.ts';

/** The arguments of `effects.note`. */
type Note = readonly [kind: MultiPaxosNoteKind, text: string];

export function ballotRefused({ promised }: MultiPaxosState, ballot: Ballot): Note {
  const reason = `it has promised ${describeBallot(promised)}`;
  return ['reject-ballot', `refuses ballot ${describeBallot(ballot)}: ${reason}`];
}

export function staleLeader(state: MultiPaxosState, ballot: Ballot): Note {
  const { seen, promised } = state;
  if (seen === promised) return ballotRefused(state, ballot);
  const reason = `it has seen ${describeBallot(seen)}`;
  return ['stale-leader', `refuses a heartbeat of ballot ${describeBallot(ballot)}: ${reason}`];
}

export function preempted({ ballot }: MultiPaxosState, higher: Ballot): Note {
  const reason = `it learns of ballot ${describeBallot(higher)}`;
  return ['preempted', `gives up ballot ${describeBallot(ballot)}: ${reason}`];
}

export function electionFailed({ ballot, promises: { length }, options }: MultiPaxosState): Note {
  const reason = `it times out with ${length} ${length === 1 ? 'promise' : 'promises'}`;
  const stated = [
    options.prepareQuorum !== null && `prepare_quorum is ${options.prepareQuorum}`,
    options.acceptQuorum !== null && `accept_quorum is ${options.acceptQuorum}`,
  ].filter((part) => part !== false);
  const quorums = stated.length === 0 ? '' : `; ${stated.join(', ')}`;
  return ['election-failed', `gives up ballot ${describeBallot(ballot)}: ${reason}${quorums}`];
}

export function adoption(slot: number, { ballot, value }: Proposal): Note {
  const reason = `that value is reported as accepted under ${describeBallot(ballot)}`;
  return ['adopt', `adopts ${valueText(value)} for slot ${slot}: ${reason}, and may be chosen`];
}

export function gapFilled({ lastAdopted }: MultiPaxosState, slot: number): Note {
  const reason = `it has adopted no value there, and slot ${lastAdopted} would have to wait`;
  return ['fill-gap', `fills slot ${slot} with a no-op: ${reason}`];
}

export function caughtUp({ decided }: MultiPaxosState, from: NodeId, before: number): Note {
  return ['catch-up', `catches up from slot ${before} to ${decided}, with values from ${from}`];
}

/** Writes a note if a leader's state machine is about to skip this request. */
export function ifDuplicate(
  { role, machine }: MultiPaxosState,
  request: LoggedRequest,
  effects: MultiPaxosEffects,
): void {
  if (role !== 'leader' || !machine.wouldSkip(request, request.stamp)) return;
  const reason = 'it has applied that request, or a later one of the client';
  effects.note?.('duplicate', `skips a copy of ${requestWithId(request)}: ${reason}`);
}

export function snapshotInstalled({ decided }: MultiPaxosState, from: NodeId, slot: number): Note {
  const reason = `it had learned up to ${decided}`;
  return ['install-snapshot', `installs ${from}'s snapshot up to slot ${slot}: ${reason}`];
}

export function leaseRespected({ leaseHolder }: MultiPaxosState, decision: string): Note {
  const reason = leaseHolder
    ? `it has granted ${leaseHolder} the lease`
    : 'it may have granted a lease before it started';
  return ['lease-respected', `${decision}: ${reason}`];
}

export function immediateRead({ options }: MultiPaxosState): Note {
  const answers = 'answers a read from its own state';
  return options.reads === 'lease'
    ? ['lease-read', `${answers}: by its clock, its lease is running`]
    : ['local-read', `${answers}, without checking that it still leads`];
}

export function newAcceptors(acceptors: readonly NodeId[], slot: number, from: number): Note {
  const decision = `makes ${acceptors.join(' ')} the acceptors from slot ${from} on`;
  return ['reconfigure', `${decision}: it has learned that change in slot ${slot}`];
}

const REFUSALS = {
  'no-acceptor': 'none would be left',
  'no-difference': 'they would stay the same',
  'no-proposer': 'none of them would be a learner, so none could lead',
};

export type Refusal = keyof typeof REFUSALS;

export function changeRefused(refusal: Refusal): Note {
  return ['change-refused', `refuses a change of acceptors: ${REFUSALS[refusal]}`];
}

export function changeSkipped(slot: number): Note {
  const reason = 'it was computed from acceptors that another change has replaced';
  return ['change-skipped', `skips the change of acceptors in slot ${slot}: ${reason}`];
}
