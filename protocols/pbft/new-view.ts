/**
 * New views: Castro and Liskov, §4.4. How the primary starts a view and backups verify it. As in
 * the paper, V is the set of VIEW-CHANGE messages in a NEW-VIEW, O is its set of pre-prepares, and
 * P is the set of prepared certificates in a VIEW-CHANGE. min-s is the latest stable checkpoint in
 * V, and max-s is the highest prepared sequence number in V.
 */
import { deepFreeze, merged } from '../../sim/engine/index.ts';
import { onCertifiedCheckpoint } from './checkpoint.ts';
import { nullDigest } from './digest.ts';
import type { Slot } from './message-log.ts';
import type {
  Assignment,
  Batch,
  NewView,
  OrderHeader,
  PbftEffects,
  PreparedCertificate,
  ViewChange,
} from './messages.ts';
import * as notes from './notes.ts';
import { acceptOrder, noteAssigned, onPrePrepare, slotWith } from './normal-case.ts';
import { relayWaiting } from './requests.ts';
import { areDistinct, quorumOf, type PbftRules } from './rules.ts';
import {
  isNewViewSigned,
  isOrderSigned,
  isViewChangeSigned,
  isVoteSigned,
  signOrder,
} from './signatures.ts';
import { fetchBatches, fetchState, isProven } from './state-transfer.ts';
import {
  broadcast,
  isPrimary,
  primaryOf,
  type CertifiedCheckpoint,
  type PbftState,
  type Plan,
} from './state.ts';
import { stopTimer } from './timers.ts';

/** §4.4: assigns each number between min-s and max-s its prepared request, or a null request. */
export function planOf(rules: PbftRules, view: number, viewChanges: readonly ViewChange[]): Plan {
  const low = rules.lowSequence(viewChanges);
  const { proof = [] } = viewChanges.find(({ stable }) => stable === low) ?? {};
  const certificates = viewChanges.flatMap(({ prepared }) => prepared);
  const high = certificates.reduce((most, one) => Math.max(most, one.prePrepare.sequence), low);
  const assignments: Assignment[] = [];
  for (let sequence = low + 1; sequence <= high; sequence++) {
    const known = certificates.filter((one) => one.prePrepare.sequence === sequence);
    const chosen = rules.chooses(known);
    assignments.push({ view, sequence, digest: chosen?.prePrepare.digest ?? nullDigest });
  }
  return {
    base: Object.freeze({ sequence: low, digest: proof[0]?.digest ?? '', proof }),
    assignments,
  };
}

/** The new primary has 2f + 1 VIEW-CHANGE messages. */
export function beginView(
  rules: PbftRules,
  state: PbftState,
  viewChanges: readonly ViewChange[],
  effects: PbftEffects,
): void {
  const { view } = state;
  const plan = rules.planOf(rules, view, viewChanges);
  const prePrepares = plan.assignments.map((assignment) => signOrder(assignment, effects));
  const type = 'NewView' as const;
  const content = { type, view, viewChanges, prePrepares, replica: effects.self };
  const message: NewView = deepFreeze(merged(content, { signature: effects.sign(content) }));
  effects.log({ event: 'leader_elected', term: view });
  if (effects.note) notes.ifAssigned(view, plan.assignments, effects);
  enterView(rules, state, message, plan, effects);
  effects.persist();
  broadcast(message, effects);
}

export function onNewView(
  rules: PbftRules,
  state: PbftState,
  message: NewView,
  effects: PbftEffects,
): void {
  const { view, viewChanges } = message;
  if (view < state.view || (view === state.view && state.isActive)) return;
  if (isPrimary(state) && view === state.view) return;
  if (!rules.isNewViewValid(rules, state, message, effects)) {
    effects.note?.(...notes.badNewView(state, message, effects));
    return;
  }
  enterView(rules, state, deepFreeze(message), rules.planOf(rules, view, viewChanges), effects);
  relayWaiting(state, effects);
}

/** §4.4: the new primary signed it, V is a quorum, and O follows from V. */
export function isNewViewValid(
  rules: PbftRules,
  state: PbftState,
  message: NewView,
  effects: PbftEffects,
): boolean {
  const { view, viewChanges, prePrepares, replica } = message;
  if (replica !== primaryOf(state, view) || !isNewViewSigned(message, effects)) return false;
  if (viewChanges.length < quorumOf(rules, state)) return false;
  if (!areDistinct(viewChanges.map((one) => one.replica))) return false;
  const isJustified = viewChanges.every(
    (one) =>
      one.view === view &&
      isViewChangeSigned(one, effects) &&
      rules.isViewChangeValid(rules, state, one, effects),
  );
  if (!isJustified) return false;
  const { assignments } = rules.planOf(rules, view, viewChanges);
  const isPlanned = (order: OrderHeader, i: number) =>
    order.view === view &&
    order.replica === replica &&
    order.sequence === assignments[i]?.sequence &&
    order.digest === assignments[i]?.digest &&
    isOrderSigned(order, effects);
  return prePrepares.length === assignments.length && prePrepares.every(isPlanned);
}

