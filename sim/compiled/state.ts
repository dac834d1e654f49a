/** A node as the imports of its core see and change it. Types only. */
import type { Log } from '../../protocols/common/index.ts';
import type { Effects, NodeId } from '../engine/index.ts';
import type { Bytes } from './bytes.ts';
import type { Declaration } from './declaration.ts';
import type { Journal } from './journal.ts';

export type CoreMessage = { readonly type: string; readonly bytes: Bytes };
export type CoreEffects = Effects<CoreMessage, string>;

/** Those that the core declares, and two that every core has. */
export type CoreOptions = Readonly<Record<string, number | boolean>> & {
  readonly max_steps: number;
  readonly max_growth_mb: number;
};

/** What the latest event decided, the last first. */
interface Decision {
  readonly position: number;
  readonly value: Bytes;
  readonly before: Decision | null;
}

/** What belongs to a process and lies outside its memory. */
export interface Context {
  readonly declaration: Declaration;
  readonly options: CoreOptions;
  /** The index of its node. */
  readonly index: number;
  /** What the disk held at its start. */
  readonly records: readonly Bytes[];
  /** The state of its generator of random numbers; null: it has not asked for any. */
  random: number | null;
  writes: number;
  persisted: number;
  /** When each timer is due, by the monotonic clock. */
  readonly dueMs: number[];
  /**
   * When the last timer that fired was due. The clock shows no less: exhaustive search stops the
   * engine's, and a library that looks at the time would take no timeout for one.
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
  /** Why the process has ended, in its own words. */
  failure: string | null;
  readonly disk: Journal;
  readonly process: { readonly context: Context };
}
