/**
 * Fits a history to a built-in model. `expect` takes any value, so no type protects a matcher, and
 * a model takes an operation that it does not know for one that fits every state.
 */
import { map, models } from '../../../invariants/history/index.ts';
import type { Model, TransactionModel } from '../../../invariants/history/index.ts';
import { toModelOperations, withMeanings } from '../../history/index.ts';
import type { ClientHistory, History, Operation, TransactionInput } from '../../history/index.ts';

type Checked = Model | TransactionModel;

interface Vocabulary {
  readonly types: readonly string[];
  /** The workload whose commands stand for these operations. */
  readonly workload?: Parameters<typeof toModelOperations>[1];
}

const REGISTERS: Vocabulary = { types: ['read', 'write', 'cas'], workload: 'register' };
const QUEUES: Vocabulary = { types: ['enqueue', 'dequeue'] };
const LOCKS: Vocabulary = { types: ['acquire', 'release'] };

/** By the name in `models`. */
const VOCABULARIES: Readonly<Record<string, Vocabulary>> = {
  register: REGISTERS,
  'append-string': { types: ['get', 'put', 'append'], workload: 'append' },
  counter: { types: ['add', 'read'], workload: 'counter' },
  set: { types: ['add', 'remove', 'contains', 'read'] },
  queue: QUEUES,
  bank: { types: ['transfer', 'balances'], workload: 'bank' },
  mutex: LOCKS,
  'fenced-lock': LOCKS,
};

const typeOf = ({ input }: Operation): unknown => (Object(input) as { type?: unknown }).type;

/** What to check, or why the model says nothing about this history. */
export function fitted(history: History, model: Checked): [History, Checked] | string {
  if (typeof model === 'string') return misfitOfTransactions(history, model) ?? [history, model];
  const { types, workload } = VOCABULARIES[builtInName(model) ?? ''] ?? {};
  if (types === undefined) return [history, model];
  const translated =
    workload === undefined ? history : toModelOperations(history as ClientHistory, workload);
  const foreign = translated.find((one) => !types.includes(typeOf(one) as string));
  if (foreign !== undefined) {
    const input = JSON.stringify(foreign.input);
    const known = types.join(', ');
    return `the model ${model.name} knows ${known}, but not ${input}; rename or remove it`;
  }
  // The workload `register` has one register for each key.
  const hasCommands = translated.some((one, i) => typeOf(one) !== typeOf(history[i] as Operation));
  const isKeyed = workload === 'register' && hasCommands;
  return [withMeanings(translated, model.name), isKeyed ? map(model.initialValue) : model];
}

/** A user's model may have the name of a built-in one, or extend it, so this goes by `step`. */
export function builtInName(model: Model): string | null {
  const isSame = (name: string): boolean =>
    models[name]?.().step.toString() === model.step.toString();
  return Object.keys(VOCABULARIES).find(isSame) ?? null;
}

function misfitOfTransactions(history: History, model: TransactionModel): string | null {
  for (const { input, output, outcome } of history) {
    const { ops } = Object(input) as Partial<TransactionInput>;
    if (ops === undefined || (model === 'list-append' && ops.some(([kind]) => kind === 'w'))) {
      return `${JSON.stringify(input)} is no transaction of the model ${model}`;
    }
    if (outcome === 'ok' && !Array.isArray(output) && ops.some(([kind]) => kind === 'r')) {
      return `the output of ${JSON.stringify(input)} lacks its steps with what they read`;
    }
  }
  return null;
}
