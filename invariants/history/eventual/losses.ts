/** Replicas that agree may still have lost updates. */
import type { History, Operation, TransactionOutput } from '../../../sim/history/index.ts';
import { type Model, valueKey } from '../model.ts';
import { SUM_TOO_HIGH } from '../names/anomaly.ts';
import { findWrongSum, findWrongTotal } from './sums.ts';

interface Input {
  readonly type: string;
  readonly key?: string;
  readonly value?: string;
}

const inputOf = ({ input }: Operation): Input => input as Input;

/**
 * Whether a read from `quiescentAt` on lacks an update that was confirmed before. `model` is null
 * for transactions on lists.
 */
export function hasLostUpdates(
  history: History,
  model: Model | null,
  quiescentAt: number,
): boolean {
  if (model?.name === 'counter' || model?.name === 'bank') {
    const find = model.name === 'counter' ? findWrongSum : findWrongTotal;
    const found = find(history, model, quiescentAt);
    // `history/exactly-once` reports a sum that is too high.
    return typeof found === 'object' && found !== null && found.name !== SUM_TOO_HIGH;
  }
  const answered = history.filter(({ outcome }) => outcome === 'ok');
  const ending = {
    history,
    settled: answered.filter(({ completedAt }) => (completedAt ?? Infinity) < quiescentAt),
    final: answered.filter(({ invokedAt }) => invokedAt >= quiescentAt),
  };
  if (model === null) return hasLostElement(ending);
  if (model.name === 'append-string') return hasLostText(ending);
  return hasEmptyRegister(ending, model);
}

/** A history, with its confirmed operations before and after quiescence. */
interface Ending {
  readonly history: History;
  readonly settled: History;
  readonly final: History;
}

/** Any write may win, so only a register that ends without a written value has lost one. */
function hasEmptyRegister({ history, settled, final }: Ending, model: Model): boolean {
  const accessOf = ({ input, output }: Operation) => model.access?.(input, output) ?? {};
  const keyOf = (one: Operation): string => inputOf(one).key ?? '';
  const written = new Map<string, Set<unknown>>();
  for (const one of history) {
    const { produces } = accessOf(one);
    if (one.outcome === 'fail' || produces === undefined) continue;
    written.set(keyOf(one), (written.get(keyOf(one)) ?? new Set()).add(valueKey(produces)));
  }
  const confirmed = new Set(settled.filter((one) => 'produces' in accessOf(one)).map(keyOf));
  return final.some((read) => {
    const { observes } = accessOf(read);
    const values = written.get(keyOf(read));
    if (observes === undefined || !confirmed.has(keyOf(read)) || values === undefined) return false;
    // A delete writes null, and a list holds concurrent versions.
    if (values.has(null) || (Array.isArray(observes) && observes.length > 0)) return false;
    return !values.has(valueKey(observes));
  });
}

/** A put may have replaced the text. */
function hasLostText({ history, settled, final }: Ending): boolean {
  const inputs = history.map(inputOf);
  const replaced = new Set(inputs.filter(({ type }) => type === 'put').map(({ key }) => key));
  const gets = final.filter((one) => inputOf(one).type === 'get');
  const texts = new Map(gets.map((one) => [inputOf(one).key, String(one.output)]));
  return settled.map(inputOf).some(({ type, key, value = '' }) => {
    return type === 'append' && !replaced.has(key) && texts.get(key)?.includes(value) === false;
  });
}

function hasLostElement({ settled, final }: Ending): boolean {
  const stepsIn = (some: History, wanted: string): TransactionOutput =>
    some.flatMap(({ output }) => output as TransactionOutput).filter(([kind]) => kind === wanted);
  const lists = new Map(stepsIn(final, 'r').map(([, key, list]) => [key, list]));
  const held = new Map(
    [...lists].map(([key, list]) => [key, new Set(Array.isArray(list) ? list.map(valueKey) : [])]),
  );
  return stepsIn(settled, 'append').some(
    ([, key, element]) => held.get(key)?.has(valueKey(element)) === false,
  );
}
