/** The values that operations wrote and read, so that a counterexample can include each writer. */
import { canonical } from '../../sim/engine/index.ts';
import type {
  MicroOperation,
  Operation,
  TransactionInput,
  Value,
} from '../../sim/history/index.ts';
import { type Model } from './model.ts';

/** The values written (`left`) and read (`saw`), as strings that include their key. */
interface Evidence {
  readonly left: readonly string[];
  readonly saw: readonly string[];
}

export type EvidenceOf = (operation: Operation) => Evidence;

/** For the operations of a model, or for transactions if `model` is null. */
export function evidenceOf(model: Model | null): EvidenceOf {
  return model === null ? ofTransaction : (operation) => ofOperation(operation, model);
}

function ofOperation({ input, output, outcome }: Operation, model: Model): Evidence {
  const reported = outcome === 'ok' ? output : undefined;
  const at = `${model.partitionBy?.(input) ?? ''} `;
  const name = (values: readonly Value[]): string[] => values.map((value) => at + canonical(value));
  if (model.evidence !== undefined) {
    const { left = [], saw = [] } = model.evidence(input, reported);
    return { left: left.map(canonical), saw: saw.map(canonical) };
  }
  const access = model.access?.(input, reported);
  return {
    left: name(access?.produces === undefined ? [] : [access.produces]),
    saw: name(access?.observes === undefined ? [] : [access.observes]),
  };
}

function ofTransaction({ input, output, outcome }: Operation): Evidence {
  const reported = outcome === 'ok' ? (output as readonly MicroOperation[]) : [];
  const name = (key: string, value: Value): string => `${key} ${canonical(value)}`;
  return {
    left: (input as TransactionInput).ops.flatMap(([f, key, value]) =>
      f === 'r' ? [] : [name(key, value)],
    ),
    saw: reported.flatMap(([f, key, value]) => {
      if (f !== 'r') return [];
      const seen = Array.isArray(value) ? (value as readonly Value[]) : [];
      return [name(key, value), ...seen.map((element) => name(key, element))];
    }),
  };
}
