/** Vitest matchers for histories, such as `expect(history).toBeLinearizable(casRegister())`. */
import { check, checkAndName } from '../../../invariants/history/index.ts';
import type { CheckResult, Model, TransactionModel } from '../../../invariants/history/index.ts';
import { withEmptyReads, type History } from '../../history/index.ts';
import { reason } from '../../reasons/index.ts';
import { builtInName, fitted } from './vocabulary.ts';

/** The result that Vitest expects from a matcher. */
interface MatcherResult {
  readonly pass: boolean;
  message(): string;
}

// A model's type parameters are invariant, so each call infers its own.
type AnyModel<State, Input, Output> = Model<State, Input, Output> | TransactionModel;

interface HistoryMatchers {
  /** Checks the history against a model. An `unknown` verdict fails, also with `.not`. */
  toBeLinearizable<State, Input, Output>(model: Model<State, Input, Output>): void;
  toBeSequential<State, Input, Output>(model: Model<State, Input, Output>): void;
  /** Checks causal convergence of a history of reads and unique writes. */
  toBeCausal<State, Input, Output>(model: AnyModel<State, Input, Output>): void;
  /** Checks transactions at an isolation level. Default: strict-serializable. */
  toBeIsolated(model: TransactionModel, level?: string): void;
  /** Checks any consistency level by name. */
  toHaveConsistency<State, Input, Output>(
    model: AnyModel<State, Input, Output>,
    consistency: string,
  ): void;
}

// Extends Chai's interface, because the type parameters of Vitest's own differ between versions.
declare global {
  namespace Chai {
    interface Assertion extends HistoryMatchers {}
  }
}

type Checked = Parameters<typeof check>[1];

/**
 * Matchers for a history. Register them once with `expect.extend(historyMatchers)`, in a setup file
 * or a test file.
 */
export const historyMatchers = {
  toBeLinearizable: (history: History, model: Checked) =>
    checkHistory(history, model, 'linearizable'),
  toBeSequential: (history: History, model: Checked) => checkHistory(history, model, 'sequential'),
  toBeCausal: (history: History, model: Checked) => checkHistory(history, model, 'causal'),
  toBeIsolated: (history: History, model: TransactionModel, level = 'strict-serializable') =>
    checkHistory(history, model, level),
  toHaveConsistency: (history: History, model: Checked, consistency: string) =>
    checkHistory(history, model, consistency),
};

function checkHistory(history: History, model: Checked, consistency: string): MatcherResult {
  // Neither the assertion nor its negation may pass on an unknown verdict.
  const unknown = (why: string | undefined): Error =>
    new Error(`It is unknown whether the history is ${consistency}: ${why}.`);
  const question = fitted(history, model);
  if (typeof question === 'string') throw unknown(question);
  const result = checkAndName(...question, { consistency });
  if (result.verdict === 'unknown') throw unknown(result.exhausted);
  if (result.verdict === 'valid' && dependsOnNull(...question, consistency))
    throw unknown(reason('history-read-without-value', {}).message);
  return {
    pass: result.verdict === 'valid',
    message: () =>
      result.verdict === 'valid'
        ? `Expected the history not to be ${consistency}, but it is.`
        : explain(result, consistency),
  };
}

/** Whether a valid history is invalid once null means an empty counter or set. */
function dependsOnNull(history: History, model: Checked, consistency: string): boolean {
  const ifEmpty = typeof model === 'string' ? null : withEmptyReads(history, builtInName(model));
  if (ifEmpty === null) return false;
  return check(ifEmpty, model, { consistency, counterexample: false }).verdict === 'invalid';
}

function explain({ counterexample }: CheckResult, consistency: string): string {
  const because = counterexample?.because.map((sentence) => `  ${sentence}`) ?? [];
  return [`The history is not ${consistency}:`, ...because].join('\n');
}
