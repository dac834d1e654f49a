/** Chooses the checker for a model and a consistency level. */
import type { History } from '../../sim/history/index.ts';
import { checkCausal } from './causal/check.ts';
import { checkConvergence } from './convergence.ts';
import { checkLinearizable } from './linearizable/check.ts';
import { checkFinalValues, hasFinalValue, resultOf } from './eventual/index.ts';
import { findLostUpdate } from './eventual/losses.ts';
import type { Model } from './model.ts';
import type { Question } from './names/anomaly.ts';
import { withName } from './names/name.ts';
import type { CheckOptions, CheckResult } from './result.ts';
import { checkSequential } from './sequential/check.ts';
import { checkSession, sessionGuarantees, type SessionGuarantee } from './session.ts';
import { checkListAppend } from './transactions/check-list-append.ts';
import { checkRegisterLevel, registerLevels } from './transactions/register-levels.ts';
import { bounds, checkByBounds } from './transactions/levels-bounded.ts';
import { checkRwRegister } from './transactions/check-rw-register.ts';
import { levels } from './transactions/levels.ts';
import { checkLevelBetween, levelsBetween } from './transactions/levels-between.ts';
import { consistencyNamed, levelNamed } from './transactions/level-names.ts';

/** Transactions are checked by their dependencies, not against a sequential model. */
export type TransactionModel = 'list-append' | 'rw-register';

/** Consistency levels of single operations; transactions also take the names of `levels`. */
const consistencies = [
  'linearizable',
  'sequential',
  'causal',
  'causal-convergence',
  'causal-memory',
  'weak-causal',
  'session',
  ...sessionGuarantees,
  'eventual',
] as const;

/** The options of `check`: the consistency level, and the budget. */
export interface CheckRequest extends CheckOptions {
  /** Default: linearizable, for transactions strict-serializable. */
  readonly consistency?: string;
  /** For `eventual`: the time after which no update was in flight. */
  readonly quiescentAt?: number;
}

/** The consistency level is unknown, or does not apply to the model. */
export class ConsistencyError extends Error {}

/**
 * Checks a history against a model. Throws a ConsistencyError when the consistency is unknown or
 * makes no sense for the model.
 */
export function check<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output> | TransactionModel,
  request: CheckRequest = {},
): CheckResult {
  if (model === 'list-append' || model === 'rw-register') {
    return checkTransactions(history, model, request);
  }
  const consistency = consistencyNamed(request.consistency ?? 'linearizable');
  const any = model as Model;
  if (consistency === 'eventual' && hasFinalValue(any)) {
    return checkFinalValues(history, any, request);
  }
  switch (consistency) {
    case 'linearizable':
      return checkLinearizable(history, any, request);
    case 'sequential':
      return checkSequential(history, any, request);
    default:
  }
  if (any.access === undefined && (consistencies as readonly string[]).includes(consistency)) {
    throw new ConsistencyError(
      `${consistency} can be checked for registers only, not for ${any.name}: ` +
        `expected linearizable${hasFinalValue(any) ? ', eventual' : ''} or sequential`,
    );
  }
  switch (consistency) {
    case 'causal':
    case 'causal-convergence':
      return checkCausal(history, any, 'CCv', request);
    case 'causal-memory':
      return checkCausal(history, any, 'CM', request);
    case 'weak-causal':
      return checkCausal(history, any, 'CC', request);
    case 'session':
      return checkSession(history, any, sessionGuarantees, request);
    case 'eventual':
      return checkEventual(history, any, request);
    default:
  }
  if (!(sessionGuarantees as readonly string[]).includes(consistency)) {
    throw new ConsistencyError(`${consistency}: expected one of ${consistencies.join(', ')}`);
  }
  return checkSession(history, any, [consistency as SessionGuarantee], request);
}

function checkEventual(history: History, model: Model, request: CheckRequest): CheckResult {
  const agreed = checkConvergence(history, model, request);
  const { quiescentAt, counterexample } = request;
  if (agreed.verdict !== 'valid' || quiescentAt === undefined) return agreed;
  const lost = findLostUpdate(history, model, quiescentAt);
  return lost === null ? agreed : resultOf(lost, history, counterexample);
}

/** Like `check`, for a history that has ended. Its counterexample begins with its name. */
export function checkAndName(
  history: History,
  model: Model | TransactionModel,
  request: CheckRequest,
): CheckResult {
  const question = questionOf(history, model, request);
  return withName(check(history, model, { earliest: true, ...request }), {
    ...question,
    finalReads: request.quiescentAt ?? 'inferred',
  });
}

export function questionOf(
  history: History,
  model: Model | TransactionModel,
  request: CheckRequest = {},
): Question {
  const isLinearizable = consistencyNamed(request.consistency ?? 'linearizable') === 'linearizable';
  return {
    history,
    model,
    isLinearizable,
    judge: (some, wanted) => check(some, model, { ...request, ...wanted }),
  };
}

/** The equivalent isolation levels of the consistency levels for single operations. */
const sameForTransactions: Readonly<Record<string, string>> = {
  linearizable: 'strict-serializable',
  sequential: 'strong-session-serializable',
};

function checkTransactions(
  history: History,
  model: TransactionModel,
  request: CheckRequest,
): CheckResult {
  const asked = request.consistency ?? 'strict-serializable';
  if (model === 'rw-register') {
    if (asked === 'causal' || asked === 'causal-convergence')
      return checkCausal(history, null, 'CCv', request);
    if (asked === 'causal-memory') return checkCausal(history, null, 'CM', request);
    if (asked === 'weak-causal') return checkCausal(history, null, 'CC', request);
    if (asked === 'session') return checkSession(history, null, sessionGuarantees, request);
  }
  const level = sameForTransactions[asked] ?? levelNamed(asked);
  if (model === 'list-append' && levelsBetween.includes(level)) {
    return checkLevelBetween(history, level, request);
  }
  if (model === 'rw-register' && registerLevels.includes(level)) {
    return checkRegisterLevel(history, level, request);
  }
  if (!levels.some(({ name }) => name === level)) {
    const bounded = checkByBounds(level, (consistency) =>
      checkTransactions(history, model, { ...request, consistency }),
    );
    if (bounded !== null) return bounded;
    const between = [...registerLevels, ...Object.keys(bounds)];
    const names = [...levels.map(({ name }) => name), ...between].join(', ');
    throw new ConsistencyError(`${asked}: expected one of ${names} for ${model}`);
  }
  const options = { ...request, level };
  return model === 'list-append'
    ? checkListAppend(history, options)
    : checkRwRegister(history, options);
}
