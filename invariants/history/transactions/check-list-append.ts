/** Checks the isolation of list-append transactions, and finds the strongest level that holds. */
import type { History, Value } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { evidenceOf } from '../evidence.ts';
import { type Selection, asInfo, shrink } from '../minimize.ts';
import { type CheckOptions, type CheckResult, type Counterexample, budgetOf } from '../result.ts';
import { weakenReads } from '../weaken.ts';
import { findCycle } from './cycles.ts';
import { explainLists } from './explain-lists.ts';
import { type Level, edgeKinds, isAcyclic, isWeaker, levelOf, levels } from './levels.ts';
import { type Inference, inferListAppend } from './list-append.ts';
import { canOrderUnread } from './unread.ts';

/** The result of a check of transactions. */
export interface TransactionResult extends CheckResult {
  /** The anomalies found that the level forbids, by Adya's and Elle's names. */
  readonly anomalies: readonly string[];
  /** The strongest level that holds without any order, with session order and with real time. */
  readonly strongest: {
    readonly plain: string | null;
    readonly session: string | null;
    readonly realtime: string | null;
  };
}

export interface ListAppendOptions extends CheckOptions {
  /** The level to check. Default: strict-serializable. */
  readonly level?: string;
}

/**
 * Elle's list-append check (Kingsbury and Alvaro, VLDB 2020). Reads reveal the version order, so
 * each level is the absence of certain cycles. It is linear in the size of the history, times the
 * number of clients for real-time edges. It is complete, because unread appends may have any order.
 */
export function checkListAppend(
  history: History,
  options: ListAppendOptions = {},
): TransactionResult {
  const level = levelOf(options.level ?? 'strict-serializable');
  if (level === undefined) {
    throw new TypeError(
      `${options.level}: expected one of ${levels.map(({ name }) => name).join(', ')}`,
    );
  }
  const { mayContinue } = budgetOf(options);
  const base = { algorithm: 'version orders', operations: history.length, configurations: 0 };
  const initial = listOf(options.initial);
  const inference = inferListAppend(history, initial);
  if (inference === null) {
    const strongest = { plain: null, session: null, realtime: null };
    const exhausted = 'an element is appended twice to one list';
    return { ...base, verdict: 'unknown', exhausted, anomalies: [], strongest };
  }
  const answers = answerAll(inference, mayContinue);
  const holding = levels.filter((each) => answers.get(each) === true);
  const strongest = {
    plain: strongestOf(holding, 0),
    session: strongestOf(holding, edgeKinds.session),
    realtime: strongestOf(holding, edgeKinds.session | edgeKinds.realtime),
  };
  const result = { ...base, strongest };
  const answer = answers.get(level);
  if (answer === true) return { ...result, verdict: 'valid', anomalies: [] };
  if (answer === null) {
    return { ...result, verdict: 'unknown', exhausted: openOrders, anomalies: [] };
  }
  const failing = levels.filter(
    (each) => answers.get(each) === false && (each === level || isWeaker(each, level)),
  );
  const anomalies = namesOf(inference, level, failing);
  if (options.counterexample === false) return { ...result, verdict: 'invalid', anomalies };
  const counterexample = counterexampleOf(history, inference, level, initial, mayContinue);
  return { ...result, verdict: 'invalid', anomalies, counterexample };
}

const openOrders = 'the search for an order of the unread appends reached its limit';

function listOf(initial: Value | undefined): readonly Value[] {
  return Array.isArray(initial) ? (initial as readonly Value[]) : [];
}

/** Tries the strongest level first, because a correct history then needs no other check. */
function answerAll(
  inference: Inference,
  mayContinue: () => boolean,
): ReadonlyMap<Level, boolean | null> {
  const top = levels.at(-1);
  const isBest = top !== undefined && holds(inference, top, mayContinue) === true;
  return new Map(levels.map((level) => [level, isBest || holds(inference, level, mayContinue)]));
}

/** Null when the search for an order of unread appends gave up. */
function holds(inference: Inference, level: Level, mayContinue: () => boolean): boolean | null {
  if (inference.anomalies.some(({ name }) => level.forbids.includes(name))) return false;
  const { nodes, edges, unread } = inference;
  return (
    isAcyclic(nodes.length, edges, level) &&
    canOrderUnread(nodes.length, edges, unread, level, mayContinue)
  );
}

function strongestOf(holding: readonly Level[], order: number): string | null {
  const { session, realtime } = edgeKinds;
  const isOfOrder = ({ kinds }: Level): boolean => (kinds & (session | realtime)) === order;
  return holding.findLast(isOfOrder)?.name ?? null;
}

/** The anomalies of single reads that the level forbids, and a cycle for each weakest failure. */
function namesOf(
  { nodes, edges, anomalies }: Inference,
  level: Level,
  failing: readonly Level[],
): string[] {
  const isForbidden = (by: Level, name: string): boolean => by.forbids.includes(name);
  const names = anomalies.map(({ name }) => name).filter((name) => isForbidden(level, name));
  const isImplied = (each: Level): boolean => failing.some((other) => isWeaker(other, each));
  const cycles = failing.flatMap((each) => {
    if (isImplied(each)) return [];
    const cycle = findCycle(nodes.length, edges, each);
    if (cycle !== null) return [cycle.name];
    return names.some((name) => isForbidden(each, name)) ? [] : ['unread-conflict'];
  });
  return [...new Set([...names, ...cycles])];
}

function counterexampleOf(
  history: History,
  inference: Inference,
  level: Level,
  initial: readonly Value[],
  mayContinue: () => boolean,
): Counterexample {
  const keep = operationsInConflict(inference, level);
  const found = shrink({
    history,
    weaken: weakenReads(null),
    evidenceOf: evidenceOf(null),
    mayContinue,
    decide(candidate) {
      const again = inferListAppend(candidate, initial);
      const answer = again === null || holds(again, level, mayContinue);
      return {
        verdict: answer === null ? 'unknown' : answer ? 'valid' : 'invalid',
        configurations: 0,
      };
    },
    starts: [withWriters(history, keep)],
  });
  const smaller = inferListAppend(found.core, initial);
  const because =
    smaller === null ? [] : explainLists({ inference: smaller, shown: found.history, level });
  return { ...found, because };
}

/** The transactions of one anomaly or cycle, with those that show the order of the versions. */
function operationsInConflict(inference: Inference, level: Level): ReadonlySet<number> {
  const { nodes, edges, keys, anomalies, longestReader } = inference;
  const anomaly = anomalies.find(({ name }) => level.forbids.includes(name));
  if (anomaly !== undefined) return new Set(anomaly.operations);
  const cycle = findCycle(nodes.length, edges, level);
  const readers = cycle?.edges.map((edge) => longestReader.get(keys[edge] ?? '') ?? -1) ?? [];
  return new Set([
    ...(cycle?.nodes.map((node) => item(nodes, node)) ?? []),
    ...readers.filter((index) => index >= 0),
  ]);
}

/** Keeps these transactions, and the writers of everything that they read as `info`. */
function withWriters(history: History, keep: ReadonlySet<number>): Selection {
  const traces = history.map(evidenceOf(null));
  const seen = new Set([...keep].flatMap((index) => item(traces, index).saw));
  return history.map((operation, index) => {
    if (keep.has(index)) return operation;
    if (!item(traces, index).left.some((what) => seen.has(what))) return null;
    return operation.outcome === 'fail' ? operation : asInfo(operation);
  });
}
