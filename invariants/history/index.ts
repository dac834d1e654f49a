/**
 * History checkers: whether what clients saw is what a consistency level allows.
 *
 * ```ts
 * const result = check(history, casRegister(), { consistency: 'linearizable' });
 * if (result.verdict === 'invalid') console.log(result.counterexample?.because.join('\n'));
 * ```
 */
export { checkAsRead } from './as-read.ts';
export { check, checkAndName, questionOf, ConsistencyError } from './check.ts';
export type { CheckRequest, TransactionModel } from './check.ts';
export { evidenceOf } from './evidence.ts';
export { describeOperation } from './explain.ts';
export { checkLinearizable } from './linearizable/check.ts';
export { type Access, type Model } from './model.ts';
export { appendString } from './models/append-string.ts';
export { bank } from './models/bank.ts';
export { counter } from './models/counter.ts';
export { models } from './models/index.ts';
export { fencedLock, mutex } from './models/lock.ts';
export { queue } from './models/queue.ts';
export { casRegister, map, register } from './models/register.ts';
export { set } from './models/set.ts';
export { historyInvariants } from './monitor.ts';
export { recordedHistory } from './of-programs.ts';
export { contentKey, plainKey } from './plain-key.ts';
export type { CheckResult, Counterexample, Verdict } from './result.ts';
export { checkSequential } from './sequential/check.ts';
export { checkListAppend, type TransactionResult } from './transactions/check-list-append.ts';
export { APPLIED_TWICE, DIRTY_READ, INVENTED_VALUE, LOST_WRITE } from './names/anomaly.ts';
export { firstOf, inWholeHistory, named, type Anomaly, type Question } from './names/anomaly.ts';
export { acceptsFailures, findingOfAnomaly } from './names/finding.ts';
export { anomalyOf, anomalyOfSet } from './names/name.ts';
export { lastFaultIn, NO_FAULT, readFacts } from './read-after-fault.ts';
export { writeEvidence, writeFacts, type Call } from './written-value.ts';
export { areConnected, isSplit, reaches } from './reach.ts';
export { undecidedFacts } from './undecided.ts';
