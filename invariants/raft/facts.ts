/** Facts about one entry of a log. */
import type { Fact } from '../../sim/engine/index.ts';

/** Stories read `index`. It is not enumerable, so a violation equals the one in a stored trace. */
export const aboutEntry = (index: number, facts: readonly Fact[]): Fact[] =>
  facts.map((fact) => Object.defineProperty(fact, 'index', { value: index }));
