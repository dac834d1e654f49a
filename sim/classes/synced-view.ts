/**
 * What a node has observed, as far as its synchronous writes have ended. `writeSync` returns at
 * once, so the class runs ahead of its disk. If a crash loses the write, a real process would never
 * have got further, and an invariant with a memory must not have seen what followed.
 */
import type { ServerObservation } from '../../invariants/index.ts';
import { betweenWrites } from './between-writes.ts';
import type { Input, Output } from './step.ts';

interface Held {
  /** How many writes must have ended. */
  readonly writes: number;
  readonly observation: ServerObservation;
  /** A message of its step has left by then, but a later write of that step is still open. */
  readonly isPartial: boolean;
}

export class SyncedView {
  observation: ServerObservation | null = null;
  /** How many reads and other pieces of work have begun and not ended. */
  openWork = 0;
  private begun = 0;
  private ended = 0;
  /** The number of the latest synchronous write. */
  private barrier = 0;
  /** Oldest first. Replaced, never changed. */
  private held: readonly Held[] = [];

  fork(): SyncedView {
    return Object.assign(new SyncedView(), this);
  }

  /** `observation` is null if the step has not changed it. */
  afterStep(input: Input, outputs: readonly Output[], observation: ServerObservation | null): void {
    if (input.kind === 'written') this.ended++;
    if (input.kind === 'work') this.openWork--;
    let beforeSend = Infinity;
    for (const output of outputs) {
      if (output.kind === 'send') beforeSend = Math.min(beforeSend, this.barrier);
      if (output.kind === 'work') this.openWork++;
      if (output.kind !== 'write') continue;
      this.begun++;
      if (output.barrier) this.barrier = this.begun;
    }
    if (observation !== null) {
      if (beforeSend < this.barrier)
        this.hold({ writes: beforeSend, observation, isPartial: true });
      this.hold({ writes: this.barrier, observation, isPartial: false });
    }
    this.release();
  }

  private hold(one: Held): void {
    this.held = [...this.held, one];
  }

  private release(): void {
    for (const { writes, observation, isPartial } of this.held) {
      if (writes > this.ended) return;
      this.observation = isPartial ? betweenWrites(this.observation, observation) : observation;
      this.held = this.held.slice(1);
    }
  }
}
