/**
 * Membership changes: dissertation §4.1 with the 2015 correction (a leader must first commit an
 * entry in its term), §4.2.2 (removing the leader), and extended Raft paper §6 (joint consensus).
 */
import type { Request } from '../../../sim/engine/index.ts';
import { changesOf, type ChangeCommand } from './administration.ts';
import { releaseClients } from '../client.ts';
import { leaveJoint, type Change, type Configuration, type Refusal } from './configuration.ts';
import type { Entry, LoggedRequest, RaftEffects } from '../messages.ts';
import * as notes from '../notes.ts';
import { appendEntry, broadcastAppendEntries } from '../replication.ts';
import type { RaftRules } from '../rules.ts';
import { configurationOf, latestConfiguration, type RaftState } from '../state.ts';
import { becomeFollower } from '../terms.ts';

/** The leader logs the new configuration, uses it immediately, and responds once it commits. */
export function onChangeMembership(
  rules: RaftRules,
  state: RaftState,
  request: Request,
  effects: RaftEffects,
): void {
  const command = request.command as ChangeCommand;
  // Retryable: another change is in progress, or the leader has not committed in its term yet.
  const isUnderWay = rules.isChangeUnderWay(state);
  if (isUnderWay || !rules.hasCommittedInTerm(state)) {
    effects.note?.(...notes.changePostponed(state, isUnderWay));
    effects.respond(request, { type: 'error', code: 'INVALID_TERM' });
    return;
  }
  const next = nextConfiguration(rules, state, command, effects);
  if (typeof next === 'string') {
    effects.note?.('change-refused', `refuses a change of members: ${next}`);
    effects.respond(request, { type: 'error', code: 'PERMANENT_FAILURE' });
    return;
  }
  const { client, sequence } = request;
  const logged = { client, sequence, command, stamp: effects.now() };
  logConfiguration(rules, state, next, logged, effects);
}

function nextConfiguration(
  rules: RaftRules,
  state: RaftState,
  command: ChangeCommand,
  effects: RaftEffects,
): Configuration | Refusal | 'the learner lags behind or is silent' {
  const configuration = configurationOf(state);
  if (command.type === 'leave-joint') return leaveJoint(configuration);
  const changes = changesOf(command);
  if (changes.some((change) => isPromotionTooEarly(rules, state, change, effects))) {
    return 'the learner lags behind or is silent';
  }
  return rules.nextConfiguration(configuration, changes, command.joint);
}

/** Dissertation §4.2.1: promoting a lagging learner would delay commits. */
function isPromotionTooEarly(
  rules: RaftRules,
  state: RaftState,
  { type, server }: Change,
  effects: RaftEffects,
): boolean {
  if (type !== 'add' || !configurationOf(state).learners.includes(server)) return false;
  const nowMs = effects.now();
  return !rules.isCaughtUp(state, server, nowMs) || !rules.isResponsive(state, server, nowMs);
}

function logConfiguration(
  rules: RaftRules,
  state: RaftState,
  configuration: Configuration,
  request: LoggedRequest | null,
  effects: RaftEffects,
): void {
  effects.note?.(...notes.newConfiguration(configuration));
  const entry: Entry = { term: state.currentTerm, request, configuration };
  appendEntry(rules, state, entry, effects);
  broadcastAppendEntries(rules, state, effects);
}

/**
 * Acts on a committed configuration. The leader leaves an auto-leave joint configuration (§6),
 * including one inherited from an earlier leader. A leader that is no longer a voter steps down
 * (dissertation §4.2.2).
 */
export function settleConfiguration(
  rules: RaftRules,
  state: RaftState,
  effects: RaftEffects,
): void {
  const { index } = latestConfiguration(state);
  if (index === 0 || state.role !== 'leader') return;
  // After TimeoutNow, append nothing, so that the transfer target keeps the whole log.
  const joint = state.transfer?.isTold ? null : rules.jointToLeave(state);
  if (joint !== null) {
    logConfiguration(rules, state, leaveJoint(joint) as Configuration, null, effects);
  } else if (index <= state.commitIndex && rules.stepsDown(state, effects.self)) {
    effects.note?.(...notes.leaderRemoved(state));
    releaseClients(state, effects);
    becomeFollower(rules, state, state.currentTerm, effects);
  }
}
