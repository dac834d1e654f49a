/** View changes: Castro and Liskov, §4.4 and §4.5.2. How a view ends. */
import { deepFreeze, merged, type Request } from '../../sim/engine/index.ts';
import type { PbftEffects, ViewChange } from './messages.ts';
import * as notes from './notes.ts';
import { beginView } from './new-view.ts';
import { quorumOf, type PbftRules } from './rules.ts';
import { isViewChangeSigned } from './signatures.ts';
import { broadcast, faultsOf, isDeserted, isPrimary, type PbftState } from './state.ts';
import { startTimer, stopTimer } from './timers.ts';

/** The first attempt goes to the primary, and the second collects the replies that were lost. */
const USUAL_ATTEMPTS = 2;

/** The primary has not made progress, or the next primary has not started its view in time. */
export function onViewChangeTimer(rules: PbftRules, state: PbftState, effects: PbftEffects): void {
  state.isTimerRunning = false;
  const waitedMs = rules.timeoutMs(state.options, state.failures);
  effects.note?.(...notes.timeout(state, waitedMs));
  changeView(rules, state, state.view + 1, effects);
}

/**
 * A client repeats a request that this replica has executed, so it lacks the replies of others. The
 * replica that has left may be faulty, so the view ends only if that lasts for a whole timeout.
 * Only read-only requests make clients need a quorum (Berger et al., arXiv 2107.11144, §4).
 */
export function onRepeatedRequest(
  rules: PbftRules,
  state: PbftState,
  { client, sequence, attempt }: Request,
  effects: PbftEffects,
): void {
  const { options, view, failures, repetitions = [] } = state;
  if (options.readOnly !== true || !isDeserted(state)) return;
  const nowMs = effects.monotonic?.() ?? effects.now();
  const known = repetitions.find((one) => one.client === client);
  if (known === undefined || known.sequence < sequence || known.view < view) {
    const others = repetitions.filter((one) => one !== known);
    state.repetitions = [...others, { client, sequence, view, sinceMs: nowMs }];
    return;
  }
  if (known.sequence > sequence || attempt <= USUAL_ATTEMPTS) return;
  if (nowMs - known.sinceMs < rules.timeoutMs(options, failures)) return;
  effects.note?.(...notes.joiningForClient(state, client));
  changeView(rules, state, view + 1, effects);
}

/** §4.4: leaves the current view and waits for `view`. */
function changeView(rules: PbftRules, state: PbftState, view: number, effects: PbftEffects): void {
  stopTimer(state, effects);
  state.view = view;
  state.isActive = false;
  state.newView = null;
  state.early = [];
  state.failures++;
  effects.log({ event: 'election_started', term: view });
  effects.persist();
  announceViewChange(rules, state, effects);
}

/** Broadcasts this replica's VIEW-CHANGE. After a restart, it sends the same one again. */
export function announceViewChange(rules: PbftRules, state: PbftState, effects: PbftEffects): void {
  const own = viewChangeOf(rules, state, effects);
  broadcast(own, effects);
  addViewChange(state, own);
  awaitNewView(rules, state, effects);
}

function viewChangeOf(rules: PbftRules, state: PbftState, effects: PbftEffects): ViewChange {
  const { view, stable, slots } = state;
  const content = {
    type: 'ViewChange' as const,
    view,
    stable: stable.sequence,
    proof: stable.proof,
    prepared: rules.preparedSince(slots, stable.sequence),
    replica: effects.self,
  };
  return deepFreeze(merged(content, { signature: effects.sign(content) }));
}

export function onViewChange(
  rules: PbftRules,
  state: PbftState,
  message: ViewChange,
  effects: PbftEffects,
): void {
  const { view } = message;
  if (view < state.view || (view === state.view && state.isActive)) return;
  if (!isViewChangeSigned(message, effects)) {
    effects.note?.(...notes.badSignature(message));
    return;
  }
  if (!rules.isViewChangeValid(rules, state, message, effects)) {
    effects.note?.(...notes.badViewChange(message));
    return;
  }
  addViewChange(state, message);
  const others = state.viewChanges.filter(({ replica }) => replica !== state.self);
  const joined = rules.viewToJoin(state.view, faultsOf(state), others);
  if (joined !== null && joined > state.view) {
    effects.note?.(...notes.joining(state, joined, others));
    changeView(rules, state, joined, effects);
  } else {
    awaitNewView(rules, state, effects);
  }
}

/** Keeps only each replica's latest VIEW-CHANGE. */
function addViewChange(state: PbftState, message: ViewChange): void {
  const known = state.viewChanges.find(({ replica }) => replica === message.replica);
  if (known !== undefined && known.view >= message.view) return;
  state.viewChanges = Object.freeze([
    ...state.viewChanges.filter((other) => other !== known),
    message,
  ]);
}

/**
 * After 2f + 1 VIEW-CHANGE messages, the new primary starts its view and the backups start their
 * timers (§4.5.2). A VIEW-CHANGE for a later view also counts for the timer. Its sender never
 * resends the earlier one, so replicas that missed it would otherwise wait forever.
 */
function awaitNewView(rules: PbftRules, state: PbftState, effects: PbftEffects): void {
  if (state.isActive) return;
  const quorum = quorumOf(rules, state);
  if (state.viewChanges.filter(({ view }) => view >= state.view).length < quorum) return;
  const collected = state.viewChanges.filter(({ view }) => view === state.view);
  if (isPrimary(state) && collected.length >= quorum) beginView(rules, state, collected, effects);
  else if (!state.isTimerRunning) startTimer(rules, state, effects);
}

/** This replica's own VIEW-CHANGE, while it waits for a view. */
export function ownViewChange(state: PbftState): ViewChange | undefined {
  if (state.isActive) return undefined;
  return state.viewChanges.find(
    ({ replica, view }) => replica === state.self && view === state.view,
  );
}
