/** Terms (§5.1): a server that learns of a newer term becomes a follower. */
import type { RaftEffects } from './messages.ts';
import { optionsOf } from './options.ts';
import type { RaftRules } from './rules.ts';
import type { RaftState } from './state.ts';

/** Figure 2, rules for all servers: a newer term turns any server into a follower (§5.1). */
export function adoptNewerTerm(
  rules: RaftRules,
  state: RaftState,
  term: number,
  effects: RaftEffects,
): boolean {
  if (term <= state.currentTerm) return false;
  becomeFollower(rules, state, term, effects);
  return true;
}

/** Becomes a follower in `term`. The vote is cleared only if the term is new. */
export function becomeFollower(
  rules: RaftRules,
  state: RaftState,
  term: number,
  effects: RaftEffects,
): void {
  const wasLeader = state.role === 'leader';
  state.votedFor = rules.voteInTerm(state.currentTerm, term, state.votedFor);
  if (term > state.currentTerm) state.leaderId = null;
  state.currentTerm = term;
  state.role = 'follower';
  state.votesGranted = [];
  state.progress = rules.progressRemembered(state.progress);
  if (wasLeader) {
    effects.cancelTimer('heartbeat');
    effects.cancelTimer('quorum');
    effects.cancelTimer('batch');
    state.leaderId = null;
    dropReads(state, effects);
    restartElectionTimer(rules, state, effects);
  }
}

/** §5.2: each timeout is chosen at random from a fixed range. */
export function restartElectionTimer(
  rules: RaftRules,
  state: RaftState,
  effects: RaftEffects,
): void {
  const [least, most] = rules.electionTimeout(optionsOf(state));
  effects.setTimer('election', least, most);
}

/** Reads have no side effects, so a former leader can safely tell clients to retry elsewhere. */
function dropReads(state: RaftState, effects: RaftEffects): void {
  for (const read of state.reading?.waiting ?? []) {
    if (read.asker === null) effects.respond(read, { type: 'error', code: 'LEADER_NOT_FOUND' });
  }
  state.reading = null;
}
