/** Checks a history by its format's conventions: separate keys, and ambiguous reads of null. */
import { item } from './arrays.ts';
import { firstOf, inWholeHistory, type Anomaly, type Question } from './names/anomaly.ts';
import { anomalyOf } from './names/name.ts';
import { withOtherKey } from './names/other-key.ts';
import type { CheckResult } from './result.ts';
import type { TransactionResult } from './transactions/check-list-append.ts';
import { levels } from './transactions/levels.ts';
import type { ReadHistory } from '../../sim/history/formats/index.ts';
import type { History, Operation } from '../../sim/history/index.ts';

type Judge = (history: History) => CheckResult;

/** `isNullKnown`: the user has defined the meaning of null by giving an initial value. */
export function checkAsRead(read: ReadHistory, isNullKnown: boolean, judge: Judge): CheckResult {
  const whole = read.isNullUnknown && !isNullKnown ? withUnsureReads(judge) : judge;
  return read.isKeyed ? checkKeys(read.history, whole) : whole(read.history);
}

/**
 * A read of null may mean an empty register or an unknown result. If the verdict depends on which,
 * it is unknown.
 */
function withUnsureReads(judge: Judge): Judge {
  return (history) => {
    const result = judge(history);
    const sure = [...history.keys()].filter((index) => !isUnsure(history[index]));
    if (result.verdict !== 'invalid' || sure.length === history.length) return result;
    const surely = checkPart(history, sure, judge);
    if (surely.verdict === 'invalid') return surely;
    const { counterexample: _, ...rest } = result;
    const exhausted =
      'a read that returned null may mean an empty register or an unknown result ' +
      '(pass --initial null for the first)';
    return { ...rest, verdict: 'unknown', exhausted };
  };
}

function isUnsure(operation: Operation | undefined): boolean {
  const type = (operation?.input as { readonly type?: unknown } | undefined)?.type;
  return type === 'read' && operation?.outcome === 'ok' && operation.output === null;
}

/** The anomaly behind an invalid result of `checkAsRead`. */
export function anomalyAsRead(read: ReadHistory, result: CheckResult, question: Question): Anomaly {
  if (!read.isKeyed) return anomalyOf(result, question);
  const all = [...positionsByKey(read.history)].flatMap(([key, indices]) => {
    const history = indices.flatMap((index) => read.history[index] ?? []);
    const ofKey = question.judge(history);
    if (ofKey.verdict !== 'invalid') return [];
    const anomaly = anomalyOf(named(ofKey, key), { ...question, history });
    return withOtherKey(inWholeHistory(anomaly, indices), read.history);
  });
  return firstOf(all) as Anomaly;
}

function positionsByKey(history: History): Map<string, number[]> {
  const byKey = new Map<string, number[]>();
  for (const [index, { input }] of history.entries()) {
    const { key = '' } = input as { readonly key?: string };
    const indices = byKey.get(key);
    if (indices === undefined) byKey.set(key, [index]);
    else indices.push(index);
  }
  return byKey;
}

/** Checks each key separately and returns the worst result, or that of the first wrong answer. */
function checkKeys(history: History, judge: Judge): CheckResult {
  let worst: CheckResult | null = null;
  let configurations = 0;
  for (const [key, indices] of positionsByKey(history)) {
    const wrongAt: number = worst?.verdict === 'invalid' ? wrongAnswerAt(worst, history) : Infinity;
    if (indices.every((index) => item(history, index).invokedAt >= wrongAt)) continue;
    const result = checkPart(history, indices, judge);
    const isEarlier = wrongAnswerAt(result, history) < wrongAt && !!result.counterexample;
    configurations += result.configurations;
    if (worst === null || isEarlier || badness(result) > badness(worst)) worst = named(result, key);
  }
  return { ...(worst ?? judge(history)), configurations, operations: history.length };
}

/** The time of the last reply in conflict. Without a counterexample, nothing is earlier. */
function wrongAnswerAt({ counterexample }: CheckResult, history: History): number {
  const ends = (counterexample?.conflict ?? []).map((at) => item(history, at).completedAt ?? 0);
  return ends.reduce((last, end) => Math.max(last, end), -Infinity);
}

function named(result: CheckResult, key: string): CheckResult {
  const { counterexample } = result;
  if (counterexample === undefined) return result;
  const because = [
    ...counterexample.because,
    `These operations are on the key ${key}, which is checked separately.`,
  ];
  return { ...result, counterexample: { ...counterexample, because } };
}

/** Invalid is worst, then unknown, then valid. Among valid results, a weaker level is worse. */
function badness(result: CheckResult): number {
  if (result.verdict !== 'valid') return result.verdict === 'invalid' ? 3 : 2;
  const { strongest } = result as Partial<TransactionResult>;
  if (strongest === undefined) return 0;
  const name = strongest.realtime ?? strongest.session ?? strongest.plain;
  return 1 - levels.findIndex((level) => level.name === name) / levels.length;
}

/** Checks some operations, and maps the result's positions back to the whole history. */
function checkPart(history: History, indices: readonly number[], judge: Judge): CheckResult {
  const part = indices.flatMap((index) => history[index] ?? []);
  const result = judge(part);
  const { counterexample } = result;
  if (counterexample === undefined) return result;
  const inWhole = (position: number): number => indices[position] ?? position;
  const positions = counterexample.positions.map(inWhole);
  const conflict = counterexample.conflict.map(inWhole);
  return { ...result, counterexample: { ...counterexample, positions, conflict } };
}
