/** Normal-case operation: Castro and Liskov, §4.2. Pre-prepare, prepare, commit. */
import type {
  Batch,
  OrderHeader,
  PbftEffects,
  PrePrepare,
  SignedRequest,
  Vote,
} from './messages.ts';
import * as notes from './notes.ts';
import { draftOf, type Slot } from './message-log.ts';
import { quorumOf, type PbftRules } from './rules.ts';
import { isOrderSigned, signOrder, signVote } from './signatures.ts';
import { broadcast, faultsOf, isPrimary, slotAt, type PbftState } from './state.ts';
import { addWaiting } from './waiting.ts';

/** The primary assigns sequence numbers to waiting requests, up to `maxInProgress` batches. */
export function propose(rules: PbftRules, state: PbftState, effects: PbftEffects): void {
  if (state.waiting.length === 0 || !state.isActive || !isPrimary(state)) return;
  const { maxBatch, maxInProgress } = state.options;
  for (;;) {
    const sequence = state.lastAssigned + 1;
    if (state.lastAssigned - state.lastExecuted >= maxInProgress) return;
    if (!rules.isInWindow(state, sequence)) return;
    const batch = state.waiting
      .filter((request) => (state.assigned[request.client] ?? -1) < request.sequence)
      .slice(0, maxBatch);
    if (batch.length === 0) return;
    const digest = rules.digest(batch);
    const order = signOrder({ view: state.view, sequence, digest }, effects);
    state.lastAssigned = sequence;
    noteAssigned(state, batch);
    state.slots.set(slotWith(state, order, batch));
    // A primary that forgot its assignment could make another one after a crash.
    effects.persist();
    const { view, replica, signature } = order;
    broadcast({ type: 'PrePrepare', view, sequence, digest, replica, signature, batch }, effects);
    advanceSlot(rules, state, sequence, effects);
  }
}

export function noteAssigned(state: PbftState, batch: Batch): void {
  for (const { client, sequence } of batch) {
    state.assigned[client] = Math.max(state.assigned[client] ?? -1, sequence);
  }
}

/** §4.2: a backup checks a pre-prepare, and enters the prepare phase if it accepts it. */
export function onPrePrepare(
  rules: PbftRules,
  state: PbftState,
  message: PrePrepare,
  effects: PbftEffects,
): void {
  const { view, sequence, digest, replica, signature } = message;
  // It has overtaken the NEW-VIEW. `enterView` handles it again.
  if (!state.isActive && view === state.view) {
    state.early = Object.freeze([...state.early.slice(1 - state.options.windowSize), message]);
  }
  if (!rules.isInView(state, view) || !rules.isListening(state)) return;
  if (!rules.isInWindow(state, sequence)) {
    if (sequence > state.stable.sequence) effects.note?.(...notes.aboveWatermark(state, sequence));
    return;
  }
  const order: OrderHeader = { view, sequence, digest, replica, signature };
  if (!rules.comesFromPrimary(state, order)) {
    effects.note?.(...notes.notPrimary(state, message));
    return;
  }
  if (!isOrderSigned(order, effects)) {
    effects.note?.(...notes.badSignature(message));
    return;
  }
  if (rules.digest(message.batch) !== digest) {
    effects.note?.(...notes.wrongDigest(message));
    return;
  }
  const batch = provenBatch(rules, state, message.batch, effects);
  if (batch === null) {
    effects.note?.(...notes.unsignedBatch(message));
    return;
  }
  const slot = slotAt(state, sequence);
  if (!rules.isFree(slot, order)) {
    effects.note?.(...notes.secondOrder(slot, batch));
    return;
  }
  if (slot.prePrepare?.view === view && slot.prePrepare.digest === digest) {
    if (slot.batch === null) learnBatch(state, sequence, batch);
    return;
  }
  if (isPrimary(state)) return;
  acceptOrder(rules, state, order, batch, effects);
}

/** The batch with verified requests, or null if one cannot be verified. Reuses a valid batch. */
function provenBatch(
  rules: PbftRules,
  state: PbftState,
  batch: Batch,
  effects: PbftEffects,
): Batch | null {
  if (batch.every((request) => rules.isAuthentic(request, effects))) return batch;
  const proven: SignedRequest[] = [];
  for (const request of batch) {
    const copy = rules.isAuthentic(request, effects) ? request : rules.ownCopy(state, request);
    if (copy === undefined) return null;
    proven.push(copy);
  }
  return Object.freeze(proven);
}

/** Stores the batch for a digest that the replica accepted earlier without it. */
export function learnBatch(state: PbftState, sequence: number, batch: Batch): void {
  const slot = slotAt(state, sequence);
  const { prePrepare, certificate } = slot;
  const isCertified = certificate?.prePrepare.digest === prePrepare?.digest;
  state.slots.set({ ...slot, batch, certified: isCertified ? batch : slot.certified });
}

/** §4.4: a replica that has received a request waits for it to be executed. */
function noteWaiting(rules: PbftRules, state: PbftState, batch: Batch): void {
  for (const request of batch) {
    if (rules.lastReply(state.machine, request) === null) addWaiting(rules, state, request);
  }
}

