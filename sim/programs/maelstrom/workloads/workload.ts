/** The interface of a workload. */
import type { ZodType } from 'zod';
import type { Anomaly } from '../../../../invariants/history/index.ts';
import type { Command, Completion, Plain } from '../../../engine/index.ts';
import type { Draw } from '../../../faults/index.ts';
import type { ClientHistory } from '../../../history/index.ts';
import type { MaelstromConfig } from '../../../scenario/index.ts';

/** The body of a message. */
export type Body = Command;

export type { Anomaly };

/** An anomaly, the reason why there is no verdict, or null for a valid history. */
export type Verdict = Anomaly | string | null;

export interface Workload {
  /** What has to hold, as a sentence. */
  readonly title: string;
  /** The schema of the requests that a scenario may list. */
  readonly requestShapes: ZodType;
  /** For each type of request, the schema of its `_ok` reply. An update comes first. */
  readonly replies: Readonly<Record<string, ZodType>>;
  /** Creates the request generator for one run. */
  requests(config: MaelstromConfig, draw: Draw): () => Body;
  /** The request that every node gets after the recovery period. */
  finalRequest?(earlier: readonly Body[]): Body;
  /** The verdict depends on the final reads. For other workloads, a violation is permanent. */
  readonly isEventual?: true;
  /** For each request type, the error codes that are valid results, such as "no such key". */
  readonly answers?: Readonly<Record<string, readonly number[]>>;
  /**
   * For requests that depend on earlier replies: `learn` updates a client's state, `fill` uses it.
   */
  readonly session?: {
    fill(memory: Memory, planned: Body): Body;
    learn(memory: Memory, request: Body, completion: Completion): Memory;
  };
  /** The output of an operation is the body of its reply. `finalUs`: when final reads begin. */
  check(history: ClientHistory, config: MaelstromConfig, finalUs: number): Verdict;
}

export type Memory = Readonly<Record<string, Plain>>;
