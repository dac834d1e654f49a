/** Exhaustive search in one call. The command takes the same steps, with progress in between. */
import { BreadthFirst } from '../../sim/search/model-checker/bfs.ts';
import type {
  Exploration,
  ExplorationLimits,
  Model,
} from '../../sim/search/model-checker/model.ts';

/** Explores a model to its end, to a limit, or to the first violation. */
export function exhaustive<State, Action extends number | string>(
  model: Model<State, Action>,
  limits: ExplorationLimits = {},
): Exploration<State, Action> {
  const search = new BreadthFirst(model, limits);
  return search.advance(Infinity) ?? search.stop();
}
