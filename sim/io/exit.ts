/** How the command line ends: exit codes, and the two sorts of errors it knows. */

export const ExitCode = {
  /** All expectations are met; an expected violation is one. */
  ok: 0,
  /** An invariant is violated, or an expected violation did not occur. */
  violated: 1,
  /** A mistake in the command, or a file that cannot be used. */
  usage: 2,
  /** The budget ended before it could be told. */
  inconclusive: 3,
  /** A replay was not the run of the trace. */
  diverged: 4,
  /** Our own fault. */
  internal: 70,
  interrupted: 130,
  /** As shells say of a program that a closed pipe has ended: 128 and the number of the signal. */
  closedPipe: 141,
} as const;
export type ExitCode = (typeof ExitCode)[keyof typeof ExitCode];

/** The user's mistake: a sentence that says what is wrong and how to mend it. */
export class UsageError extends Error {
  /** The same for machines. */
  readonly problems: readonly UserProblem[] = [{ message: this.message }];
}

export interface UserProblem {
  readonly message: string;
  /** Where it is, when it is in a file; from 1. */
  readonly file?: string;
  readonly line?: number;
  readonly column?: number;
}

/** Something broke inside of a run: says which, so that it can be reported. */
export class RunError extends Error {
  constructor(cause: unknown, where: string) {
    const text = cause instanceof Error ? cause.message : String(cause);
    super(`${text} (${where})`, { cause });
  }
}
