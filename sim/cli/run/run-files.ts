/** The files that a run writes as it goes. If one fails, the run goes on to tell its violation. */
import { discard, openOutput, UsageError, type Output, type Session } from '../terminal/index.ts';

type Name = 'trace' | 'log' | 'metrics';

export class RunFiles {
  private readonly outputs: Record<Name, Output | null>;
  private readonly problems: string[] = [];

  constructor({ trace, log, metrics }: Readonly<Record<Name, Output | null>>) {
    this.outputs = { trace, log, metrics };
  }

  /** Null if the user wants no such file, or if it has failed. */
  get(name: Name): Output | null {
    return this.outputs[name];
  }

  write(name: Name, write: (output: Output) => void): void {
    const output = this.outputs[name];
    this.complete(name, write);
    if (output !== null && this.outputs[name] === null) discard(output);
  }

  /** Drops what was written, and begins the file anew. */
  restart(name: Name): void {
    this.outputs[name] = this.complete(name, (output) => {
      discard(output);
      return openOutput(output.path, output.format);
    });
  }

  drop(name: Name): void {
    this.complete(name, discard);
    this.outputs[name] = null;
  }

  /** Like `write`, for the step that closes the file. */
  complete<Result>(name: Name, close: (output: Output) => Result): Result | null {
    const output = this.outputs[name];
    try {
      return output && close(output);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      this.outputs[name] = null;
      this.problems.push(error.message);
      return null;
    }
  }

  /** Names the files that have failed. Without a violation to tell, that is an error. */
  report(hasViolation: boolean, { io }: Session): void {
    if (this.problems.length === 0) return;
    if (!hasViolation) throw new UsageError(this.problems.join('\n'));
    io.note(`${this.problems.join('\n')}\n`);
  }
}
