/** Gives the violation of a history the name that the history proves. */
import { NO_VALID_ORDER, type History, type RegisterInput } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { wrongElements } from '../eventual/elements.ts';
import { asInfo, needsEachReply } from '../minimize.ts';
import type { Model } from '../model.ts';
import { set } from '../models/set.ts';
import { type CheckResult, type Counterexample, ONLY_VERDICT } from '../result.ts';
import { weakenReads } from '../weaken.ts';
import { LOST_WRITE, firstOf, named, type Anomaly, type Question } from './anomaly.ts';
import { nameAnswer } from './objects.ts';
import { withOtherKey } from './other-key.ts';
import { isRegister, registerAnomalies } from './registers.ts';
import { nameTransactions, staleRegister } from './transactions.ts';

const UNEXPLAINED = 'no order explains what the clients saw';

/** The anomaly behind an invalid result. */
export function anomalyOf(result: CheckResult, question: Question): Anomaly {
  const found = result.counterexample;
  if (found === undefined) return named(NO_VALID_ORDER, UNEXPLAINED, []);
  const reads = wrongReadsOf(found, question);
  const first = withOtherKey(firstAnomaly(found, question, reads), question.history);
  // A lost write explains the stale reads before it, also if later writes hide some of the loss.
  const lost = [...reads.values()].find(({ key }) => key === LOST_WRITE);
  return {
    ...(lost !== undefined && first.mayBe?.includes(LOST_WRITE) ? lost : first),
    others: () => [...reads.values(), ...remaining(result, question, reads)],
  };
}

/** Adds the name to a counterexample, states it first, and lists what that sentence names. */
export function withName(result: CheckResult, question: Question): CheckResult {
  const found = result.counterexample;
  if (found === undefined) return result;
  const own = readIn(found, question, wrongReadsOf(found, question)) ?? proven(found, question);
  const name = own?.key ?? found.name ?? NO_VALID_ORDER;
  const [first = UNEXPLAINED, ...rest] = found.because;
  const told = withOtherKey(own ?? named(name, first, found.conflict), question.history);
  const because = [told.message, ...(own ? found.because : rest)];
  const positions = [...new Set([...found.positions, ...told.positions])].toSorted((a, b) => a - b);
  const history = positions.map((position) => item(question.history, position));
  const listed = { ...found, name, because, positions, history };
  const hasGrown = positions.length > found.positions.length;
  const minimal = found.minimal && (!hasGrown || isStillMinimal(listed, question));
  return { ...result, counterexample: { ...listed, minimal } };
}

function isStillMinimal(listed: Counterexample, { model, judge }: Question): boolean {
  const weaken = weakenReads(typeof model === 'string' ? null : model);
  return needsEachReply(listed, weaken, (less) => judge(less, ONLY_VERDICT).verdict === 'valid');
}

/** The anomalies of a growing set, or why there is no verdict. See `wrongElements`. */
export function anomalyOfSet(
  history: History,
  reader?: string,
  elsewhere?: ReadonlySet<unknown>,
): Anomaly | string | null {
  const all = wrongElements(history, set(), reader, elsewhere);
  if (typeof all === 'string') return all;
  return firstOf(all.map((one) => named(one.name, one.because.join(' '), one.positions)));
}

type WrongReads = ReadonlyMap<number, Anomaly>;

function wrongReadsOf(found: Counterexample, question: Question): WrongReads {
  const { model } = question;
  if (!isRegister(model) || found.name !== undefined) return new Map();
  return registerAnomalies(question, model);
}

/** The confirmed operations in conflict, beginning with the last reply. */
function answersIn({ conflict }: Counterexample, { history }: Question): number[] {
  const endOf = (position: number): number => item(history, position).completedAt ?? 0;
  return conflict
    .filter((position) => item(history, position).outcome === 'ok')
    .toSorted((a, b) => endOf(b) - endOf(a) || b - a);
}

function readIn(found: Counterexample, question: Question, reads: WrongReads): Anomaly | undefined {
  return answersIn(found, question).flatMap((position) => reads.get(position) ?? [])[0];
}

function firstAnomaly(found: Counterexample, question: Question, reads: WrongReads): Anomaly {
  const { positions, conflict, name = NO_VALID_ORDER } = found;
  const read = readIn(found, question, reads);
  if (read !== undefined) {
    // The checker may have proven the read wrong by another write than the one in the message.
    const stated = read.conflict ?? read.positions;
    const isSameProof = stated.every((position) => positions.includes(position));
    return { ...read, conflict: stated, positions: isSameProof ? positions : read.positions };
  }
  const because = found.because.join(' ') || UNEXPLAINED;
  const own = proven(found, question);
  if (own !== null) return { ...own, message: `${own.message} ${because}`, positions, conflict };
  const [otherRead] = reads.values();
  return otherRead ?? { ...named(name, because, positions), conflict };
}

/** Null if no rule proves a name, or if the checker has given one. */
function proven(found: Counterexample, question: Question): Anomaly | null {
  const { model, judge } = question;
  const [answer] = answersIn(found, question);
  if (found.name !== undefined || answer === undefined) return null;
  if (typeof model !== 'string') return nameAnswer({ ...question, model, answer, found });
  const [term] = judge(found.core).anomalies ?? [];
  if (term !== undefined) return nameTransactions(term, found);
  return model === 'rw-register' ? staleRegister(question, answer, found) : null;
}

/** Leaves out one wrong answer after another, until the rest is valid or has no name. */
function remaining(result: CheckResult, question: Question, reads: WrongReads): Anomaly[] {
  const { model, judge } = question;
  // Without its final read, an earlier read would count as the final one.
  if (result.algorithm === 'final values') {
    const ofSet = (model as Model).name === 'set' ? anomalyOfSet(question.history) : null;
    return typeof ofSet === 'string' ? [] : [...(ofSet?.others?.() ?? [])];
  }
  const all: Anomaly[] = [];
  let history = withoutReads(question.history, reads);
  for (let found = judge(history).counterexample; found; found = judge(history).counterexample) {
    const rest = { ...question, history, finalReads: undefined };
    const anomaly = firstAnomaly(found, rest, new Map());
    const [answer] = answersIn(found, rest);
    all.push(anomaly);
    if (answer === undefined || anomaly.key === NO_VALID_ORDER) break;
    history = history.with(answer, asInfo(item(history, answer)));
  }
  return all;
}

/** A swap that has misread its register has still written it. */
function withoutReads(history: History, reads: WrongReads): History {
  return history.map((operation, position) => {
    if (!reads.has(position)) return operation;
    const input = operation.input as RegisterInput;
    const output = operation.output as { readonly swapped?: boolean } | null;
    if (input.type !== 'cas') return asInfo(operation);
    if (output?.swapped === false) return { ...asInfo(operation), outcome: 'fail' };
    return asInfo({ ...operation, input: { type: 'write', key: input.key, value: input.to } });
  });
}
