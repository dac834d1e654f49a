/** The conversation adapter for Percolator. */
import { erase } from '../../../sim/engine/index.ts';
import type { Table } from '../../../protocols/common/table.ts';
import { percolator } from '../../../protocols/transactions/percolator/index.ts';
import type { PercolatorRules } from '../../../protocols/transactions/percolator/rules.ts';
import { defaultOptions } from '../../../protocols/transactions/percolator/state.ts';
import type { PercolatorState, Row } from '../../../protocols/transactions/percolator/state.ts';
import { entriesOf, placementOf, shardsOf, tableChanges, withoutLog } from './tables.ts';

export const percolatorDialect = withoutLog<PercolatorState, Table<Row>>({
  protocol: (rules) => erase(percolator(rules as PercolatorRules | undefined)),
  options: () => ({ ...defaultOptions, attempts: 1 }),
  flags: { serializable: { isolation: 'serializable' } },
  numbers: { attempts: 'attempts', lock_ttl_ms: 'lockTtlMs' },
  names: { oracle: ([oracle]) => ({ oracle }), placement: placementOf, shards: shardsOf },
  timeout: 'tick',
  summary: ({ transactions, waiting }) => {
    const open = transactions.map(({ id, phase }) => `${id}:${phase}`);
    const reads = waiting.map(({ id, key }) => `${id}:${key}`);
    return `coordinates=${open.join(',')} reads-wait=${reads.join(',')}`;
  },
  remember: ({ rows }) => rows.fork(),
  changes: (before, { rows }) =>
    tableChanges(before, rows, (key, now, old) => {
      if (now === null) return [];
      const told: string[] = [];
      const { lock, versions, rolledBack } = now;
      if (lock !== null && lock.start !== old?.lock?.start) {
        const { node, key: primary } = lock.primary;
        told.push(`locks ${key} for @${lock.start}, whose primary is ${primary} at ${node}`);
      }
      for (const { start, commit, value } of versions.slice(old?.versions.length ?? 0)) {
        told.push(`commits ${key}=${JSON.stringify(value)} of @${start} at @${commit}`);
      }
      for (const start of rolledBack.slice(old?.rolledBack.length ?? 0)) {
        told.push(`rolls @${start} back in ${key}`);
      }
      return told;
    }),
  values: ({ rows }) =>
    entriesOf(rows).map(([key, { versions }]) => [key, versions.at(-1)?.value ?? null]),
});
