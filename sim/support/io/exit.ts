/** Exit codes, and the two kinds of errors that the command line reports. */

export const ExitCode = {
  /** All expectations are met, including any expected violation. */
  ok: 0,
  /** An invariant is violated, or an expected violation did not occur. */
  violated: 1,
  /** A mistake in the command, or a file that cannot be used. */
  usage: 2,
  /** The run ended without a verdict. */
  inconclusive: 3,
  /** A replay diverged from its trace. */
  diverged: 4,
  /** An internal error. */
  internal: 70,
  interrupted: 130,
  /** A broken pipe: 128 plus SIGPIPE, as shells report it. */
  closedPipe: 141,
} as const;
export type ExitCode = (typeof ExitCode)[keyof typeof ExitCode];

export const VERDICT_CODES = {
  passed: ExitCode.ok,
  failed: ExitCode.violated,
  inconclusive: ExitCode.inconclusive,
  interrupted: ExitCode.interrupted,
} as const;

/** The user's mistake. The message says what is wrong and how to fix it. */
export class UsageError extends Error {
  /** The same in structured form. */
  readonly problems: readonly UserProblem[] = [{ message: this.message }];
}

export interface UserProblem {
  readonly message: string;
  /** Its location, if it is in a file. Lines and columns count from 1. */
  readonly file?: string;
  readonly line?: number;
  readonly column?: number;
}

/** An internal error during a run. It names the run, for a bug report. */
export class RunError extends Error {
  readonly data: {
    seed?: string;
    /** These are set if the files of the run were saved. */
    trace?: string;
    log?: string;
    /** These are set if a search has gone on after the run. */
    runs?: number;
    runsAtLimit?: number;
  };

  constructor(cause: unknown, where: string, data: RunError['data'] = {}) {
    const text = cause instanceof Error ? cause.message : String(cause);
    super(`${text} (${where})`, { cause });
    this.data = data;
  }
}
