/** The option `regressions` of the arbitraries. */
import * as fc from 'fast-check';
import { messagesOf, type Subject } from '../../load/run/index.ts';
import { Regressions, type Failure, type Recording } from '../../pipeline/index.ts';

interface Run {
  readonly subject: Subject;
  keep(): Recording | null;
}

const folders = new WeakMap<Run, Regressions>();

/** Adds a counterexample to the folder of its arbitrary, if that has one. */
export function keepRegression(run: Run): void {
  const folder = folders.get(run);
  const kept = folder && run.keep();
  if (kept) folder.keep(kept.trace, run.subject);
}

/** The past failures of an arbitrary, which are its first values. */
export class PastValues<T extends Run> {
  private readonly folder: Regressions;
  private readonly make: (failure: Failure) => T | null;
  private waiting: Failure[] | null = null;

  constructor(folder: string, test: Subject, make: (failure: Failure) => T | null) {
    this.folder = new Regressions(folder, test, (line) => console.warn(line));
    this.make = make;
  }

  next(): fc.Value<T> | undefined {
    const failure = (this.waiting ??= this.folder.askNow()).shift();
    if (failure === undefined) {
      const open = messagesOf(this.folder.undecided);
      if (open.length > 0) throw new Error(`inconclusive: ${open.join('\n')}`);
      return undefined;
    }
    const run = this.make(failure);
    if (run === null) throw new Error(`a regression fails: ${failure.violation.message}`);
    // fast-check calls `shrink` only for a value with a context.
    return new fc.Value(this.own(run), null);
  }

  /** After a failure, a retry with the same arbitrary must fail too. */
  rewind(): void {
    this.waiting = null;
  }

  /** Marks a value for `keepRegression`. */
  own(run: T): T {
    folders.set(run, this.folder);
    return run;
  }
}
