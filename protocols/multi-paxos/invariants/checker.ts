/** The hooks that a Multi-Paxos invariant can implement, for changes to nodes, disks and slots. */
import { nodeIdOf } from '../../../invariants/index.ts';
import type { Fact, Finding, WorldView } from '../../../sim/engine/index.ts';
import type { Proposal } from '../messages.ts';
import type { Slots } from '../slots.ts';
import type { MultiPaxosState } from '../state.ts';
import { ballotText } from './cluster.ts';
import type { Held, Ledger } from './ledger.ts';

/** A node's last observed state. Fields are null if not yet observed in this incarnation. */
export interface Before {
  readonly incarnation: number;
  readonly promised: number;
  readonly promisedSince: number;
  readonly leads: number;
  readonly decided: number;
  readonly applied: number;
  readonly accepted: Slots | null;
  readonly stored: Slots | null;
  readonly chosen: Slots | null;
  /** How many promises its proposer has counted, and for which ballot. */
  readonly promises: number;
  readonly ballot: number;
  readonly recoversUpTo: number;
}

/** A proposal has reached a node's disk. The node may be down. */
export interface StoredChange {
  readonly world: WorldView;
  readonly node: number;
  readonly ledger: Ledger;
  readonly slot: number;
  readonly proposal: Proposal;
}

export interface Change {
  readonly world: WorldView;
  readonly node: number;
  readonly state: MultiPaxosState;
  readonly before: Before;
  readonly ledger: Ledger;
}

export interface SlotChange extends Change {
  readonly slot: number;
  readonly proposal: Proposal;
  /** The slot's previous proposal in this incarnation. */
  readonly was: Proposal | undefined;
}

/** A slot that a node has decided and compacted in one event. Only the value's origin is left. */
export interface CompactedChange extends Change {
  readonly slot: number;
  readonly origin: number;
}

export function compactedFact({ world, node, slot, origin }: CompactedChange): Fact {
  const name = nodeIdOf(world, node);
  const what = `the value that ballot ${ballotText(origin)} first proposed in slot ${slot}`;
  return { text: `${name} learned and compacted ${what}`, node: name, event: world.eventIndex };
}

export type Answer = Finding | null;

/** One invariant's state and its hooks for each kind of change. */
export interface Checker {
  /** The node's proposer has counted another promise. */
  onCounted?(change: Change): Answer;
  /** The node's proposals in flight may have changed. */
  onProposing?(change: Change): Answer;
  /** The node has restarted, or its promised ballot has changed. */
  onPromised?(change: Change): Answer;
  onAccepted?(change: SlotChange): Answer;
  /** A node begins to lead a ballot. */
  onLead?(change: Change): Answer;
  onStepDown?(change: Change): Answer;
  /** Two values are stored under one ballot. */
  onConflict?(change: StoredChange, other: Held): Answer;
  /** This write has completed a quorum for the proposal. */
  onQuorum?(change: StoredChange): Answer;
  onLearned?(change: SlotChange): Answer;
  onCompacted?(change: CompactedChange): Answer;
  onProgress?(change: Change): Answer;
  fork(): Checker;
  hash?(place: (node: number) => number): number;
}

export const hookNames = [
  'onCounted',
  'onProposing',
  'onPromised',
  'onAccepted',
  'onLead',
  'onStepDown',
  'onConflict',
  'onQuorum',
  'onLearned',
  'onCompacted',
  'onProgress',
] as const;
