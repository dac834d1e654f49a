/** Phase 2, the proposer's part: Paxos Made Simple §2.2, and §3 for many slots at a time. */
import type { NodeId } from '../../../sim/engine/index.ts';
import { accept } from '../acceptor.ts';
import { epochOf } from '../ballot.ts';
import { acceptorsAt, isAcceptQuorum, isLearner, latestConfiguration } from '../configuration.ts';
import type { Accepted, MultiPaxosEffects, Value } from '../messages.ts';
import * as notes from '../notes.ts';
import type { MultiPaxosRules } from '../rules.ts';
import type { InFlight, MultiPaxosState } from '../state.ts';

/** The no-ops that activate a configuration would flood the network if the window is very wide. */
const MOST_OPEN_NO_OPS = 1000;

/** Proposes, slot by slot, as long as there is something to propose and the window is open. */
export function proposeMore(
  rules: MultiPaxosRules,
  state: MultiPaxosState,
  effects: MultiPaxosEffects,
): void {
  while (state.role === 'leader') {
    // Skip slots that were learned from other nodes.
    const slot = Math.max(state.nextSlot, state.decided + 1);
    state.nextSlot = slot;
    if (slot > rules.lastSlotOpen(state)) return;
    const isChosen = state.chosen.get(slot) !== undefined;
    if (!isChosen && !hasProposal(state, slot)) return;
    // Checked last, because counting promises is costly and usually there is nothing to propose.
    if (!rules.isPreparedForSlot(rules, state, slot)) return;
    if (!isChosen) proposeIn(rules, state, slot, effects);
    state.nextSlot = slot + 1;
  }
}

/** PMS §3, end: no-ops also fill the slots before a new configuration, to activate it sooner. */
function hasProposal(state: MultiPaxosState, slot: number): boolean {
  const { adopted, lastAdopted, waiting } = state;
  if (adopted[slot] !== undefined || slot < lastAdopted || waiting.length > 0) return true;
  return slot < latestConfiguration(state).from && slot <= state.decided + MOST_OPEN_NO_OPS;
}

/** P2c and PMS §3: proposes what phase 1 found, or else a no-op in a gap, or else a request. */
function proposeIn(
  rules: MultiPaxosRules,
  state: MultiPaxosState,
  slot: number,
  effects: MultiPaxosEffects,
): void {
  const adopted = state.adopted[slot];
  if (adopted !== undefined) {
    effects.note?.(...notes.adoption(slot, adopted));
    send(rules, state, slot, { value: adopted.value, source: 'adopted' }, effects);
    return;
  }
  if (slot < state.lastAdopted) {
    rules.fillGap(rules, state, slot, effects);
    return;
  }
  const next = state.waiting.shift();
  if (next === undefined) {
    proposeNoOp(rules, state, slot, effects);
    return;
  }
  const value: Value = Object.freeze({ origin: state.ballot, ...next });
  send(rules, state, slot, { value, source: 'request' }, effects);
}

/** PMS §3: a gap below the last slot that phase 1 has found is filled with a no-op. */
export function fillGap(
  rules: MultiPaxosRules,
  state: MultiPaxosState,
  slot: number,
  effects: MultiPaxosEffects,
): void {
  effects.note?.(...notes.gapFilled(state, slot));
  proposeNoOp(rules, state, slot, effects);
}

function proposeNoOp(
  rules: MultiPaxosRules,
  state: MultiPaxosState,
  slot: number,
  effects: MultiPaxosEffects,
): void {
  const value: Value = Object.freeze({ origin: state.ballot, request: null });
  send(rules, state, slot, { value, source: 'no-op' }, effects);
}

/** Phase 2a. There is no write barrier, so other acceptors write in parallel with this node. */
function send(
  rules: MultiPaxosRules,
  state: MultiPaxosState,
  slot: number,
  what: Pick<InFlight, 'value' | 'source'>,
  effects: MultiPaxosEffects,
): void {
  const { ballot } = state;
  state.proposals[slot] = { value: what.value, source: what.source, accepted: [], ticks: 0 };
  const acceptors = rules.asked(acceptorsAt(state, slot), state.nodes);
  for (const node of acceptors) {
    if (node !== effects.self) {
      effects.send(node, { type: 'Accept', ballot, slot, value: what.value });
    }
  }
  if (!acceptors.includes(effects.self) || !rules.mayAccept(state, ballot, slot)) return;
  accept(rules, state, slot, { ballot, value: what.value });
  rules.storeOwnAcceptance(rules, state, slot, effects);
}

/** PMS §2.5: this node's own acceptance counts only once it is on disk; see `onPersisted`. */
export function storeOwnAcceptance(
  _rules: MultiPaxosRules,
  state: MultiPaxosState,
  slot: number,
  effects: MultiPaxosEffects,
): void {
  const token = effects.persist({ barrier: false });
  state.ownWrites.push({ type: 'acceptance', token, ballot: state.ballot, slot });
}

/** Resends proposals older than the last heartbeat to the acceptors that have not accepted them. */
export function resendAccepts(
  rules: MultiPaxosRules,
  state: MultiPaxosState,
  effects: MultiPaxosEffects,
): void {
  const { ballot, proposals } = state;
  for (const key of Object.keys(proposals)) {
    const slot = Number(key);
    const proposal = proposals[slot] as InFlight;
    proposal.ticks++;
    if (proposal.ticks === 1) continue;
    for (const node of rules.asked(acceptorsAt(state, slot), state.nodes)) {
      if (node === effects.self || proposal.accepted.includes(node)) continue;
      effects.send(node, { type: 'Accept', ballot, slot, value: proposal.value });
    }
  }
}

export function onAccepted(
  rules: MultiPaxosRules,
  state: MultiPaxosState,
  from: NodeId,
  { ballot, slot }: Accepted,
  effects: MultiPaxosEffects,
): void {
  if (state.role !== 'leader' || !rules.countsAccepted(state, ballot)) return;
  count(rules, state, from, slot, effects);
}

/** Counts an acceptance. PMS §2.3: at a quorum the value is chosen, and all learners are told. */
export function count(
  rules: MultiPaxosRules,
  state: MultiPaxosState,
  acceptor: NodeId,
  slot: number,
  effects: MultiPaxosEffects,
): void {
  const proposal = state.proposals[slot];
  if (proposal === undefined) return;
  proposal.accepted = rules.addAcceptance(proposal.accepted, acceptor);
  if (!isAcceptQuorum(rules, state, acceptorsAt(state, slot), proposal.accepted)) return;
  const { ballot } = state;
  const { value } = proposal;
  Reflect.deleteProperty(state.proposals, slot);
  const term = epochOf(ballot, state.nodes.length);
  effects.log({ event: 'log_replicated', term, context: { index: slot } });
  for (const node of state.nodes) {
    if (node === effects.self || !isLearner(state, node)) continue;
    effects.send(node, { type: 'Learn', ballot, slot, value });
  }
  rules.learn(rules, state, slot, { ballot, value }, effects);
}
