/** §2: updates flow down the chain in order and without gaps. Acknowledgements flow back up. */
import type { NodeId, WriteToken } from '../../sim/engine/index.ts';
import { earnAppends, mayAppend, mayGoBack } from '../common/index.ts';
import type { ChainEffects, Entry, Forward, Gap, Stored } from './messages.ts';
import type { ChainRules } from './rules.ts';
import { isHead, isTail, masterOf, predecessorOf, successorOf, type ChainState } from './state.ts';

/** Appends updates to the log. They are counted and forwarded once they are on disk. */
export function append(
  rules: ChainRules,
  state: ChainState,
  entries: readonly Entry[],
  effects: ChainEffects,
): void {
  for (const entry of entries) state.log.append(entry);
  const token = effects.persist({ barrier: rules.forwardingWaitsForDisk });
  state.writes.push({ token, index: state.log.lastIndex });
  forwardUnsent(state, effects);
}

export function onPersisted(
  rules: ChainRules,
  state: ChainState,
  token: WriteToken,
  effects: ChainEffects,
): void {
  const before = state.stored;
  for (const write of state.writes) if (write.token <= token) state.stored = write.index;
  state.writes = state.writes.filter((write) => write.token > token);
  if (state.stored > before) advanceStableIndex(rules, state, effects);
}

export function onForward(
  rules: ChainRules,
  state: ChainState,
  from: NodeId,
  { epoch, previousIndex, entries, stable }: Forward,
  effects: ChainEffects,
): void {
  if (rules.isFenced(epoch, state.configuration.epoch)) {
    if (entries.length > 0) {
      effects.note?.(
        'fenced',
        `ignores ${from}'s updates of epoch ${epoch}: it is in epoch ${state.configuration.epoch}`,
      );
    }
    return;
  }
  const { lastIndex } = state.log;
  if (!rules.followsOn(previousIndex, lastIndex)) {
    effects.send(from, { type: 'Gap', epoch, index: lastIndex });
    return;
  }
  const fresh = entries.slice(Math.max(0, lastIndex - previousIndex));
  if (fresh.length > 0) append(rules, state, fresh, effects);
  if (stable > state.stable)
    applyStable(rules, state, Math.min(stable, state.log.lastIndex), effects);
  effects.send(from, { type: 'Stored', epoch, index: state.log.lastIndex, stable: state.stable });
}

export function onStored(
  rules: ChainRules,
  state: ChainState,
  from: NodeId,
  { epoch, index, stable }: Stored,
  effects: ChainEffects,
): void {
  if (rules.isFenced(epoch, state.configuration.epoch) || from !== successorOf(state)) return;
  const isProgress = noteMatch(state, index);
  state.next = Math.max(state.next, index + 1);
  if (from === state.configuration.joining) {
    handOver(rules, state, effects);
  } else if (stable > state.stable) {
    applyStable(rules, state, stable, effects);
    sendUp(state, effects);
  }
  if (state.next > state.log.lastIndex) return;
  if (isProgress || mayAppend((state.pacing ??= {}))) send(state, state.next, effects);
}

/** Records how much the successor has, and returns whether that is more than before. */
function noteMatch(state: ChainState, index: number): boolean {
  if (index <= state.match) return false;
  if (state.pacing) earnAppends(state.pacing, index - state.match);
  state.match = index;
  return true;
}

/** The successor's history is a prefix of this one, so resend from where it ends. */
export function onGap(
  rules: ChainRules,
  state: ChainState,
  from: NodeId,
  { epoch, index }: Gap,
  effects: ChainEffects,
): void {
  if (rules.isFenced(epoch, state.configuration.epoch) || from !== successorOf(state)) return;
  noteMatch(state, index);
  if (!mayGoBack((state.pacing ??= {}), state.match + 1)) return;
  state.next = state.match + 1;
  forwardUnsent(state, effects);
}

