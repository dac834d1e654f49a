/**
 * A mutant: a deliberately injected bug that has occurred in a real system, and how to trigger it.
 */

export interface Mutant {
  /** As scenarios and the command line write it. */
  readonly id: string;
  /** The bug, in one sentence. */
  readonly description: string;
  /** Ids of the invariants that detect it, in the order in which they fire. */
  readonly violates: readonly string[];
  /** The faults, requests or options that trigger the bug. A search for it must supply each. */
  readonly needs: readonly string[];
  /** The smallest cluster in which the bug can occur. */
  readonly minNodes: number;
  /** Where the bug has occurred. */
  readonly sources: readonly string[];
  /** Why another invariant detects it earlier than the one that its sources name. */
  readonly remark?: string;
  /** Why the mutant is equivalent to the correct protocol. No invariant may flag it. */
  readonly control?: string;
  /**
   * A default search often misses it in a million events, and may never find it. So a test has a
   * fixed run for it, and `schism mutants` searches for it only on request.
   */
  readonly deep?: true;
  readonly script?: MutantScript;
}

/** A schedule whose last step triggers the bug. The correct protocol passes the same steps. */
interface MutantScript {
  readonly nodes: number;
  /** Options of the protocol as a scenario writes them. */
  readonly options?: Readonly<Record<string, unknown>>;
  /** The duration of a disk sync, in milliseconds. 0 unless the bug involves the disk. */
  readonly syncMs?: number;
  /** The Byzantine nodes. */
  readonly liars?: readonly string[];
  /** The number of clients. Their operations are steps such as `c1 invoke`. Default: 0. */
  readonly clients?: number;
  /** Their `operations` as a scenario writes them. Default: what the violated invariant needs. */
  readonly operations?: Readonly<Record<string, unknown>>;
  /** One-way latency between nodes, in milliseconds. Default: as in any scenario. */
  readonly latencyMs?: number;
  /** Determines random timeouts and operations. Default: 1. */
  readonly seed?: number;
  /** Timeline faults that steps can name: `fault clock-drift`. */
  readonly faults?: readonly Readonly<Record<string, unknown>>[];
  /** Steps in the syntax of a scenario's `schedule`: strings, or faults as mappings. */
  readonly steps: readonly (string | object)[];
}