/** Stores a pre-prepare. A backup also broadcasts its prepare. `batch` is null while unknown. */
export function acceptOrder(
  rules: PbftRules,
  state: PbftState,
  order: OrderHeader,
  batch: Batch | null,
  effects: PbftEffects,
): void {
  const slot = slotWith(state, order, batch);
  for (const vote of [...slot.prepares, ...slot.commits]) {
    if (isForOtherDigest(rules, slot, vote)) effects.note?.(...notes.otherDigest(slot, vote));
  }
  if (order.sequence > state.lastExecuted) noteWaiting(rules, state, batch ?? []);
  if (isPrimary(state)) {
    state.slots.set(slot);
  } else {
    const prepare = signVote('Prepare', order, effects);
    slot.prepares = rules.addVote(slot.prepares, prepare);
    state.slots.set(slot);
    effects.persist();
    broadcast(prepare, effects);
  }
  advanceSlot(rules, state, order.sequence, effects);
}

/** A copy of the slot with this pre-prepare, whose votes have yet to be counted. */
export function slotWith(state: PbftState, order: OrderHeader, batch: Batch | null) {
  const slot = draftOf(slotAt(state, order.sequence));
  slot.prePrepare = order;
  slot.batch = batch;
  slot.isPrepared = false;
  slot.isCommitted = false;
  return slot;
}

/** Handles a prepare or commit. These may arrive in any order, even before the pre-prepare. */
export function onVote(rules: PbftRules, state: PbftState, vote: Vote, effects: PbftEffects): void {
  const { view, sequence } = vote;
  // Votes for a view that is about to begin are kept for it.
  if (!rules.isInView(state, view) || !rules.isInWindow(state, sequence)) return;
  const slot = slotAt(state, sequence);
  if (isDecided(slot, vote)) return;
  if (!rules.isVoteAuthentic(vote, effects)) {
    effects.note?.(...notes.badSignature(vote));
    return;
  }
  if (isForOtherDigest(rules, slot, vote)) effects.note?.(...notes.otherDigest(slot, vote));
  const voted = draftOf(slot);
  if (vote.type === 'Prepare') voted.prepares = rules.addVote(slot.prepares, vote);
  else voted.commits = rules.addVote(slot.commits, vote);
  state.slots.set(voted);
  advanceSlot(rules, state, sequence, effects);
}

/** Whether a vote of the pre-prepare's view has another digest, and so does not count. */
function isForOtherDigest(rules: PbftRules, { prePrepare }: Slot, vote: Vote): boolean {
  if (prePrepare?.view !== vote.view || prePrepare.digest === vote.digest) return false;
  return !rules.matches(vote, prePrepare);
}

/** Whether a quorum has already voted, so that this vote changes nothing. */
function isDecided({ prePrepare, isPrepared, isCommitted }: Slot, { type, view }: Vote): boolean {
  return prePrepare?.view === view && (type === 'Prepare' ? isPrepared : isCommitted);
}

/** Advances a slot from pre-prepared to prepared to committed, as far as its votes allow. */
export function advanceSlot(
  rules: PbftRules,
  state: PbftState,
  sequence: number,
  effects: PbftEffects,
): void {
  if (!rules.isListening(state)) return;
  prepareIfDue(rules, state, sequence, effects);
  const slot = slotAt(state, sequence);
  const { prePrepare, isPrepared, isCommitted, commits } = slot;
  if (prePrepare === null || !isPrepared || isCommitted) return;
  const needed = rules.commitQuorum(state.nodes.length, faultsOf(state));
  // Skip the scan while there are too few commits. This matters in large clusters.
  if (commits.length < needed) return;
  if (commits.filter((vote) => rules.matches(vote, prePrepare)).length < needed) return;
  const committed = draftOf(slot);
  committed.isCommitted = true;
  state.slots.set(committed);
  if (isPrimary(state)) {
    effects.log({ event: 'log_replicated', term: state.view, context: { index: sequence } });
  }
}

/** prepared(m, v, n, i): the pre-prepare and 2f matching prepares; then the replica commits. */
function prepareIfDue(
  rules: PbftRules,
  state: PbftState,
  sequence: number,
  effects: PbftEffects,
): void {
  const slot = slotAt(state, sequence);
  const { prePrepare, batch, isPrepared } = slot;
  if (prePrepare === null || isPrepared) return;
  const needed = quorumOf(rules, state) - 1;
  if (slot.prepares.length < needed) return;
  const prepares = slot.prepares.filter(
    (vote) => rules.matches(vote, prePrepare) && rules.isBackupsPrepare(state, vote),
  );
  if (prepares.length < needed) return;
  const commit = signVote('Commit', prePrepare, effects);
  const prepared = draftOf(slot);
  prepared.isPrepared = true;
  prepared.commits = rules.addVote(slot.commits, commit);
  prepared.certificate = { prePrepare, prepares };
  prepared.certified = batch;
  state.slots.set(prepared);
  // Later views depend on the certificate, so it must be persisted first.
  effects.persist();
  broadcast(commit, effects);
}
