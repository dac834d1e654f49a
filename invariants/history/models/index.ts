/** The table of models by the names that scenarios and the command line use. */
import type { Value } from '../../../sim/history/index.ts';
import type { Model } from '../model.ts';
import { accounts } from './accounts.ts';
import { appendString } from './append-string.ts';
import { bank } from './bank.ts';
import { counter } from './counter.ts';
import { fencedLock, mutex } from './lock.ts';
import { queue } from './queue.ts';
import { casRegister, map, register } from './register.ts';
import { set } from './set.ts';
import { uniqueIds } from './unique-ids.ts';
import { unorderedQueue } from './unordered-queue.ts';
import type { Whole } from './whole.ts';

/** Each builds its model from an initial value. Undefined selects the model's default. */
export const models: Readonly<Record<string, (initial?: Value) => Model>> = {
  register: (initial) => register(initial),
  'cas-register': (initial) => casRegister(initial),
  map: (initial) => map(initial),
  'append-string': (initial) => appendString(initial as string | undefined),
  counter: (initial) => counter(initial as Whole | undefined),
  set: (initial) => set(initial as readonly Value[] | undefined),
  queue: (initial) => queue(initial as readonly Value[] | undefined),
  'unordered-queue': (initial) => unorderedQueue(initial as readonly Value[] | undefined),
  bank: () => bank(),
  accounts: (initial) => accounts(initial as Readonly<Record<string, Whole>> | undefined),
  'unique-ids': () => uniqueIds(),
  mutex: () => mutex(),
  'fenced-lock': () => fencedLock(),
};
