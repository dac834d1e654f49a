/** The types that the checks of convergent objects share. */
import type { History } from '../../../sim/history/index.ts';
import type { Model } from '../model.ts';

/** Operations in conflict, as indices into the history, and the reason. */
export interface Wrong {
  readonly name?: string;
  readonly positions: readonly number[];
  readonly because: readonly string[];
}

/** A violation, the reason why there is no verdict, or null if the history is valid. */
export type Finding = Wrong | string | null;

export type Finder = (history: History, model: Model, quiescentAt?: number) => Finding;