/** §4.4: its checkpoint and every certificate in P must be valid. */
export function isViewChangeValid(
  rules: PbftRules,
  state: PbftState,
  { view, stable, proof, prepared }: ViewChange,
  effects: PbftEffects,
): boolean {
  const digest = proof[0]?.digest ?? '';
  if (!isProven(rules, state, { sequence: stable, digest, proof }, effects)) return false;
  const { windowSize } = state.options;
  return prepared.every(({ prePrepare, prepares }, i) => {
    const { sequence, replica } = prePrepare;
    return (
      prePrepare.view < view &&
      sequence > (prepared[i - 1]?.prePrepare.sequence ?? stable) &&
      sequence <= stable + windowSize &&
      replica === primaryOf(state, prePrepare.view) &&
      isCertificateValid(rules, state, { prePrepare, prepares }, effects)
    );
  });
}

function isCertificateValid(
  rules: PbftRules,
  state: PbftState,
  { prePrepare, prepares }: PreparedCertificate,
  effects: PbftEffects,
): boolean {
  return (
    isOrderSigned(prePrepare, effects) &&
    prepares.length >= quorumOf(rules, state) - 1 &&
    areDistinct(prepares.map(({ replica }) => replica)) &&
    prepares.every(
      (vote) =>
        vote.type === 'Prepare' &&
        vote.sequence === prePrepare.sequence &&
        rules.matches(vote, prePrepare) &&
        rules.isBackupsPrepare(state, vote) &&
        isVoteSigned(vote, effects),
    )
  );
}

/** Moves to the view's starting checkpoint, then processes each pre-prepare in O as usual. */
function enterView(
  rules: PbftRules,
  state: PbftState,
  message: NewView,
  { base, assignments }: Plan,
  effects: PbftEffects,
): void {
  const { view, prePrepares } = message;
  stopTimer(state, effects);
  state.view = view;
  state.isActive = true;
  state.newView = message;
  state.viewChanges = Object.freeze(state.viewChanges.filter((other) => other.view > view));
  state.assigned = {};
  state.lastAssigned = assignments[assignments.length - 1]?.sequence ?? base.sequence;
  const batches = prePrepares.map((order) => knownBatch(state, order));
  rules.keepBatches(state);
  clearSlots(state);
  // The view's first write has all of O, or a crash could free one of its numbers.
  prePrepares.forEach((order, i) => {
    if (order.sequence <= state.stable.sequence) return;
    state.slots.set(slotWith(state, order, batches[i] ?? null));
  });
  startFrom(rules, state, base, effects);
  rules.reviseTentative(state, prePrepares, effects);
  effects.persist();
  prePrepares.forEach((order, i) => {
    const batch = batches[i] ?? null;
    if (batch !== null) rules.noteReordered(state, batch);
    if (order.sequence <= state.stable.sequence) return;
    acceptOrder(rules, state, order, batch, effects);
  });
  fetchBatches(state, effects);
  const { early } = state;
  state.early = [];
  for (const prePrepare of early) onPrePrepare(rules, state, prePrepare, effects);
}

/** After a restart. A crash may have come between the view's first write and the prepares. */
export function resumePrepares(rules: PbftRules, state: PbftState, effects: PbftEffects): void {
  const { view, isActive, self, slots } = state;
  if (!isActive || isPrimary(state)) return;
  for (const { prePrepare, batch, prepares } of slots.list) {
    if (prePrepare?.view !== view || prepares.some(({ replica }) => replica === self)) continue;
    acceptOrder(rules, state, prePrepare, batch, effects);
  }
}

/** §4.4: min-s may be a checkpoint that this replica knows nothing of, or has not reached. */
function startFrom(
  rules: PbftRules,
  state: PbftState,
  base: CertifiedCheckpoint,
  effects: PbftEffects,
): void {
  onCertifiedCheckpoint(state, base, effects);
  if (base.sequence > state.stable.sequence) rules.fetchBase(state, base, effects);
}

/** The view starts at this checkpoint, so the replica executes nothing until it has that state. */
export function fetchBase(state: PbftState, base: CertifiedCheckpoint, effects: PbftEffects): void {
  state.stable = base;
  state.slots.discardUpTo(base.sequence);
  fetchState(state, effects);
}

/** The batch for a digest, if this replica has it. */
function knownBatch(state: PbftState, { sequence, digest }: OrderHeader): Batch | null {
  return digest === nullDigest ? [] : state.slots.batchOf(sequence, digest);
}

/** §4.4: the new primary gives no second number to a request that is in O. */
export function noteReordered(state: PbftState, batch: Batch): void {
  noteAssigned(state, batch);
}

/**
 * §4.3, §4.4: a replica keeps every batch that it has accepted until a stable checkpoint covers it.
 * Its prepare may be in another replica's certificate, which carries only the digest.
 */
export function keepBatches({ slots }: PbftState): void {
  for (const slot of slots.list) slots.keepBatch(slot);
}

function hasVotesOf({ prepares, commits }: Slot, view: number): boolean {
  return [...prepares, ...commits].some((vote) => vote.view === view);
}

/** Discards the pre-prepares and votes of earlier views. Keeps their certificates. */
function clearSlots(state: PbftState): void {
  for (const slot of state.slots.list) {
    if (slot.certificate === null && !hasVotesOf(slot, state.view)) {
      state.slots.discard(slot.sequence);
      continue;
    }
    state.slots.set({
      ...slot,
      prePrepare: null,
      batch: null,
      prepares: slot.prepares.filter((vote) => vote.view === state.view),
      commits: slot.commits.filter((vote) => vote.view === state.view),
      isPrepared: false,
      isCommitted: false,
    });
  }
}
