/**
 * Random draws in a trace. In an ordinary run the seed determines them (`valueOf`). A trace stores
 * only the values that a strategy overrode, so a replay needs no strategy.
 */
import { valueOf, type DrawKey, type Strategy } from '../engine/index.ts';

export type TracedDraw = [key: DrawKey, value: number];

/** Wraps a strategy, and calls `note` for every draw that differs from the seed's value. */
export function watchDraws(strategy: Strategy, note: (draw: TracedDraw) => void): Strategy {
  if (strategy.draw === valueOf) return strategy;
  return {
    name: strategy.name,
    order: strategy.order,
    begin: (run) => strategy.begin(run),
    choose: (enabled, step) => strategy.choose(enabled, step),
    draw(key, bound) {
      const value = strategy.draw(key, bound);
      if (value !== valueOf(key, bound)) note([key, value]);
      return value;
    },
    end: (outcome) => strategy.end?.(outcome),
  };
}

/** Replays the draws of a trace, event by event. */
export class ReplayStrategy implements Strategy {
  readonly name = 'replay';
  readonly order: Strategy['order'];
  private known = new Map<DrawKey, number>();

  constructor(order: Strategy['order']) {
    this.order = order;
  }

  /** Sets the draws of the next event. */
  load(draws: readonly TracedDraw[] | undefined): void {
    this.known = new Map(draws);
  }

  begin(): void {}

  choose(): number {
    return 0;
  }

  draw(key: DrawKey, bound: number): number {
    const value = this.known.get(key);
    return value === undefined || value >= bound ? valueOf(key, bound) : value;
  }
}
