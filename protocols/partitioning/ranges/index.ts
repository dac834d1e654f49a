/** Range partitioning with a directory: maps messages to handlers. */
import {
  merged,
  type AnyProtocol,
  type Plain,
  type Protocol,
  type Response,
} from '../../../sim/engine/index.ts';
import { clientOf, leaderless, withLoopback, type Host } from '../../common/index.ts';
import { onAdministration } from './administration.ts';
import { onBalanceTimer, onLoad } from './balance.ts';
import { directoryHost } from './directory.ts';
import {
  describeMessage,
  type RangeEffects,
  type RangeMessage,
  type RangeTimer,
} from './messages.ts';
import { notes } from './note-kinds.ts';
import type { RangeOptions } from './options.ts';
import * as owner from './owner.ts';
import * as router from './router.ts';
import { rules as paperRules, type PaperRules, type RangeRules, type Steps } from './rules.ts';
import { firstHeld, groupsOf, ensureTickTimer, type RangeState } from './state.ts';
import { steps } from './steps.ts';
import { summary } from './summary.ts';

export type RangePartitioning = Protocol<RangeState, RangeMessage, RangeTimer, RangeOptions>;

/** Any node can route. Sessions move with a range, so retries are always recognized. */
export const rangeClient = clientOf({ begins: 'anywhere', mayMove: () => true });

/** `inner` is the protocol that replicates the directory's key-value store. */
export function rangePartitioning(
  inner: AnyProtocol,
  given: PaperRules = paperRules,
  ownSteps: Steps = steps,
): RangePartitioning {
  const rules: RangeRules = { ...given, ...ownSteps };
  const host = directoryHost(inner, rules);
  return withLoopback<RangeState, RangeMessage, RangeTimer, RangeOptions>({
    name: 'range-partitioning',
    paper:
      'Chang et al., Bigtable, OSDI 2006, §5; Taft et al., CockroachDB, SIGMOD 2020, §2; ' +
      'moving shards: MIT 6.5840, lab 5',
    notes,
    durable: ['held', 'disks', 'life'],
    start: (durable, options, effects) => start(host, durable, options, effects),
    onMessage: {
      Forward: (state, from, message, effects) =>
        owner.onForward(rules, state, from, message, effects),
      Forwarded: (state, _from, message, effects) => router.onForwarded(state, message, effects),
      Misrouted: (state, from, message, effects) =>
        router.onMisrouted(host, state, from, message, effects),
      Transfer: (state, from, message, effects) =>
        owner.onTransfer(rules, state, from, message, effects),
      Transferred: (state, _from, message, effects) =>
        owner.onTransferred(host, rules, state, message, effects),
      Activate: (state, _from, message, effects) => owner.onActivate(state, message, effects),
      Load: (state, from, { operations }) => onLoad(state, from, operations),
      Inner: (state, from, message, effects) =>
        host.onInner(state, from, message, groupsOf(state.options), effects),
      Ask: (state, _from, message, effects) =>
        host.onAsk(state, message, groupsOf(state.options), effects),
      Answer: (state, from, message, effects) => {
        const done = host.onAnswer(state, from, message, groupsOf(state.options), effects);
        if (done !== null) onDirectory(host, rules, state, done, effects);
      },
    },
    onTimer: {
      tick(state, effects) {
        state.ticks = false;
        router.retryRouted(host, state, effects);
        owner.retryChanges(host, rules, state, effects);
        ensureTickTimer(state, effects);
      },
      balance: (state, effects) => onBalanceTimer(host, rules, state, effects),
      inner: (state, effects, key) =>
        host.onInnerTimer(state, key, groupsOf(state.options), effects),
      ask: (state, effects) => host.onAskTimer(state, groupsOf(state.options), effects),
    },
    onRequest(state, request, effects) {
      if (onAdministration(host, rules, state, request, effects)) return;
      router.onRequest(host, state, request, effects);
    },
    onPersisted: (state, token, effects) =>
      host.onPersisted(state, token, groupsOf(state.options), effects),
    client: rangeClient,
    observe: leaderless('node'),
    ledGroup: (state) => host.ledGroup(state, groupsOf(state.options)),
    summary,
    describe: (message) => describeMessage(host, message),
  });
}

function start(
  host: Host,
  durable: Partial<RangeState> | null,
  options: RangeOptions,
  effects: RangeEffects,
): RangeState {
  const state: RangeState = merged(host.start(durable, groupsOf(options), effects), {
    held: durable?.held ?? firstHeld(options, effects),
    routes: null,
    routed: [],
    ticks: false,
    looksUp: false,
    confirmed: [],
    counts: [],
    loads: [],
    nodes: effects.nodes,
    options,
  });
  ensureTickTimer(state, effects);
  const { balance, balanceMs } = options;
  if (balance) effects.setTimer('balance', balanceMs, 2 * balanceMs);
  return state;
}

/** Handles the directory's response to a router, or to an owner that is changing a range. */
function onDirectory(
  host: Host,
  rules: RangeRules,
  state: RangeState,
  { tag, response }: { readonly tag: Plain; readonly response: Response },
  effects: RangeEffects,
): void {
  const about = tag as { readonly why: string; readonly start: string; readonly epoch: number };
  const value = response.type === 'ok' ? response.value : null;
  if (about.why === 'routes') router.onRoutes(host, state, value, effects);
  else if (about.why === 'begin') {
    state.looksUp = false;
    router.lookUp(host, state, effects);
  } else if (about.why === 'incoming')
    owner.onIncomingRead(rules, state, about.start, value, effects);
  else if (about.why === 'change') {
    if (value === null) router.lookUp(host, state, effects);
    else owner.onDirectoryRead(host, state, about, value, rules, effects);
  } else {
    // Whether or not the swap succeeded, continue from the directory's current contents.
    const held = state.held.find((one) => one.start === about.start);
    if (held !== undefined) owner.advanceChange(host, rules, state, held, effects);
  }
}
