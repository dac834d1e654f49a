/** The workloads by their names. */
import type { MaelstromConfig } from '../../../scenario/index.ts';
import { broadcast, gCounter, gSet, pnCounter } from './convergent.ts';
import { kafka } from './kafka.ts';
import { echo, uniqueIds } from './simple.ts';
import { linKv, txnListAppend, txnRwRegister } from './stores.ts';
import type { Workload } from './workload.ts';

export const workloads: Readonly<Record<MaelstromConfig['workload'], Workload>> = {
  broadcast,
  echo,
  'g-counter': gCounter,
  'g-set': gSet,
  kafka,
  'lin-kv': linKv,
  'pn-counter': pnCounter,
  'txn-list-append': txnListAppend,
  'txn-rw-register': txnRwRegister,
  'unique-ids': uniqueIds,
};
