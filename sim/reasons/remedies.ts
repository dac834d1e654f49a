/** The remedies that several codes share. */
import type { Conditional } from './row.ts';

/** For `instead`: a timeout is the cause, so any other change would not help. */
export const TIMEOUTS = {
  shortTimeout: 'raise `{timeout}` well above {neededMs}',
  longTimeout: 'raise the duration well beyond `{timeout}` ({leastMs} to {mostMs})',
  longDefaultTimeout:
    'raise the duration well beyond `{timeout}` ' +
    '(by default {leastMs} to {mostMs} with this latency and disk)',
} as const;

export const LONGER_RUN = {
  text: 'raise the duration',
  instead: { stopAfterSchedule: 'remove `after_schedule: stop`' },
} as const satisfies Conditional;

/** For what needs a cluster that decides. */
export const TIME_TO_DECIDE = {
  text: LONGER_RUN.text,
  instead: { ...LONGER_RUN.instead, ...TIMEOUTS },
} as const satisfies Conditional;

export const MORE_RUNS = {
  text: 'allow more runs',
  with: ['runBudget'],
} as const satisfies Conditional;

export const FEWER_FAULTS = {
  text: 'reduce the faults',
  with: ['faults'],
} as const satisfies Conditional;

export const LESS_LOSS = {
  text: 'lower network_assumptions.loss',
  with: ['loss'],
} as const satisfies Conditional;

export const FEWER_CLIENTS = {
  text: 'use fewer clients',
  with: ['severalClients'],
  without: ['exhaustiveSearch'],
} as const satisfies Conditional;

/** For checks that have nothing to do in a test that is as its author wants it. */
export const SKIP = {
  text: 'write `skip: [{invariants}]`',
  without: ['onlyChecks'],
} as const satisfies Conditional;

export const STANDSTILL = 'write `expect: standstill` if this is intended';
