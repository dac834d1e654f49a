/** Names one wrong answer of any object. */
import { canonical } from '../../../sim/engine/index.ts';
import type { History, Operation } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { findUndelivered, unexpectedElements, wrongElements } from '../eventual/elements.ts';
import type { Finding } from '../eventual/finding.ts';
import { findWrongTotal } from '../eventual/sums.ts';
import { label, clientText } from '../explain.ts';
import { asInfo } from '../minimize.ts';
import { type Model, show } from '../model.ts';
import { type Counterexample, ONLY_VERDICT } from '../result.ts';
import { checkSession } from '../session.ts';
import { APPLIED_TWICE, LOST_WRITE, STALE_READ, SUM_TOO_HIGH, named } from './anomaly.ts';
import type { Anomaly, Question } from './anomaly.ts';

/** `answer` is the position of the last reply in conflict. */
interface WrongAnswer extends Question {
  readonly model: Model;
  readonly answer: number;
  readonly found: Counterexample;
}

type Rule = (wrong: WrongAnswer) => Anomaly | null;
type Input = Partial<{ type: string; key: string; by: number | bigint; value: unknown }>;

const inputOf = ({ input }: Operation): Input => input as Input;

const rules: Readonly<Record<string, readonly Rule[]>> = {
  set: [unexpected, lostElement],
  queue: [unexpected, deliveredTwice, lostElement],
  'unordered-queue': [unexpected, deliveredTwice, lostElement],
  counter: [sumTooHigh],
  'append-string': [appendedTwice],
  bank: [({ history, model, answer }) => about(findWrongTotal(history, model), answer)],
  'unique-ids': [duplicateId],
};

export function nameAnswer(wrong: WrongAnswer): Anomaly | null {
  const general = wrong.isLinearizable ? outdated : brokenSession;
  for (const rule of [...(rules[wrong.model.name] ?? []), general]) {
    const anomaly = rule(wrong);
    if (anomaly !== null) return anomaly;
  }
  return null;
}

function about(finding: Finding, position: number): Anomaly | null {
  if (finding === null || typeof finding === 'string') return null;
  const { name, because, positions } = finding;
  if (name === undefined || !positions.includes(position)) return null;
  return named(name, because.join(' '), positions);
}

function unexpected({ history, model, answer }: WrongAnswer): Anomaly | null {
  return unexpectedElements(history, model).flatMap((one) => about(one, answer) ?? [])[0] ?? null;
}

function lostElement(wrong: WrongAnswer): Anomaly | null {
  const { history, model, found, finalReads, isLinearizable } = wrong;
  if (finalReads === undefined || !isLinearizable) return null;
  const all =
    model.name === 'set' ? wrongElements(history, model) : findUndelivered(history, model);
  const involved = [all].flat().flatMap((one) => found.conflict.map((at) => about(one, at)));
  return involved.find((one) => one !== null) ?? null;
}

function deliveredTwice({ history, model, answer }: WrongAnswer): Anomaly | null {
  const { output = null } = item(history, answer);
  const isIt = (value: unknown): boolean => canonical(value) === canonical(output);
  const puts = history.filter((one) => one.outcome !== 'fail' && isIt(inputOf(one).value));
  const initial = [model.initialValue].flat().filter(isIt);
  const twin = twinOf(history, answer);
  if (output === null || twin < 0 || puts.length + initial.length !== 1) return null;
  const text = `${both(history, twin, answer)} dequeued ${show(output)}, which was enqueued once.`;
  return named('duplicate delivery', text, [twin, answer]);
}

function duplicateId({ history, answer }: WrongAnswer): Anomaly | null {
  const twin = twinOf(history, answer);
  if (twin < 0) return null;
  const text = `${both(history, twin, answer)} got ${show(item(history, answer).output)}.`;
  return named('duplicate id', text, [twin, answer]);
}

/** Another operation with the same result, or -1. */
function twinOf(history: History, answer: number): number {
  const result = canonical(item(history, answer).output);
  return history.findIndex(({ output }, at) => at !== answer && canonical(output) === result);
}

