/** The write after the faults. A cluster without a leader may still serve every read. */
import type { ClientHistory } from '../../../history/index.ts';
import type { Body } from '../workloads/workload.ts';
import type { Item } from './kinds.ts';
import type { Test } from './test.ts';

export const WRITES_RESUME = 'workload/writes-resume';

/** Replaced, never changed: forks share it. */
export interface FinalWrite {
  readonly status: 'trying' | 'confirmed' | 'refused' | 'excused';
  readonly key: number;
  /** Each attempt has its own value, because one that has failed may still take effect. */
  readonly value: number;
  /** The clients that try in turn, by index. */
  readonly writers: readonly number[];
  readonly beganUs: number;
  readonly failures: number;
  /** The attempts that have begun after the recovery time. */
  readonly lateAttempts: number;
  /** Whether a write of the load has shown that the adapter works. */
  readonly hasWorked: boolean;
}

/** Null if the load has tried no write. */
export function planFinalWrite(
  { kind }: Test,
  history: ClientHistory,
  writers: readonly number[],
  beganUs: number,
): FinalWrite | null {
  const itemsOf = (part: ClientHistory): Item[] =>
    part.flatMap(({ input }) => kind.writtenBy(input));
  const tried = itemsOf(history);
  const confirmed = itemsOf(
    history.filter(({ outcome, output }) => outcome === 'ok' && (output as Body).type !== 'error'),
  );
  const last = confirmed.at(-1) ?? tried.at(-1);
  if (last === undefined || writers.length === 0) return null;
  // To overwrite a register would make a lost write look like a stale read.
  const key = kind.converges === null ? above(tried.map(([own]) => own)) : last[0];
  return {
    status: 'trying',
    key,
    value: above(tried.filter(([own]) => own === key).map(([, value]) => Number(value))),
    writers,
    beganUs,
    failures: 0,
    lateAttempts: 0,
    hasWorked: confirmed.length > 0,
  };
}

function above(numbers: readonly number[]): number {
  return 1 + numbers.reduce((most, one) => (one > most ? one : most), 0);
}
