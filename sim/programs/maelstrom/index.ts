/** The parts that reports need. `entry.ts` is not exported here: it loads the programs' runtime. */
export { statisticsOf, type Outcomes, type Quantiles, type Statistics } from './statistics.ts';
export type { WorkloadDriver } from './adapter/driver.ts';
export type { CounterAdapter, ListAppendAdapter, LogAdapter } from './adapter/types.ts';
export type { RegisterAdapter, SetAdapter, TransactionStep } from './adapter/types.ts';
export type { Attempt } from './adapter/attempts.ts';
