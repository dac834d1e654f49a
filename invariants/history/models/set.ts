/** A set of values with add, remove, contains and read. */
import { canonical } from '../../../sim/engine/index.ts';
import type { SetInput, SetOutput, Value } from '../../../sim/history/index.ts';
import { showList } from '../explain.ts';
import { type Model, show, valueKey } from '../model.ts';
import { checkGrowingSet } from '../rules/set.ts';

/** The elements as sorted canonical texts. */
type Elements = readonly string[];

/** A set. Without reads of the whole set, each element is checked separately. */
export function set(initial: readonly Value[] = []): Model<Elements, SetInput, SetOutput> {
  return {
    name: 'set',
    initial: sorted(initial),
    initialValue: initial,
    partitionBy: (input) => (input.type === 'read' ? undefined : canonical(input.value)),
    step,
    splitReads(operations) {
      const isWrong = operations.some(
        ({ input, output }) => input.type === 'read' && !Array.isArray(output ?? []),
      );
      if (isWrong) return null;
      const named = operations.flatMap(({ input, output }) =>
        input.type === 'read' ? ((output ?? []) as readonly Value[]) : [input.value],
      );
      const all = new Map([...initial, ...named].map((value) => [valueKey(value), value]));
      return (output) => {
        if (!Array.isArray(output)) return [];
        const found = new Set((output as readonly Value[]).map(valueKey));
        return Array.from(all, ([key, value]) => ({
          input: { type: 'contains', value },
          output: found.has(key),
        }));
      };
    },
    isPure: (input, output) =>
      input.type === 'read' || input.type === 'contains' || output === false,
    judge: (operations) => checkGrowingSet(operations, initial),
    evidence(input, output) {
      if (input.type === 'add') return output === false ? {} : { left: [input.value] };
      return { saw: Array.isArray(output) ? (output as readonly Value[]) : [] };
    },
    keyOf: (state) => state.join(','),
    describe(input, output) {
      const answer = output === undefined || output === null ? '' : ` → ${showList(output)}`;
      return input.type === 'read'
        ? `read${answer}`
        : `${input.type} ${show(input.value)}${answer}`;
    },
  };
}

function step(state: Elements, input: SetInput, output: SetOutput | undefined): Elements | null {
  const isReported = output !== undefined && output !== null;
  if (input.type === 'read') {
    const agrees = !isReported || (Array.isArray(output) && sorted(output).join() === state.join());
    return agrees ? state : null;
  }
  const element = canonical(input.value);
  const isPresent = state.includes(element);
  if (input.type === 'contains') return !isReported || output === isPresent ? state : null;
  const changes = isPresent === (input.type === 'remove');
  if (isReported && output !== changes) return null;
  if (!changes) return state;
  return isPresent ? state.filter((other) => other !== element) : insert(state, element);
}

function insert(state: Elements, element: string): Elements {
  const index = state.findIndex((other) => other > element);
  return index < 0 ? [...state, element] : state.toSpliced(index, 0, element);
}

function sorted(values: readonly Value[]): Elements {
  return [...new Set(values.map(canonical))].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
}
