/** The consistency levels, each as a check of a run's client history. */
import { merged } from '../../sim/engine/index.ts';
import { toModelOperations } from '../../sim/history/index.ts';
import type { ClientHistory, History, OperationsConfig } from '../../sim/history/index.ts';
import { checkCausal, checkEitherCausal } from './causal/check.ts';
import { findWrongList } from './causal/lists.ts';
import { checkConvergence } from './convergence.ts';
import { resultOf } from './eventual/index.ts';
import { findDisagreement, isRead } from './eventual/final-reads.ts';
import { findLostUpdate } from './eventual/losses.ts';
import { checkLinearizable } from './linearizable/check.ts';
import type { Model } from './model.ts';
import { models } from './models/index.ts';
import type { CheckOptions, CheckResult } from './result.ts';
import { checkSequential } from './sequential/check.ts';
import { checkSession, type SessionGuarantee } from './session.ts';
import { checkListAppend } from './transactions/check-list-append.ts';
import { NO_FINAL_READS } from './undecided.ts';

export type OperationsKind = OperationsConfig['kind'];

interface RequirementOptions extends CheckOptions {
  /** For `eventual`: the time that replicas get before they must agree. */
  readonly settling?: Settling;
}

/** Replicas must agree `forUs` after both the last update and `since`. In microseconds. */
export interface Settling {
  /** The time of the last fault, or Infinity while one is active. */
  readonly since: number;
  readonly forUs: number;
  /** The run heals all faults and ends with reads. */
  readonly isFinal?: boolean;
  /** A partition lasts, so the replicas need not agree. */
  readonly isSplit?: boolean;
}

/** Checks a history of one kind of operations. */
export type Requirement = (
  history: ClientHistory,
  kind: OperationsKind,
  options?: RequirementOptions,
) => CheckResult;

/** The model of each kind of operations. Transactions have none. */
const modelNames: Readonly<Record<OperationsKind, string | null>> = {
  register: 'cas-register',
  map: 'map',
  append: 'append-string',
  counter: 'counter',
  'list-append': null,
  bank: 'bank',
};

/** Cached, because a search needs the model after every response. */
const made = new Map<string, Model | null>();

/** The model for operations of this kind; null for transactions. */
export function modelOf(kind: OperationsKind): Model | null {
  const name = modelNames[kind];
  if (name === null) return null;
  if (!made.has(name)) made.set(name, models[name]?.() ?? null);
  return made.get(name) ?? null;
}

/** Every operation appears to take effect at one instant between call and response. */
export const linearizable: Requirement = (history, kind, options = {}) => {
  const words = toModelOperations(history, kind);
  const model = modelOf(kind);
  if (model !== null) return checkLinearizable(words, model, options);
  return checkListAppend(words, merged(options, { level: 'strict-serializable' }));
};

/** All operations fit one total order that preserves each client's order. */
export const sequential: Requirement = (history, kind, options = {}) => {
  const words = toModelOperations(history, kind);
  const model = modelOf(kind);
  if (model !== null) return checkSequential(words, model, options);
  return checkListAppend(words, merged(options, { level: 'strong-session-serializable' }));
};

/**
 * Transactions must satisfy this isolation level. Operations on a single object have no weaker
 * levels, so they must be linearizable.
 */
export function isolation(level: string): Requirement {
  return (history, kind, options = {}) => {
    const model = modelOf(kind);
    const words = toModelOperations(history, kind);
    if (model !== null) return checkLinearizable(words, model, options);
    return checkListAppend(words, merged(options, { level }));
  };
}

/**
 * An operation is visible only after all operations that causally precede it: as causal memory
 * (CM), as causal convergence (CCv), or as either.
 */
function causalAs(level: 'CM' | 'CCv' | 'either'): Requirement {
  return (history, kind, options = {}) => {
    const words = toModelOperations(history, kind);
    const model = modelOf(kind);
    const result =
      level === 'either'
        ? checkEitherCausal(words, model, options)
        : checkCausal(words, model, level, options);
    const isList = kind === 'list-append' && result.verdict === 'valid';
    const found = isList ? findWrongList(words) : null;
    return found === null ? result : resultOf(found, words, options.counterexample);
  };
}

export const causal = causalAs('either');
export const causalMemory = causalAs('CM');
export const causalConvergence = causalAs('CCv');

/** Once writes have propagated, all reads of a key agree, and lack no confirmed update. */
export const eventual: Requirement = (history, kind, options = {}) => {
  const agreed = converges(history, kind, options);
  const result = agreed.verdict === 'valid' ? (lossIn(history, kind, options) ?? agreed) : agreed;
  if (result.verdict !== 'invalid' || options.settling?.isSplit !== true) return result;
  return resultOf(NO_FINAL_READS.partition, toModelOperations(history, kind));
};

const converges: Requirement = (history, kind, { settling, ...options } = {}) => {
  const words = toModelOperations(history, kind);
  const model = modelOf(kind);
  const quiescentAt = quiescenceOf(words, settling);
  if (quiescentAt === null) return resultOf(NO_FINAL_READS.quiescence, words);
  if (model?.access !== undefined)
    return checkConvergence(words, model, merged(options, { quiescentAt }));
  if (settling?.isFinal !== true) return resultOf(NO_FINAL_READS.phase, words);
  return resultOf(findDisagreement(words, quiescentAt), words, options.counterexample);
};

function lossIn(...[history, kind, options = {}]: Parameters<Requirement>): CheckResult | null {
  const words = toModelOperations(history, kind);
  const quiescentAt = quiescenceOf(words, options.settling);
  if (quiescentAt === null || options.settling?.isSplit === true) return null;
  const lost = findLostUpdate(words, modelOf(kind), quiescentAt);
  return lost && resultOf(lost, words, options.counterexample);
}

/** The time from which replicas must agree, or null if an update may still be in flight. */
function quiescenceOf(history: History<object>, settling?: Settling): number | null {
  const { since = 0, forUs = 0, isFinal = false } = settling ?? {};
  const updatedAt = lastUpdate(history, isFinal);
  return updatedAt === null ? null : Math.max(updatedAt, since) + forUs;
}

/** One or more session guarantees. */
export function session(...guarantees: readonly SessionGuarantee[]): Requirement {
  return (history, kind, options = {}) =>
    checkSession(toModelOperations(history, kind), modelOf(kind), guarantees, options);
}

/**
 * The time just after the last update ended, or null if one may still be in flight. Before final
 * reads, an update without a response counts as ended once its client has gone on.
 */
function lastUpdate(history: History<object>, isFinal: boolean): number | null {
  let last = 0;
  const waiting = new Set<unknown>();
  for (const operation of history) {
    const { client, outcome, invokedAt, completedAt } = operation;
    if (isFinal && waiting.delete(client)) last = Math.max(last, invokedAt);
    if (isRead(operation) || outcome === 'fail') continue;
    if (completedAt === null) waiting.add(client);
    else last = Math.max(last, completedAt);
  }
  return waiting.size > 0 ? null : last + 1;
}