function both(history: History, first: number, second: number): string {
  const clientAt = (position: number) => clientText(item(history, position).client);
  return `${clientAt(first)} and ${clientAt(second)} both`;
}

/** The operations on the key of `read` that may have taken effect before its reply. */
function possiblyBefore(read: Operation, history: History): Operation[] {
  return history.filter(
    (one) =>
      one.outcome !== 'fail' &&
      one.invokedAt <= (read.completedAt ?? Infinity) &&
      inputOf(one).key === inputOf(read).key,
  );
}

function sumTooHigh({ history, model, answer, found }: WrongAnswer): Anomaly | null {
  const read = item(history, answer);
  const steps = possiblyBefore(read, history).map((one) => Number(inputOf(one).by ?? 0));
  const most = steps.reduce((sum, by) => sum + Math.max(0, by), Number(model.initial));
  if (typeof read.output !== 'number' || read.output <= most) return null;
  const text =
    `${clientText(read.client)} saw ${read.output}, ` +
    `although all adds so far give at most ${most}.`;
  return named(SUM_TOO_HIGH, text, found.positions);
}

/** Only if every written text is a token that ends with `;`: others have no clear boundaries. */
function appendedTwice({ history, model, answer, found }: WrongAnswer): Anomaly | null {
  const read = item(history, answer);
  const written = possiblyBefore(read, history).flatMap((one) => inputOf(one).value ?? []);
  const areTokens = written.every((text) => typeof text === 'string' && /^[^;]+;$/.test(text));
  if (typeof read.output !== 'string' || model.initial !== '' || !areTokens) return null;
  const tokens: string[] = read.output.match(/[^;]+;/g) ?? [];
  const twice = tokens.find((token, place) => tokens.indexOf(token) < place);
  if (written.filter((text) => text === twice).length !== 1) return null;
  const reader = clientText(read.client);
  const text = `${reader} read ${show(twice)} twice, although it was written once.`;
  return named(APPLIED_TWICE, text, found.positions);
}

/** An answer that changes nothing is stale if it would be right had it been requested earlier. */
function outdated({ history, model, judge, answer, found }: WrongAnswer): Anomaly | null {
  const read = item(history, answer);
  if (model.isPure?.(read.input, read.output) !== true) return null;
  const end = read.completedAt ?? Infinity;
  const isBefore = (one: Operation): boolean =>
    one.outcome === 'ok' && (one.completedAt ?? Infinity) < read.invokedAt;
  const missed = found.history.findLast(isBefore);
  if (missed === undefined) return null;
  const part = model.partitionBy?.(read.input);
  const isRelated = ({ input }: Operation): boolean =>
    part === undefined || (model.partitionBy?.(input) ?? part) === part;
  const soFar = history
    .filter((one) => one !== read && one.invokedAt <= end && isRelated(one))
    .map((one) => (one.outcome === 'fail' || isBefore(one) ? one : asInfo(one)));
  const first = soFar.reduce((least, one) => Math.min(least, one.invokedAt), read.invokedAt);
  if (judge([{ ...read, invokedAt: first }, ...soFar], ONLY_VERDICT).verdict !== 'valid')
    return null;
  const text =
    `${label(read, model)} fits only an earlier state, although it began after ` +
    `${label(missed, model)}.`;
  return { ...named(STALE_READ, text, found.positions), mayBe: [LOST_WRITE] };
}

const sessionWords = [
  ['read-your-writes', 'missed own write', 'wrote'],
  ['monotonic-reads', 'nonmonotonic read', 'read'],
] as const;

function brokenSession({ model, found }: WrongAnswer): Anomaly | null {
  if (model.access === undefined) return null;
  for (const [guarantee, name, verb] of sessionWords) {
    const { counterexample } = checkSession(found.core, model, [guarantee]);
    if (counterexample === undefined) continue;
    const involved = counterexample.core.filter(({ outcome }) => outcome === 'ok');
    const labels = involved.map((one) => label(one, model)).join(' and ');
    const text = `a client read an older value than it ${verb} before (${labels}).`;
    return named(name, text, found.positions);
  }
  return null;
}
