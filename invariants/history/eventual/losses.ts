/** Replicas that agree may still have lost updates. */
import type { History, Operation, TransactionOutput } from '../../../sim/history/index.ts';
import { clientText } from '../explain.ts';
import { type Model, valueKey } from '../model.ts';
import { LOST_WRITE, SUM_TOO_HIGH } from '../names/anomaly.ts';
import type { Wrong } from './finding.ts';
import { findWrongSum, findWrongTotal } from './sums.ts';

interface Input {
  readonly type: string;
  readonly key?: string;
  readonly value?: string;
}

const inputOf = ({ input }: Operation): Input => input as Input;

/**
 * A read from `quiescentAt` on that lacks an update which was confirmed before. `model` is null for
 * transactions on lists.
 */
export function findLostUpdate(
  history: History,
  model: Model | null,
  quiescentAt: number,
): Wrong | null {
  if (model?.name === 'counter' || model?.name === 'bank') {
    const find = model.name === 'counter' ? findWrongSum : findWrongTotal;
    const found = find(history, model, quiescentAt);
    // `history/exactly-once` reports a sum that is too high.
    return typeof found === 'object' && found?.name !== SUM_TOO_HIGH ? found : null;
  }
  const answered = history.filter(({ outcome }) => outcome === 'ok');
  const ending = {
    history,
    settled: answered.filter(({ completedAt }) => (completedAt ?? Infinity) < quiescentAt),
    final: answered.filter(({ invokedAt }) => invokedAt >= quiescentAt),
  };
  const loss =
    model === null
      ? lostElement(ending)
      : model.name === 'append-string'
        ? lostText(ending)
        : emptyRegister(ending, model);
  if (loss === undefined) return null;
  const [writer, reader] = loss.map(({ client }) => clientText(client));
  const because = `the final read of ${reader} lacks an update that was confirmed to ${writer}.`;
  return {
    name: LOST_WRITE,
    positions: loss.map((one) => history.indexOf(one)),
    because: [because],
  };
}

type Loss = readonly [update: Operation, read: Operation];

/** A history, with its confirmed operations before and after quiescence. */
interface Ending {
  readonly history: History;
  readonly settled: History;
  readonly final: History;
}

/** Any write may win, so only a register that ends without a written value has lost one. */
function emptyRegister({ history, settled, final }: Ending, model: Model): Loss | undefined {
  const accessOf = ({ input, output }: Operation) => model.access?.(input, output) ?? {};
  const keyOf = (one: Operation): string => inputOf(one).key ?? '';
  const written = new Map<string, Set<unknown>>();
  for (const one of history) {
    const { produces } = accessOf(one);
    if (one.outcome === 'fail' || produces === undefined) continue;
    written.set(keyOf(one), (written.get(keyOf(one)) ?? new Set()).add(valueKey(produces)));
  }
  const writes = settled.filter((one) => 'produces' in accessOf(one));
  const confirmed = new Map(writes.map((one) => [keyOf(one), one]));
  for (const read of final) {
    const { observes } = accessOf(read);
    const [update, values] = [confirmed.get(keyOf(read)), written.get(keyOf(read))];
    if (observes === undefined || update === undefined || values === undefined) continue;
    // A delete writes null, and a list holds concurrent versions.
    if (values.has(null) || (Array.isArray(observes) && observes.length > 0)) continue;
    if (!values.has(valueKey(observes))) return [update, read];
  }
  return undefined;
}

/** A put may have replaced the text. */
function lostText({ history, settled, final }: Ending): Loss | undefined {
  const inputs = history.map(inputOf);
  const replaced = new Set(inputs.filter(({ type }) => type === 'put').map(({ key }) => key));
  const gets = final.filter((one) => inputOf(one).type === 'get');
  const reads = new Map(gets.map((one) => [inputOf(one).key, one]));
  for (const update of settled) {
    const { type, key, value = '' } = inputOf(update);
    const read = type === 'append' && !replaced.has(key) ? reads.get(key) : undefined;
    if (read !== undefined && !String(read.output).includes(value)) return [update, read];
  }
  return undefined;
}

function lostElement({ settled, final }: Ending): Loss | undefined {
  const stepsIn = (some: History, wanted: string) =>
    some.flatMap((operation) =>
      (operation.output as TransactionOutput)
        .filter(([kind]) => kind === wanted)
        .map(([, key, value]) => ({ operation, key, value })),
    );
  const lists = new Map(stepsIn(final, 'r').map((step) => [step.key, step]));
  const held = new Map(
    [...lists].map(([key, { value }]) => [
      key,
      new Set(Array.isArray(value) ? value.map(valueKey) : []),
    ]),
  );
  const lost = stepsIn(settled, 'append').find(
    ({ key, value }) => held.get(key)?.has(valueKey(value)) === false,
  );
  const read = lost && lists.get(lost.key);
  return lost && read && [lost.operation, read.operation];
}
