/** Writes random histories in each file format, reads them back, and compares with brute force. */
import { checkAsRead } from '../../invariants/history/as-read.ts';
import { models } from '../../invariants/history/index.ts';
import { check, type TransactionModel } from '../../invariants/history/check.ts';
import type { Io } from '../../sim/cli/terminal/io.ts';
import { readHistories } from '../../sim/cli/check/read-histories.ts';
import type { History } from '../../sim/history/operation.ts';
import { type Form, asLogged, forms } from './forms.ts';
import { isLinearizable } from './oracles/linearizable.ts';
import { randomHistory } from './random.ts';
import { kinds, transactionShape } from './shapes.ts';
import { isSerializable } from './oracles/transactions.ts';

interface Subject {
  readonly name: string;
  readonly make: (seed: number) => History;
  readonly oracle: (history: History) => boolean;
}

/** Kinds with answers or keys that only our own format has. */
const notInLogs: readonly string[] = ['map', 'bank', 'counter', 'fenced-lock'];

const subjects: readonly Subject[] = [
  ...Object.entries(kinds)
    .filter(([kind]) => !notInLogs.includes(kind))
    .map(([, { model, whole, shape }]): Subject => ({
      name: model.name,
      make: (seed) => randomHistory(seed, shape(seed)),
      oracle: (history) => isLinearizable(history, whole),
    })),
  ...(['append', 'w'] as const).map((f): Subject => ({
    name: f === 'w' ? 'rw-register' : 'list-append',
    make: (seed) => randomHistory(seed, transactionShape(seed, f, 5)),
    oracle: (history) => isSerializable(history, 'realtime'),
  })),
];

function verdictOf(file: string | Uint8Array, name: string): string {
  const io = { readInput: () => Buffer.from(file) } as unknown as Io;
  const { histories, problems } = readHistories(['-'], undefined, name, io);
  if (problems.length > 0) throw new Error(problems.join('\n'));
  const verdicts = histories.map(({ read }) => {
    const model = models[read.object ?? '']?.() ?? (name as TransactionModel);
    return checkAsRead(read, true, (part) => check(part, model, { counterexample: false })).verdict;
  });
  return verdicts.join();
}

/** Cycles through the models. Returns whether the history is valid, and throws on a mismatch. */
function comparison({
  write,
  fit = (history) => history,
  only = /./,
}: Form): (seed: number) => boolean {
  const held = subjects.filter(({ name }) => only.test(name));
  return (seed) => {
    const { name, make, oracle } = held[seed % held.length] as Subject;
    const history = fit(make(seed).map(asLogged));
    const file = write(history);
    const [verdict, isValid] = [verdictOf(file, name), oracle(history)];
    if (verdict === (isValid ? 'valid' : 'invalid')) return isValid;
    throw new Error(`seed ${seed}: the ${name} is not ${verdict}\n${String(file)}`);
  };
}

export const fileComparisons = Object.entries(forms).map(
  ([name, form]) => [`a file of ${name}`, comparison(form)] as const,
);
