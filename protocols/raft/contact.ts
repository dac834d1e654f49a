/**
 * A server's last contact with a leader (§6; dissertation §4.2.3). For one minimum election timeout
 * after it, pre-votes are refused, and with CheckQuorum or leases, requests for votes are ignored.
 */
import type { RaftEffects } from './messages.ts';
import { optionsOf } from './options.ts';
import type { RaftState } from './state.ts';

/** The `leaderContactAt` of a server that has had no contact. */
export const NO_CONTACT = -1;

/** The time to record for a contact. A clock that is behind may read `NO_CONTACT` itself. */
export function contactTime(effects: RaftEffects): number {
  const nowMs = effects.now();
  return nowMs === NO_CONTACT ? nowMs + 0.001 : nowMs;
}

/** Whether the last contact was within the minimum election timeout. */
export function isContactRecent(state: RaftState, nowMs: number): boolean {
  if (state.leaderContactAt === NO_CONTACT) return false;
  return nowMs - state.leaderContactAt < optionsOf(state).electionTimeoutMinMs;
}

/** Whether this server is the leader, or knows a leader and has recently heard from it. */
export function hasRecentLeaderContact(state: RaftState, effects: RaftEffects): boolean {
  if (state.role === 'leader') return true;
  return state.leaderId !== null && isContactRecent(state, effects.now());
}

/**
 * Moves a contact that seems to lie in the future to the present. After its clock was set back, the
 * server would otherwise withhold its vote until the clock has caught up.
 */
export function limitContactToNow(state: RaftState, effects: RaftEffects): void {
  if (state.leaderContactAt === NO_CONTACT) return;
  state.leaderContactAt = Math.min(state.leaderContactAt, contactTime(effects));
}
