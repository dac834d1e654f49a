/** Settings of clients and workloads, for tests that build a world without a scenario. */
import type { ArrivalsConfig } from '../../sim/history/arrivals.ts';
import type { RegisterConfig, MapConfig } from '../../sim/history/workloads/registers.ts';
import type { ListAppendConfig } from '../../sim/history/workloads/list-append.ts';
import type { CounterConfig } from '../../sim/history/workloads/counter.ts';
import type { BankConfig } from '../../sim/history/workloads/bank.ts';
import type { AppendConfig } from '../../sim/history/workloads/append.ts';
import type { WorkloadConfig } from '../../sim/history/workload.ts';
import type { ClientOptions } from '../../protocols/common/client.ts';
import { defaultRetry } from '../../protocols/common/retry.ts';

export const defaultClientOptions: ClientOptions = Object.freeze({
  requestTimeoutMs: 1000,
  retry: defaultRetry,
  requestsMayDuplicate: false,
});

const defaultArrivals: ArrivalsConfig = Object.freeze({
  kind: 'closed',
  pauseMinMs: 5,
  pauseMaxMs: 10,
});

export const defaultRegister: RegisterConfig = Object.freeze({
  kind: 'register',
  readPercent: 50,
  casPercent: 0,
  distinctValues: null,
});

export const defaultWorkload: WorkloadConfig = Object.freeze({
  clients: 1,
  operations: defaultRegister,
  arrivals: defaultArrivals,
  limit: null,
});

export const defaultAppend: AppendConfig = Object.freeze({
  kind: 'append',
  keys: 5,
  hotKeys: 0,
  hotPercent: 0,
  readPercent: 50,
  putPercent: 0,
});

export const defaultBank: BankConfig = Object.freeze({
  kind: 'bank',
  accounts: 5,
  opening: 100,
  maxAmount: 20,
  readPercent: 50,
});

export const defaultCounter: CounterConfig = Object.freeze({
  kind: 'counter',
  keys: 1,
  hotKeys: 0,
  hotPercent: 0,
  readPercent: 50,
  maxStep: 1,
});

export const defaultListAppend: ListAppendConfig = Object.freeze({
  kind: 'list-append',
  keys: 3,
  maxSteps: 4,
  readPercent: 50,
  renewAfter: 20,
});

export const defaultMap: MapConfig = Object.freeze({
  ...defaultRegister,
  kind: 'map',
  keys: 10,
  hotKeys: 1,
  hotPercent: 50,
  deletePercent: 0,
});
