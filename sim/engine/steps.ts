/** Lets a protocol supervise the steps of a run, because user code may never return. */
import { latestBug, throwBugSince } from './simulator-bug.ts';
import type { AnyProtocol } from './protocol.ts';

/** The codes of sim/reasons/codes that can end a run. */
export type StopCode =
  | 'not-simulated'
  | 'limit'
  | 'storm'
  | 'not-started'
  | 'not-supported'
  | 'not-deterministic';

/** What a node has printed, or a fault if `node` is null. `at` is in microseconds. */
export interface LogLine {
  readonly at: number;
  readonly node: string | null;
  readonly text: string;
}

/** A limit of Schism ends the run. That is neither a violation nor a pass. */
export class NotSimulatedError extends Error {
  override readonly name: string = 'NotSimulatedError';
  readonly reason: StopCode;
  readonly data: Readonly<Record<string, string | number | readonly string[]>>;
  /** What a program has printed in the step that this error has ended. No observer has seen it. */
  unlogged: readonly Omit<LogLine, 'at'>[] = [];
  /** Set if it has ended the setup of programs, or a start that is not repeated for its log. */
  setupLog: readonly LogLine[] | null = null;

  constructor(
    message: string,
    reason: StopCode = 'not-simulated',
    data: NotSimulatedError['data'] = {},
  ) {
    super(message);
    this.reason = reason;
    this.data = data;
  }
}

/** A step never returns, or the run exceeds a limit of the simulator. The run has no verdict. */
export class EndlessError extends NotSimulatedError {
  override readonly name = 'EndlessError';

  /** It is public, so it also takes the arguments of `Error`. */
  constructor(
    message = '',
    reason: StopCode | ErrorOptions = 'limit',
    data: NotSimulatedError['data'] = {},
  ) {
    super(message, typeof reason === 'string' ? reason : 'limit', data);
    if (typeof reason === 'object' && 'cause' in reason) this.cause = reason.cause;
  }
}

/** Calls `step` until it returns false. */
export function takeSteps(protocol: AnyProtocol, step: () => boolean): void {
  const mark = latestBug();
  try {
    if (protocol.takeSteps !== undefined) protocol.takeSteps(step);
    else while (step());
  } finally {
    throwBugSince(mark);
  }
}
