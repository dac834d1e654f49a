/** The types of the node state that a module's imports read and change. */
import type { Log } from '../../protocols/common/index.ts';
import type { Effects, NodeId } from '../engine/index.ts';
import type { Bytes } from './bytes.ts';
import type { Declaration } from './declaration.ts';
import type { Journal } from './journal.ts';

export type CoreMessage = { readonly type: string; readonly bytes: Bytes };
export type CoreEffects = Effects<CoreMessage, string>;

/** The options that the module declares, and two that every module has. */
export type CoreOptions = Readonly<Record<string, number | boolean>> & {
  readonly max_steps: number;
  readonly max_growth_mb: number;
};

/** The decisions of the latest event, newest first. */
interface Decision {
  readonly position: number;
  readonly value: Bytes;
  readonly before: Decision | null;
}

/** The state of a process outside its memory. */
export interface Context {
  readonly declaration: Declaration;
  readonly options: CoreOptions;
  /** The index of its node. */
  readonly index: number;
  /** What the disk held at its start. */
  readonly records: readonly Bytes[];
  /** The state of its random generator; null until it is first used. */
  random: number | null;
  writes: number;
  persisted: number;
  /** When each timer is due, by the monotonic clock. */
  readonly dueMs: number[];
  /**
   * The deadline of the last timer that fired, which is a lower bound for the clock. Exhaustive
   * search stops the engine's clock, and a library that checks the time would ignore the timeout.
   */
  leastMs: number;
  decisions: Decision | null;
}

export interface NodeState {
  role: string;
  epoch: number;
  leads: boolean;
  leader: NodeId | null;
  decided: number;
  /** Only a module that imports `observe_log` has these. */
  log?: Log<{ readonly term: number; readonly command: string | null }>;
  lastIndex?: number;
  commitIndex?: number;
  /** The message with which the process failed. */
  failure: string | null;
  readonly disk: Journal;
  readonly process: { readonly context: Context };
}
