/** How requests come in (§4.1): the primary orders them, a backup relays them and watches. */
import type { Request } from '../../sim/engine/index.ts';
import { repeatReply } from './execution.ts';
import type { PbftEffects, Relay, SignedRequest } from './messages.ts';
import { isReadOnly, onRead } from './read-only.ts';
import type { PbftRules } from './rules.ts';
import { addWaiting, isPrimary, primaryOf, type PbftState } from './state.ts';

/** What a client has sent to this replica itself. */
export function onRequest(
  rules: PbftRules,
  state: PbftState,
  request: Request,
  effects: PbftEffects,
): void {
  const { client, sequence, command, signature } = request;
  if (signature === undefined) return;
  const signed: SignedRequest = Object.freeze({ client, sequence, command, signature });
  if (!rules.isAuthentic(signed, effects)) return;
  if (isReadOnly(state.options, request)) {
    onRead(rules, state, signed, effects);
    return;
  }
  const reply = rules.lastReply(state.machine, signed);
  if (reply !== null) {
    repeatReply(state, signed, reply, effects);
    return;
  }
  addWaiting(state, signed);
  if (state.isActive && !isPrimary(state)) relay(state, signed, effects);
}

/** What a backup has passed on; only the primary takes it. */
export function onRelay(
  rules: PbftRules,
  state: PbftState,
  { request }: Relay,
  effects: PbftEffects,
): void {
  if (!isPrimary(state) || !rules.isAuthentic(request, effects)) return;
  if (rules.lastReply(state.machine, request) === null) addWaiting(state, request);
}

/** A new primary hears of everything that still waits. */
export function relayWaiting(state: PbftState, effects: PbftEffects): void {
  if (isPrimary(state)) return;
  for (const request of state.waiting) relay(state, request, effects);
}

function relay(state: PbftState, request: SignedRequest, effects: PbftEffects): void {
  effects.send(primaryOf(state, state.view), { type: 'Request', request });
}
