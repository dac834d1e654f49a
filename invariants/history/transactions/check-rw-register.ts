/** Isolation of transactions that read and write registers. */
import type { History, Value } from '../../../sim/history/index.ts';
import { type Dependencies, dependenciesOf } from '../dependencies.ts';
import { evidenceOf } from '../evidence.ts';
import { label } from '../explain.ts';
import { decide as decideLinearizable } from '../linearizable/decide.ts';
import { shrink } from '../minimize.ts';
import type { Model } from '../model.ts';
import { transactions } from '../models/transaction.ts';
import {
  type Budget,
  type CheckOptions,
  type CheckResult,
  type Counterexample,
  budgetOf,
  exhaustedBy,
} from '../result.ts';
import { checkSequential } from '../sequential/check.ts';
import { weakenReads } from '../weaken.ts';
import { type Level, edgeKinds, levelOf, levels } from './levels.ts';
import { solve } from './polygraph.ts';
import { registerAnomalies } from './register-anomalies.ts';
import { explainRegisters, registerOrders } from './register-orders.ts';

export interface RwRegisterOptions extends CheckOptions {
  /** One of `levels`; default strict-serializable. */
  readonly level?: string;
}

/** A counterexample that stayed larger than this costs too much to name and to explain. */
const mostNamed = 200;

interface Decision {
  readonly verdict: 'valid' | 'invalid' | 'unknown';
  readonly configurations: number;
  readonly exhausted?: string;
}

/** The level to check, and the initial value of the registers. */
interface Question {
  readonly level: Level;
  readonly initial: Value;
}

/**
 * With unique written values it solves a polygraph, which is NP-complete but fast in practice. With
 * repeated values it searches over the frontiers of the sessions, which works only for serializable
 * levels and is exponential in their number (Biswas and Enea, OOPSLA 2019).
 */
export function checkRwRegister(history: History, options: RwRegisterOptions = {}): CheckResult {
  const level = levelOf(options.level ?? 'strict-serializable');
  if (level === undefined) {
    const names = levels.map(({ name }) => name).join(', ');
    throw new TypeError(`${options.level}: expected one of ${names}`);
  }
  const question = { level, initial: options.initial ?? null };
  const budget = budgetOf(options);
  const isUnique = !('outside' in dependenciesAt(history, question));
  const decide = (candidate: History, within: Budget): Decision =>
    isUnique ? byPolygraph(candidate, question, within) : byFrontier(candidate, question, within);
  const decision = decide(history, budget);
  const result = {
    ...decision,
    algorithm: isUnique ? 'polygraph' : 'frontiers',
    operations: history.length,
  };
  if (decision.verdict !== 'invalid' || options.counterexample === false) return result;
  const found = shrink({
    history,
    weaken: weakenReads(null),
    evidenceOf: evidenceOf(null),
    decide,
    mayContinue: budget.mayContinue,
  });
  const { core } = found;
  const anomalies =
    core.length > mostNamed ? [] : registerAnomalies(core, dependenciesAt(core, question), level);
  return { ...result, anomalies, counterexample: { ...found, because: because(found, question) } };
}

const allowsDirtyReads = ({ kinds }: Level): boolean => (kinds & edgeKinds.wr) === 0;

function dependenciesAt(history: History, { level, initial }: Question): Dependencies {
  const isRepeatable = (level.kinds & edgeKinds.rw) !== 0;
  return dependenciesOf(history, null, { initial, isRepeatable, isDirty: allowsDirtyReads(level) });
}

function byPolygraph(history: History, question: Question, budget: Budget): Decision {
  const { level } = question;
  const dependencies = dependenciesAt(history, question);
  if ('outside' in dependencies) return { verdict: 'unknown', configurations: 0 };
  if ('anomaly' in dependencies) return { verdict: 'invalid', configurations: 0 };
  // Only the writes need an order then, and one always exists.
  if (allowsDirtyReads(level)) return { verdict: 'valid', configurations: 0 };
  const solution = solve(registerOrders(history, dependencies.nodes, level), budget);
  if (solution.verdict !== 'unknown') return solution;
  const isByCount = solution.configurations >= budget.configurations;
  const exhausted = isByCount
    ? `the search reached its limit of ${budget.configurations} write orders`
    : exhaustedBy(budget, solution.configurations);
  return { ...solution, exhausted };
}

function because(found: Omit<Counterexample, 'because'>, question: Question): string[] {
  const { core, history } = found;
  const { level } = question;
  const dependencies = dependenciesAt(core, question);
  const facts = history.map(
    (operation) => `${label(operation)}${operation.outcome === 'fail' ? ' failed' : ''}.`,
  );
  if ('anomaly' in dependencies) return [dependencies.anomaly.because, ...facts];
  const reasons =
    'nodes' in dependencies && core.length <= mostNamed
      ? explainRegisters(core, history, dependencies.nodes, level)
      : null;
  return [...(reasons ?? facts), `No order of these is ${level.name}.`];
}

/** Searches for a serial order, with sessions as clients. */
function byFrontier(history: History, { level, initial }: Question, budget: Budget): Decision {
  if (level.toleratesWriteSkew || (level.kinds & edgeKinds.rw) === 0) {
    const exhausted = 'a value is written twice to one key';
    return { verdict: 'unknown', configurations: 0, exhausted };
  }
  const model = transactions(initial) as Model;
  if ((level.kinds & edgeKinds.realtime) !== 0) {
    const { verdict, configurations, exhausted } = decideLinearizable(history, model, budget);
    return { verdict, configurations, ...(exhausted === undefined ? {} : { exhausted }) };
  }
  const isBound = (level.kinds & edgeKinds.session) !== 0;
  const sessions = isBound
    ? history
    : history.map((operation, index) => ({ ...operation, client: `${index}` }));
  const options = { ...budget, counterexample: false };
  const { verdict, configurations, exhausted } = checkSequential(sessions, model, options);
  return { verdict, configurations, ...(exhausted === undefined ? {} : { exhausted }) };
}
