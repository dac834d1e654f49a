/**
 * Node polls its sockets before it runs the immediates of a turn of its event loop. So the end of a
 * turn is a piece of work, and messages can come before it.
 */
import type { OpenWork } from './work.ts';

export const END_OF_TURN = 'setImmediate';

/**
 * The turns after one input that are events. A loop that polls would fill a run with them, so later
 * turns give way only where the event loop lets time pass.
 */
const MOST_TURNS = 16;

export class Turns {
  /** The time at which the waiting immediates could first have run, in milliseconds. */
  pollingSince = 0;
  private readonly work: OpenWork;
  private phase: 'running' | 'polling' | 'ending' = 'running';
  /** A turn that has ended ahead of its event leaves that event to the next turn. */
  private hasEvent = false;
  private left = MOST_TURNS;

  constructor(work: OpenWork) {
    this.work = work;
  }

  /** Whether immediates wait for the end of the turn. No timer may overtake them. */
  get isPolling(): boolean {
    return this.phase === 'polling';
  }

  noteInput(): void {
    this.left = MOST_TURNS;
  }

  /** The event loop asks this before each round of immediates. */
  mayRunImmediates(canReceive: boolean, now: number): boolean {
    if (this.phase === 'ending' || this.left === 0 || !canReceive) {
      this.phase = 'running';
      return true;
    }
    if (this.phase !== 'polling') this.pollingSince = now;
    this.phase = 'polling';
    if (!this.hasEvent) this.work.add(END_OF_TURN, this.onEvent);
    this.hasEvent = true;
    return false;
  }

  /** Lets the waiting immediates run in this tick. */
  end(): void {
    if (!this.isPolling) return;
    this.phase = 'ending';
    this.left--;
  }

  private readonly onEvent = (): void => {
    this.hasEvent = false;
    this.end();
  };
}
