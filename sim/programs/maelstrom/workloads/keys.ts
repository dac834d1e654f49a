/** The keys in use. A key that reaches its write limit is replaced by a new one. */
import { pick, type Draw } from '../../../faults/index.ts';

export class Keys {
  readonly active: number[];
  private readonly writes = new Map<number, number>();
  private readonly mostWrites: number;
  private readonly draw: Draw;
  private unused: number;

  constructor(count: number, mostWrites: number, draw: Draw) {
    this.active = Array.from({ length: count }, (_, key) => key);
    this.unused = count;
    this.mostWrites = mostWrites;
    this.draw = draw;
  }

  /** The first keys are chosen more often, so that requests conflict. */
  any(): number {
    return pick(this.draw, this.active.slice(0, 1 + this.draw(this.active.length)));
  }

  /** The value that was last handed out for this key; 0: none. */
  latest(key: number): number {
    return this.writes.get(key) ?? 0;
  }

  /** A value that this key has not had. */
  write(key: number): number {
    const value = this.latest(key) + 1;
    this.writes.set(key, value);
    if (value === this.mostWrites) this.active[this.active.indexOf(key)] = this.unused++;
    return value;
  }
}
