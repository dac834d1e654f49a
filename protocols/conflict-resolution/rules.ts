/** The rules from which `conflictResolution` builds the protocol. A mutant replaces one. */
import type { Plain } from '../../sim/engine/index.ts';
import type { RulesOf, WithOptional } from '../common/index.ts';
import { tick, type ClockKind, type HybridClock } from './hybrid-clock.ts';
import type { ConflictOptions } from './options.ts';
import { replicatedTypes } from './types/index.ts';
import type { ReplicatedType } from './types/type.ts';

export const paperRules = {
  /** The replicated types, each a join semilattice. */
  types: replicatedTypes,

  /** The least upper bound, independent of order. Strong eventual convergence depends on this. */
  merges: (type: ReplicatedType, own: Plain, arriving: Plain): Plain => type.merge(own, arriving),

  /** The next timestamp: later than all that the node has seen, unless the clock is physical. */
  ticks: (kind: ClockKind, clock: HybridClock, nowUs: number): HybridClock =>
    tick(kind, clock, nowUs),

  /** A retry of an update that this node has applied is answered but not applied again. */
  isKnown: (options: ConflictOptions, last: number, sequence: number): boolean =>
    options.deduplicate && sequence <= last,

  /**
   * Whether old tombstones are dropped. They must not be, because a returning replica may still
   * have the deleted value.
   */
  forgetsTombstones: false,

  /** An update is answered once it is on the node's disk. */
  answerWaitsForDisk: true,

  /** A peer has a change only once it has acknowledged it. Until then the change is sent again. */
  awaitsAcknowledgement: true,

  /** A restarted replica gossips again. */
  gossipsAfterRestart: true,
} satisfies Record<string, unknown>;

export type AllRules = RulesOf<typeof paperRules>;

export type ConflictRules = WithOptional<AllRules, 'awaitsAcknowledgement' | 'gossipsAfterRestart'>;