/** On the answering server (normally the tail), marks stored updates as stable. */
export function advanceStableIndex(
  rules: ChainRules,
  state: ChainState,
  effects: ChainEffects,
): void {
  if (!rules.answers(isHead(state), isTail(state)) || state.stored <= state.stable) return;
  if (state.isDraining) return;
  applyStable(rules, state, state.stored, effects);
  effects.log({
    event: 'log_replicated',
    term: state.configuration.epoch,
    context: { index: state.stable },
  });
  sendUp(state, effects);
}

/** A restarted tail applies its whole log, because it may have acknowledged all of it. */
export function recover(state: ChainState): void {
  const { log, machine } = state;
  for (const { request } of log.slice(1, log.lastIndex)) machine.apply(request, request.stamp);
  state.stable = state.applied = log.lastIndex;
}

/** Sends all updates that the successor has not been sent yet. */
function forwardUnsent(state: ChainState, effects: ChainEffects): void {
  if (state.next <= state.log.lastIndex) send(state, state.next, effects);
}

/** Resends unacknowledged updates, or sends an empty message to get a reply. */
export function resendUnacknowledged(state: ChainState, effects: ChainEffects): void {
  send(state, state.match + 1, effects);
}

export function announceHandOver(state: ChainState, effects: ChainEffects): void {
  const { epoch } = state.configuration;
  effects.send(masterOf(state.nodes), { type: 'CaughtUp', epoch });
}

function send(state: ChainState, first: number, effects: ChainEffects): void {
  const to = successorOf(state);
  if (to === null) return;
  const { log, stable, options, configuration } = state;
  const entries = log.slice(first, first + options.maxEntries - 1);
  const { epoch } = configuration;
  effects.send(to, { type: 'Forward', epoch, previousIndex: first - 1, entries, stable });
  state.next = Math.max(state.next, first + entries.length);
}

function sendUp(state: ChainState, effects: ChainEffects): void {
  const to = predecessorOf(state);
  if (to === null) return;
  const { log, stable, configuration } = state;
  effects.send(to, { type: 'Stored', epoch: configuration.epoch, index: log.lastIndex, stable });
}

/**
 * Called with every heartbeat. A joining server that has an update of this epoch has the whole
 * history from before its join. Under load it stays behind, unless the tail stops acknowledging.
 */
export function drainForJoiner(rules: ChainRules, state: ChainState, effects: ChainEffects): void {
  const { configuration, log, match } = state;
  const { epoch, joining } = configuration;
  if (!rules.drainsForJoiner || joining === null || !isTail(state) || state.isDraining) return;
  if (log.termAt(match) !== epoch) return;
  effects.note?.('drain', `acknowledges no further update, so that ${joining} can catch up`);
  state.isDraining = true;
}

/** §3.3: the old tail steps down before the joining server becomes the tail. */
function handOver(rules: ChainRules, state: ChainState, effects: ChainEffects): void {
  // Updates after `stable` reach the next tail like any others, and it answers their clients.
  const needed = state.isDraining ? state.stable : state.log.lastIndex;
  if (state.handingOver || !rules.isCaughtUp(state.match, needed)) return;
  delete state.isDraining;
  if (rules.stopsBeforeHandingOver) {
    state.handingOver = true;
    effects.persist();
  }
  announceHandOver(state, effects);
}

/** Applies stable updates. The answering server also responds to their clients. */
function applyStable(
  rules: ChainRules,
  state: ChainState,
  upTo: number,
  effects: ChainEffects,
): void {
  const answers = rules.answers(isHead(state), isTail(state));
  state.stable = upTo;
  while (state.applied < Math.min(upTo, state.log.lastIndex)) {
    const index = ++state.applied;
    const request = state.log.at(index)?.request;
    if (request === undefined) continue;
    const response = state.machine.apply(request, request.stamp);
    if (answers) effects.respond(request, response);
    effects.log({
      event: 'commit_applied',
      term: state.configuration.epoch,
      context: { index },
    });
  }
}
