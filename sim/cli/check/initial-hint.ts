/** Notices a register that may have started at 0, which a history cannot state. */
import { evidenceOf, type Counterexample } from '../../../invariants/history/index.ts';
import type { Operation } from '../../history/index.ts';
import type { Checked } from './report.ts';

const REGISTERS: readonly unknown[] = ['register', 'cas-register', 'map', 'rw-register'];

export const INITIAL_HINT =
  'No client had written the 0 that was found here. If registers start at 0, pass --initial 0.';

/** Whether an operation in conflict has found a 0 before anyone had begun to write one. */
export function hasUnwrittenZero(
  { read, model }: Pick<Checked, 'read' | 'model'>,
  { conflict }: Counterexample,
): boolean {
  if (!REGISTERS.includes(read.object)) return false;
  const evidence = evidenceOf(typeof model === 'string' ? null : model);
  const keyOf = ({ input }: Operation): unknown => (input as { readonly key?: unknown }).key;
  const isWrittenBefore = (reader: Operation, zero: string): boolean =>
    read.history.some(
      (writer) =>
        writer !== reader &&
        writer.outcome !== 'fail' &&
        writer.invokedAt <= (reader.completedAt ?? Infinity) &&
        keyOf(writer) === keyOf(reader) &&
        evidence(writer).left.includes(zero),
    );
  return conflict.some((position) => {
    const reader = read.history[position] as Operation;
    const zeros = evidence(reader).saw.filter((seen) => seen.endsWith(' 0'));
    return zeros.some((zero) => !isWrittenBefore(reader, zero));
  });
}
