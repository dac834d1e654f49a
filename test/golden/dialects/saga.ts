/** The conversation adapter for sagas. */
import { erase, type Plain } from '../../../sim/engine/index.ts';
import type { Table } from '../../../protocols/common/table.ts';
import { saga } from '../../../protocols/transactions/saga/index.ts';
import type { SagaRules } from '../../../protocols/transactions/saga/rules.ts';
import { defaultOptions, type SagaState } from '../../../protocols/transactions/saga/state.ts';
import { entriesOf, placementOf, shardsOf, tableChanges, withoutLog } from './tables.ts';

export const sagaDialect = withoutLog<SagaState, Table<Plain>>({
  protocol: (rules) => erase(saga(rules as SagaRules | undefined)),
  options: () => defaultOptions,
  numbers: { capacity: 'capacity' },
  names: { placement: placementOf, shards: shardsOf },
  timeout: 'tick',
  summary: ({ log }) => {
    const told = entriesOf(log).map(([id, { phase, done }]) => `${id}:${phase}(${done.join()})`);
    return `sagas=${told.join(' ')}`;
  },
  remember: ({ values }) => values.fork(),
  changes: (before, { values }) =>
    tableChanges(before, values, (key, now) => `holds ${key}=${JSON.stringify(now)}`),
  recovered: ({ running }) => `its log had open sagas: ${running.join(' ')}`,
  values: ({ values }) => entriesOf(values),
});
