/** Faults that wait for a file call. A node's process counts its calls, and the engine strikes. */
import type { FaultAction } from '../event.ts';

// prettier-ignore
export const fileCallNames = [
  'create', 'write', 'truncate', 'sync', 'rename', 'remove', 'read',
] as const;

export type FileCallName = (typeof fileCallNames)[number];

/** What a process needs to know of a failpoint. */
export interface Failpoint {
  readonly id: string;
  readonly before: FileCallName;
  /** A path, in which `*` stands for any text. */
  readonly file: string;
  readonly effect: 'kill' | 'crash' | 'stall' | 'fail';
  readonly stallMs: number;
  /** How many such calls are still to come, including the one that it hits. */
  readonly left: number;
  /** The path of the call that it has hit. */
  readonly hit?: string;
}

export interface ArmedFailpoint {
  readonly point: Failpoint;
  readonly untilUs: number;
  /** The fault event of its hit. */
  readonly strike: FaultAction;
}

/** Equal calls in one step of a process. */
export interface FileCall {
  readonly call: FileCallName;
  readonly file: string;
  count: number;
}

/** The file calls of a node, latest first. Only searches read them. */
export interface FileCallLog {
  readonly at: number;
  readonly calls: ReadonlyMap<string, FileCall>;
  readonly before: FileCallLog | null;
}

/** A fault that slows syncs. Times are milliseconds on the node's monotonic clock. */
export interface SlowSync {
  readonly takesMs: number;
  /** The fault ends just before. Infinity if its end is not known. */
  readonly latestEnd: number;
}

/** The effects of a protocol whose nodes have files. */
export interface FileEffects {
  /** The start-up is over, and the run's duration is not. */
  readonly isWithinDuration?: boolean;
  failpoints?(): readonly Failpoint[] | undefined;
  slowSyncs?(): readonly SlowSync[] | undefined;
  /** Like `persist`, for a write whose sync ends after this time on the node's clock. */
  persistFor?(ms: number): number;
  /** Passes a tick to the observer. Unlike a log event, it is in no trace and no hash. */
  showTick?(tick: object): void;
  /** `counted`: the failpoints after these calls. */
  madeFileCalls?(calls: FileCallLog['calls'], counted?: readonly Failpoint[]): void;
}
