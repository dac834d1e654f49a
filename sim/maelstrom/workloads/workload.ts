/** What a workload consists of. */
import type { ZodType } from 'zod';
import type { Command, Completion, Plain } from '../../engine/index.ts';
import type { Draw } from '../../faults/index.ts';
import type { ClientHistory } from '../../history/index.ts';
import type { MaelstromConfig } from '../../scenario/index.ts';

/** The body of a message. */
export type Body = Command;

/** Operations that contradict each other, by their positions in the history. */
export interface Anomaly {
  readonly message: string;
  readonly positions: readonly number[];
}

/** An anomaly; a sentence that says why there is no verdict; or null for a valid history. */
export type Verdict = Anomaly | string | null;

export interface Workload {
  /** What has to hold, as a sentence. */
  readonly title: string;
  /** What a request has to look like that a scenario lists. */
  readonly requestShapes: ZodType;
  /** For each type of request, the fields that its `_ok` reply needs. An update comes first. */
  readonly replies: Readonly<Record<string, ZodType>>;
  /** Makes the source of the requests of one run. */
  requests(config: MaelstromConfig, draw: Draw): () => Body;
  /** What every node is asked after the recovery period. */
  finalRequest?(earlier: readonly Body[]): Body;
  /** It is judged by its final reads. Otherwise a history that is wrong stays wrong. */
  readonly isEventual?: true;
  /** For each type of request, the error codes that are answers, such as "no such key". */
  readonly answers?: Readonly<Record<string, readonly number[]>>;
  /** Where requests depend on earlier replies: what a client remembers, and what it then sends. */
  readonly session?: {
    fill(memory: Memory, planned: Body): Body;
    learn(memory: Memory, request: Body, completion: Completion): Memory;
  };
  /** The output of an operation is the body of its reply. `finalUs`: when final reads begin. */
  check(history: ClientHistory, config: MaelstromConfig, finalUs: number): Verdict;
}

export type Memory = Readonly<Record<string, Plain>>;
