/** The calls that a node has been refused, because the model lacks them. */

/** A program that tries every option in a loop must not fill the report. */
const MOST_LISTED = 50;
/** An exit this few calls after an absent one is taken as its consequence. */
const CALLS_TO_GIVE_UP = 10;
const NAMES_ENOSYS = /function not implemented|ENOSYS/i;
/** The C library tries these in most programs, and hides their absence. */
const HIDDEN = new Set(['clone3', 'rseq', 'statx']);

export class Refusals {
  /** It is replaced and never changed, because the outputs of earlier steps refer to it. */
  listed: readonly string[] = [];
  /** The absent calls that the node has made, each with the node's count of calls at that time. */
  private readonly absent = new Map<string, number>();

  add(what: string): void {
    if (this.listed.length >= MOST_LISTED || this.listed.includes(what)) return;
    this.listed = [...this.listed, what];
  }

  /** Runtimes try these calls and do without them, so they are not listed yet. */
  noteAbsent(name: string, calls: number): void {
    if (!HIDDEN.has(name)) this.absent.set(name, calls);
  }

  /** Lists the absent calls that may be why the node has failed. `error`: its last lines. */
  noteFailure(calls: number, error: string): void {
    const isNamed = NAMES_ENOSYS.test(error);
    for (const [name, madeAt] of this.absent) {
      if (isNamed || calls - madeAt <= CALLS_TO_GIVE_UP) this.add(`the system call ${name}`);
    }
  }
}
