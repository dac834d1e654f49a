/** Sequential consistency is not local, so its search needs one model of all keys. */
import { canonical } from '../../../sim/engine/index.ts';
import type { History } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { foresee } from '../linearizable/partition.ts';
import { type Foreseen, type Foresight, type Model } from '../model.ts';

/** The state of each key that an operation has touched. */
type ByKey = Readonly<Record<string, unknown>>;

/**
 * Turns a partitioned model into one object that holds the state of each key. That is not needed
 * for a single key, or if the model has an operation on all keys.
 */
export function ofAllKeys(model: Model, history: History): Model {
  if (model.partitionBy === undefined) return model;
  const keys = new Set(history.map(({ input }) => model.partitionBy?.(input)));
  if (keys.size <= 1 || keys.has(undefined)) return model;
  const keyOfOne = (state: unknown): string =>
    model.keyOf === undefined ? canonical(state) : model.keyOf(state);
  const whole: Model<ByKey> = {
    name: model.name,
    initial: {},
    isPure: (input, output) => model.isPure?.(input, output) ?? false,
    keyOf(state) {
      const entries = Object.entries(state);
      entries.sort(([a], [b]) => (a < b ? -1 : 1));
      return canonical(entries.map(([key, held]) => [key, keyOfOne(held)]));
    },
    step(state, input, output) {
      const key = model.partitionBy?.(input) ?? '';
      const after = model.step(stateOf(model, state, key), input, output);
      return after === null ? null : { ...state, [key]: after };
    },
    foresee: (operations) => foreseeEachKey(model, operations),
  };
  return whole;
}

function stateOf(model: Model, state: ByKey, key: string): unknown {
  return Object.hasOwn(state, key) ? state[key] : model.initial;
}

/** A dead end of one key is a dead end of the whole search. */
function foreseeEachKey(model: Model, operations: readonly Foreseen[]): Foresight<ByKey> {
  const byKey = new Map<string, Foreseen[]>();
  const places = operations.map((operation) => {
    const key = model.partitionBy?.(operation.input) ?? '';
    const own = byKey.get(key) ?? [];
    byKey.set(key, own);
    return { key, index: own.push(operation) - 1 };
  });
  const foresights = new Map([...byKey].map(([key, own]) => [key, foresee(model, own)]));
  const parts = places.map((place) => ({ ...place, foresight: foresights.get(place.key) }));
  return {
    matters(operation) {
      const { foresight, index } = item(parts, operation);
      return foresight?.matters(index) ?? true;
    },
    take(operation) {
      const { foresight, index } = item(parts, operation);
      foresight?.take(index);
    },
    undo(operation) {
      const { foresight, index } = item(parts, operation);
      foresight?.undo(index);
    },
    isDead(before, after, operation) {
      const { initial } = model;
      if (operation < 0)
        return [...foresights.values()].some((one) => one?.isDead(initial, initial, -1));
      const { foresight, index, key } = item(parts, operation);
      return (
        foresight?.isDead(stateOf(model, before, key), stateOf(model, after, key), index) ?? false
      );
    },
  };
}
