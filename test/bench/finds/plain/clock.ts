/** Virtual time and seeded chance, in place of the globals of this process. */
import seedrandom from 'seedrandom';

export interface Owner {
  /** Its events no longer happen. */
  isOff: boolean;
}

interface Event extends Owner {
  readonly at: number;
  readonly owner: Owner | null;
  readonly act: () => void;
}

export class Clock {
  now = 0;
  /** The owner of the timers that a class sets now. */
  running: Owner | null = null;
  /** The next event is the last. */
  private readonly queue: Event[] = [];

  constructor(seed: string) {
    const cancel = (timer?: Owner): void => void (timer && (timer.isOff = true));
    Object.assign(globalThis, {
      setTimeout: (act: () => void, ms = 0) => this.after(ms, this.running, act),
      setImmediate: (act: () => void) => this.after(0, this.running, act),
      setInterval: (act: () => void, ms: number) => this.every(ms, this.running, act),
      clearTimeout: cancel,
      clearInterval: cancel,
    });
    Date.now = performance.now = () => Math.floor(this.now);
    Math.random = seedrandom.alea(seed);
  }

  after(ms: number, owner: Owner | null, act: () => void): Owner {
    const event = { at: this.now + ms, owner, act, isOff: false };
    this.queue.splice(this.queue.findLastIndex(({ at }) => at > event.at) + 1, 0, event);
    return event;
  }

  private every(ms: number, owner: Owner | null, act: () => void): Owner {
    const timer = { isOff: false };
    const tick = (): void => {
      if (timer.isOff) return;
      this.after(ms, owner, tick);
      act();
    };
    this.after(ms, owner, tick);
    return timer;
  }

  /** Performs the next event. Clients never stop, so there always is one. */
  step(): void {
    let event = this.queue.pop() as Event;
    while (event.isOff || event.owner?.isOff === true) event = this.queue.pop() as Event;
    this.now = event.at;
    this.running = event.owner;
    event.act();
  }
}

export const chance = (share: number): boolean => Math.random() < share;
export const pick = <T>(list: readonly T[]): T =>
  list[Math.floor(Math.random() * list.length)] as T;
/** An exponential distribution. */
export const about = (mean: number): number => -mean * Math.log(1 - Math.random());
