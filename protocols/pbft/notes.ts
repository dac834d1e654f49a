/**
 * The sentences of PBFT's notes. They give what the replica has compared, and not what the paper
 * concludes from it, so that they stay true when a mutant replaces a rule. Only a message whose
 * signature was verified is called a replica's own.
 */
import type { NodeId } from '../../sim/engine/index.ts';
import { nullDigest } from './digest.ts';
import { batchText } from './holdings.ts';
import type { Slot } from './message-log.ts';
import type { Assignment, Batch, BatchReply, NewView, PbftEffects } from './messages.ts';
import type { PrePrepare, SignedRequest, ViewChange, Vote } from './messages.ts';
import type { PbftNoteKind } from './note-kinds.ts';
import { isNewViewSigned } from './signatures.ts';
import { primaryOf, type PbftState } from './state.ts';

/** The arguments of `effects.note`. */
type Note = readonly [kind: PbftNoteKind, text: string];

export function badSignature({ type, replica }: { type: string; replica: NodeId }): Note {
  return ['bad-signature', `discards a ${type} in the name of ${replica}: the signature is wrong`];
}

export function notPrimary(state: PbftState, { type, replica, view }: PrePrepare | NewView): Note {
  const reason = `the primary of view ${view} is ${primaryOf(state, view)}`;
  return ['not-primary', `discards a ${type} in the name of ${replica}: ${reason}`];
}

export function wrongDigest({ type, sequence }: PrePrepare | BatchReply): Note {
  const reason = 'the requests do not match the digest';
  return ['wrong-digest', `discards a ${type} for ${sequence}: ${reason}`];
}

export function unsignedBatch({ type, sequence }: PrePrepare | BatchReply): Note {
  const reason = 'it cannot verify that a client sent each request';
  return ['unsigned-request', `discards a ${type} for ${sequence}: ${reason}`];
}

export function unsignedRequest({ client }: SignedRequest): Note {
  return ['unsigned-request', `discards a request: it cannot verify that ${client} sent it`];
}

export function aboveWatermark({ stable, options }: PbftState, sequence: number): Note {
  const reason = `its high watermark is ${stable.sequence + options.windowSize}`;
  return ['above-watermark', `discards a PrePrepare for ${sequence}: ${reason}`];
}

export function secondOrder({ sequence, batch }: Slot, offered: Batch): Note {
  const reason = `it has accepted ${batchText(batch)} there`;
  return ['second-order', `refuses ${batchText(offered)} at ${sequence}: ${reason}`];
}

export function otherDigest({ sequence, batch }: Slot, vote: Vote): Note {
  const decision = `does not count ${vote.replica}'s ${vote.type} at ${sequence}`;
  const reason = `it has accepted ${batchText(batch)} there, and the vote is for another digest`;
  return ['other-digest', `${decision}: ${reason}`];
}

export function duplicate(request: SignedRequest): Note {
  const reason = 'it has executed that request, or a later one of the client';
  return ['duplicate', `skips a copy of ${batchText([request])}: ${reason}`];
}

export function tentativeExecution(sequence: number, batch: Batch): Note {
  const reason = 'it is prepared, and does not wait for the commit';
  return ['tentative', `executes ${batchText(batch)} at ${sequence} tentatively: ${reason}`];
}

export function rollback({ view }: PbftState, sequence: number, batch: Batch): Note {
  const reason = `the NewView of view ${view} does not order that there`;
  return ['rollback', `rolls back ${batchText(batch)} at ${sequence}: ${reason}`];
}

export function timeout({ view, isActive, lastExecuted }: PbftState, waitedMs: number): Note {
  const asks = `asks for view ${view + 1}`;
  if (isActive) {
    return ['view-timeout', `${asks}: it has timed out waiting for number ${lastExecuted + 1}`];
  }
  return ['new-view-timeout', `${asks}: it has waited ${waitedMs} ms for view ${view} to begin`];
}

export function joining(state: PbftState, view: number, others: readonly ViewChange[]): Note {
  const { length } = others.filter((other) => other.view > state.view);
  const who = length === 1 ? 'another replica has' : `${length} other replicas have`;
  return ['join-view-change', `asks for view ${view}: ${who} left view ${state.view}`];
}

export function joiningForClient({ view }: PbftState, client: string): Note {
  const why = `${client} lacks a quorum of replies, and a replica has left view ${view}`;
  return ['join-for-client', `asks for view ${view + 1}: ${why}`];
}

export function badViewChange({ replica }: ViewChange): Note {
  const reason = 'the proof of the checkpoint or of a prepared request is not valid';
  return ['bad-view-change', `discards ${replica}'s ViewChange: ${reason}`];
}

export function badNewView(state: PbftState, message: NewView, effects: PbftEffects): Note {
  const { replica, view } = message;
  if (replica !== primaryOf(state, view)) return notPrimary(state, message);
  if (!isNewViewSigned(message, effects)) return badSignature(message);
  const reason = 'the orders do not follow from a quorum of valid ViewChanges';
  return ['bad-new-view', `discards ${replica}'s NewView of view ${view}: ${reason}`];
}

/** Writes the notes of a primary that begins a view with these assignments, if it has any. */
export function ifAssigned(
  view: number,
  assignments: readonly Assignment[],
  effects: PbftEffects,
): void {
  const carried = assignments.filter(({ digest }) => digest !== nullDigest);
  if (carried.length > 0) {
    const reason = 'the ViewChanges report requests as prepared there';
    effects.note?.('carry-over', `carries ${numbers(carried)} into view ${view}: ${reason}`);
  }
  const empty = assignments.filter(({ digest }) => digest === nullDigest);
  if (empty.length > 0) {
    const reason = 'it has no prepared request to carry over there';
    effects.note?.('fill-gap', `gives ${numbers(empty)} a null request in view ${view}: ${reason}`);
  }
}

/** `number 3`, `numbers 3–7`, or `4 of the numbers 3–7`. */
function numbers(assignments: readonly Assignment[]): string {
  const first = assignments[0]?.sequence ?? 0;
  const last = assignments.at(-1)?.sequence ?? 0;
  if (first === last) return `number ${first}`;
  const range = `numbers ${first}–${last}`;
  return assignments.length === last - first + 1 ? range : `${assignments.length} of the ${range}`;
}

export function stateTransfer(state: PbftState, sequence: number, isCertified: boolean): Note {
  const jumps = `jumps from ${state.lastExecuted} to checkpoint ${sequence}`;
  const matches = isCertified ? 'matches the certified digest' : 'matches no certified digest';
  return ['state-transfer', `${jumps}, with a fetched state that ${matches}`];
}

export function badState(sequence: number): Note {
  const reason = 'the state matches no certified digest';
  return ['bad-state', `discards a fetched checkpoint ${sequence}: ${reason}`];
}

export function batchFetched({ sequence, batch }: BatchReply): Note {
  return ['fetch-batch', `fetches ${batchText(batch)} for ${sequence}: it knew only the digest`];
}
