/** The rows and locks that a node's replicas have applied, in one line. */
import { storeClauses, type Machine } from '../../common/index.ts';
import { isRecordKey, type Row } from './record.ts';
import type { ReplicatedState } from './state.ts';

export function summary({ groups }: ReplicatedState): string {
  const replicas = Object.values(groups) as { readonly machine?: Machine }[];
  const rows = replicas
    .flatMap(({ machine }) => machine?.snapshot().values ?? [])
    .filter(([key]) => !isRecordKey(key)) as [string, Row][];
  const values = rows.map(([key, { value }]) => [key, value] as const);
  const locks = rows.flatMap(([key, { lock }]) => (lock ? `${key} is locked by ${lock.id}` : []));
  return [...storeClauses(values), ...locks].join('; ') || 'no data and no locks';
}
