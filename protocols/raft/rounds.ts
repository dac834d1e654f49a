/**
 * Heartbeat rounds: Ongaro's dissertation, §6.4. If a majority acknowledges a round, its sender was
 * still the leader when the round started. A lease (§6.4.1) is measured from that moment.
 */
import { noteReached } from '../common/index.ts';
import { agreedRound } from './agreement.ts';
import type { AppendEntriesReply, RaftEffects } from './messages.ts';
import type { NodeId } from '../../sim/engine/index.ts';
import type { RaftRules } from './rules.ts';
import type { RaftState, ReadState } from './state.ts';
import { optionsOf } from './options.ts';

/** Returns the leader's read state, and creates it on first use. */
export function ensureReadState(state: RaftState): ReadState {
  state.reading ??= {
    round: 0,
    begun: [],
    acknowledged: {},
    confirmedAtMs: null,
    isHandedOver: false,
    waiting: [],
  };
  return state.reading;
}

/** Starts a round and returns its number, or undefined if there is nothing to confirm. */
export function beginRound(
  rules: RaftRules,
  state: RaftState,
  effects: RaftEffects,
): number | undefined {
  const { reads, electionTimeoutMinMs } = optionsOf(state);
  if (reads !== 'lease' && (state.reading?.waiting ?? []).length === 0) return undefined;
  const reading = ensureReadState(state);
  reading.round = rules.nextRound(reading.round);
  const atMs = effects.now();
  // Rounds older than the longest possible lease cannot extend it.
  const recent = reading.begun.filter((round) => atMs - round.atMs < electionTimeoutMinMs);
  reading.begun = [...recent, { round: reading.round, atMs }];
  return reading.round;
}

/**
 * Records a server's reply to a heartbeat round. Once a quorum has acknowledged a round, its start
 * time becomes `confirmedAtMs`, from which the lease is measured.
 */
export function recordRoundReply(
  rules: RaftRules,
  state: RaftState,
  from: NodeId,
  reply: AppendEntriesReply,
  effects: RaftEffects,
): void {
  const { reading } = state;
  if (reading === null || reply.round === undefined) return;
  // A refusal has the server's own term, but may answer a round of an earlier term.
  if (!reply.success) return;
  const { acknowledged, begun } = reading;
  acknowledged[from] = Math.max(acknowledged[from] ?? 0, reply.round);
  noteReached(acknowledged, from, acknowledged[from]);
  const agreed = agreedRound(rules, state, reading, effects.self);
  const confirmed = begun.filter(({ round }) => round <= agreed);
  const latest = confirmed[confirmed.length - 1];
  if (latest === undefined) return;
  reading.confirmedAtMs = latest.atMs;
  reading.begun = begun.slice(confirmed.length);
}

/** Adds the round number, if any, to a heartbeat or reply. Mutates the unsent message. */
export function attachRound<Message extends object>(
  message: Message,
  round: number | undefined,
): Message {
  return round === undefined ? message : Object.assign(message, { round });
}
