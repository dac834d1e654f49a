/** What the rules for objects that converge have in common. */
import type { History } from '../../../sim/history/index.ts';
import type { Model } from '../model.ts';

/** Operations in conflict, as indices into the history, and the reason. */
interface Wrong {
  readonly positions: readonly number[];
  readonly because: readonly string[];
}

/** What is wrong, or why nothing can be told; null when nothing is wrong. */
export type Finding = Wrong | string | null;

export type Finder = (history: History, model: Model, quiescentAt?: number) => Finding;
