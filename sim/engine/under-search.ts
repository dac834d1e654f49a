/** While a search may still add faults, no monitor requires progress. */
import { mix } from './hash.ts';
import type { Director, World } from './world-interface.ts';

/** A director that reports pending faults until the search declares them over. */
export class UnderSearch implements Director {
  isOver = false;
  /** The world's own director, which stays active. */
  readonly inner: Director | null;

  constructor(inner: Director | null) {
    this.inner = inner;
  }

  get pending(): number {
    return (this.inner?.pending ?? 0) + (this.isOver ? 0 : 1);
  }

  get lasting(): number {
    return this.inner?.lasting ?? 0;
  }

  /** The world has begun already. */
  begin(): void {}

  afterEvent(world: World, actor: number): void {
    this.inner?.afterEvent(world, actor);
  }

  hash(): number {
    return mix(this.inner?.hash() ?? 0, this.isOver ? 1 : 0);
  }

  fork(): UnderSearch {
    const copy = new UnderSearch(this.inner?.fork() ?? null);
    copy.isOver = this.isOver;
    return copy;
  }
}

/** Declares the faults of the world's search over, if it has one. */
export function endSearchFaults({ director }: World): void {
  if (director instanceof UnderSearch) director.isOver = true;
}
