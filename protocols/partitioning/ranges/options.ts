/** The options of range partitioning. Durations are in milliseconds. */
import type { NodeId } from '../../../sim/engine/index.ts';
import type { Group } from '../../common/index.ts';

/** A type alias, not an interface, so that it type-checks as plain data. */
export type RangeOptions = {
  /** The nodes that store the directory: one node, or a replicating group. */
  readonly directory: readonly NodeId[];
  /** The inner protocol's options. */
  readonly inner: unknown;
  /** The embedded groups besides the directory, if groups own the ranges. */
  readonly groups?: readonly Group[];
  /** The start keys of the initial ranges, except the first, which starts at ''. */
  readonly boundaries: readonly string[];
  /** The initial owners, assigned round-robin, or null for all nodes. */
  readonly owners: readonly NodeId[] | null;
  /** Whether nodes split, merge and move ranges automatically. */
  readonly balance: boolean;
  /** How often nodes check their load. */
  readonly balanceMs: number;
  /** A range with more operations than this in one interval is split. */
  readonly splitOperations: number;
  /** A range with more keys than this is split. */
  readonly splitKeys: number;
  /** Two adjacent ranges with fewer operations than this in total are merged. */
  readonly mergeOperations: number;
  readonly resendMs: number;
  /** The number of ticks without an answer after which a router returns an error. */
  readonly patience: number;
  readonly deduplicate: boolean;
  readonly dedupWindowMs: number;
};

export const defaultOptions: RangeOptions = Object.freeze({
  directory: Object.freeze(['n1']),
  inner: null,
  boundaries: Object.freeze([]),
  owners: null,
  balance: false,
  balanceMs: 500,
  splitOperations: 30,
  splitKeys: 100,
  mergeOperations: 4,
  resendMs: 50,
  patience: 20,
  deduplicate: true,
  dedupWindowMs: 300_000,
});
