/** A node that does not lead: it steps down, follows a higher ballot, rejects a lower one. */
import type { NodeId } from '../../sim/engine/index.ts';
import type { Ballot } from './ballot.ts';
import type { MultiPaxosEffects } from './messages.ts';
import type { MultiPaxosRules } from './rules.ts';
import { hearOf, type MultiPaxosState } from './state.ts';

/** Timeouts are drawn anew each time, and after spoilt campaigns from a longer interval. */
export function restartElectionTimer(
  rules: MultiPaxosRules,
  state: MultiPaxosState,
  effects: MultiPaxosEffects,
): void {
  const [least, most] = rules.electionTimeout(state.options, state.failures);
  effects.setTimer('election', least, most);
}

/** Somebody with a higher ballot is at work: this node proposes nothing any more. */
export function stepDown(
  rules: MultiPaxosRules,
  state: MultiPaxosState,
  effects: MultiPaxosEffects,
): void {
  if (state.role === 'follower') return;
  if (state.role === 'leader') {
    effects.cancelTimer('heartbeat');
    effects.cancelTimer('master');
  }
  state.role = 'follower';
  if (state.leaderId === effects.self) state.leaderId = null;
  state.promises = [];
  state.adopted = {};
  state.proposals = {};
  // What waits has been proposed nowhere, so it can be refused without a doubt.
  for (const { request } of state.waiting) {
    effects.respond(request, { type: 'error', code: 'LEADER_NOT_FOUND' });
  }
  state.waiting = [];
  state.leasedRound = -1;
  restartElectionTimer(rules, state, effects);
}

/** A proposer with this ballot is at work; the node waits for what it brings about. */
export function follow(
  rules: MultiPaxosRules,
  state: MultiPaxosState,
  leaderId: NodeId,
  ballot: Ballot,
  effects: MultiPaxosEffects,
): void {
  hearOf(state, ballot);
  if (state.role !== 'follower' && ballot > state.ballot) stepDown(rules, state, effects);
  if (state.role !== 'follower') return;
  state.leaderId = leaderId;
  state.failures = 0;
  restartElectionTimer(rules, state, effects);
}

/** A proposal is old: whoever made it should know. */
export function reject(
  rules: MultiPaxosRules,
  to: NodeId,
  ballot: Ballot,
  promised: Ballot,
  effects: MultiPaxosEffects,
): void {
  if (rules.answersRejections) effects.send(to, { type: 'Rejected', ballot, promised });
}
