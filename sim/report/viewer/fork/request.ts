/** The messages between the page and its worker: plain data that can be posted. */
import type { TraceEvent, TraceFooter, TraceHeader, TraceStart } from '../../../trace/index.ts';
import type { StoryLine } from '../../../trace/index.ts';
import type { SceneCut } from '../model/scene.ts';
import type { Edit, Continuation } from './edit.ts';

export interface ForkRequest {
  readonly type: 'fork';
  readonly header: TraceHeader;
  readonly start: TraceStart;
  /** The events before the fork, from the first one of the run. */
  readonly before: readonly TraceEvent[];
  readonly edits: readonly Edit[];
  readonly onward: Continuation;
  /** The original events after the fork. Needed for `follow`. */
  readonly after: readonly TraceEvent[];
  /** How the original run ended. Needed for `follow`, if time passed after its last event. */
  readonly end?: RunEnd | undefined;
}

export type RunEnd = Pick<TraceFooter, 'counters' | 'endsFaults' | 'verdicts'>;

/** Runs a scenario that the user has edited. */
export interface RunRequest {
  readonly type: 'run';
  readonly text: string;
  readonly file: string;
  readonly seed: string;
}

export interface ForkDone {
  readonly type: 'done';
  /** The new run as a trace file. */
  readonly bytes: Uint8Array;
  readonly hash: string;
  readonly events: number;
  /** Null if no invariant is violated. */
  readonly violation: { readonly invariant: string; readonly message: string } | null;
  /** The same run as a scenario; null if a scenario cannot express it. */
  readonly yaml: string | null;
  /** Notes to show to the user. */
  readonly notes: readonly string[];
}

export interface ForkFailed {
  readonly type: 'failed';
  readonly problem: string;
}

/** Asks for the world after a step. The worker keeps the events that it was sent for `run`. */
export interface ProbeRequest {
  readonly type: 'probe';
  readonly run: number;
  /** The runs on the page; the worker forgets the others. */
  readonly shown: readonly number[];
  readonly header: TraceHeader;
  readonly start: TraceStart;
  /** The events up to the step that have not been sent before. */
  readonly events: readonly TraceEvent[];
  readonly step: number;
}

export interface ProbedNode {
  readonly isByzantine: boolean;
  /** What a crashed node will read at its restart; null if it runs or its disk is empty. */
  readonly disk: unknown;
  readonly timers: readonly {
    readonly name: string;
    readonly setAt: number;
    readonly deadline: number;
  }[];
}

/** Nodes are given by index, times in microseconds. */
export interface Probed {
  readonly type: 'probed';
  readonly step: number;
  readonly now: number;
  readonly nodes: readonly ProbedNode[];
  readonly cuts: readonly SceneCut[];
}

/** Asks for the file of a new lesson. */
export interface LessonRequest {
  readonly type: 'lesson';
  readonly text: string;
  readonly seed: string;
  /** The page's story. It gives the beats if the run cannot be repeated here. */
  readonly story: readonly StoryLine[];
  /** How the scenario's run must end. Null if the page lacks the code to run it. */
  readonly ending: { readonly events: number; readonly invariant: string | undefined } | null;
}

export type LessonAnswer = { readonly type: 'lesson'; readonly text: string } | ForkFailed;
export type ProbeAnswer = Probed | ForkFailed;
export type WorkerRequest = ForkRequest | RunRequest;
export type WorkerAnswer = ForkDone | ForkFailed;
