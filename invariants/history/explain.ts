/** Describes operations and their real-time order, for counterexamples. */
import type { MicroOperation, Operation, TransactionInput } from '../../sim/history/index.ts';
import { type Model, show } from './model.ts';

/** A client in a sentence. Jepsen numbers them, and a bare number would read as a value. */
export const clientText = (client: string): string =>
  /^\d+$/.test(client) ? `process ${client}` : client;

/** An operation with its client: `c1's write 3`. */
export function label(operation: Operation, model?: Pick<Model, 'describe'>): string {
  return `${clientText(operation.client)}'s ${describeOperation(operation, model)}`;
}

/** Describes an operation as its model does. */
export function describeOperation(operation: Operation, model?: Pick<Model, 'describe'>): string {
  const output = operation.outcome === 'ok' ? operation.output : undefined;
  if (isTransaction(operation)) return describeTransaction(operation);
  if (model?.describe !== undefined) return model.describe(operation.input, output);
  const answer = output === undefined ? '' : ` → ${show(output)}`;
  return `${show(operation.input)}${answer}`;
}

/** "a completed before b was invoked", for each pair with nothing in between. */
export function explainOrder(
  operations: readonly Operation[],
  model?: Pick<Model, 'describe'>,
): string[] {
  const precedes = (a: Operation, b: Operation): boolean =>
    a.completedAt !== null && a.completedAt < b.invokedAt;
  const sentences: string[] = [];
  for (const later of operations) {
    const earlier = operations.filter((other) => precedes(other, later));
    const lastCall = earlier.reduce((last, { invokedAt }) => Math.max(last, invokedAt), -Infinity);
    for (const other of earlier) {
      if ((other.completedAt ?? Infinity) < lastCall) continue;
      sentences.push(`${label(other, model)} completed before ${label(later, model)} was invoked.`);
    }
  }
  return sentences;
}

function isTransaction({ input }: Operation): boolean {
  return typeof input === 'object' && input !== null && 'ops' in input;
}

/** A transaction's steps, with long lists abbreviated. */
function describeTransaction({ input, output, outcome }: Operation): string {
  const ops = outcome === 'ok' ? output : (input as TransactionInput).ops;
  const steps = (ops as readonly MicroOperation[]).map(([f, key, value]) => {
    if (f !== 'r') return `${f === 'w' ? 'write' : f} ${key} ${show(value)}`;
    if (outcome !== 'ok') return `read ${key} → ?`;
    return `read ${key} → ${showList(value)}`;
  });
  return `{${steps.join(', ')}}`;
}

/** Formats a value. A long list shows only its end, which is where lists differ. */
export function showList(value: unknown): string {
  if (!Array.isArray(value) || value.length <= 6) return show(value);
  const end = (value as unknown[]).slice(-4).map(show).join(',');
  return `[… ${value.length - 4} more, ${end}]`;
}
