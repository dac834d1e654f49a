/** Schism's own format: one JSON operation per line. */
import { inLongForm, toJson, type History, type Operation, type Value } from '../index.ts';
import { eachJson } from './json.ts';
import { wrongOperation } from './own-schema.ts';
import { guessModel, otherNames, OWN_MODEL } from './models.ts';
import type { LogEvent } from './pairing.ts';
import { type Problem, type ReadHistory, isFull } from './problem.ts';

/** The text that `readJsonLines` reads back. */
export function writeJsonLines(history: History): string {
  return history.map((operation) => `${toJson(operation)}\n`).join('');
}

/** Models that handle keys themselves. For the others, each key is a separate object. */
const withKeys: readonly string[] = ['map', 'append-string', 'counter', 'register', 'cas-register'];

/** Reads a history and reports every line that is not an operation. */
export function readJsonLines(text: string, asked?: string): ReadHistory {
  const isOwn = asked === OWN_MODEL;
  const problems: Problem[] = [];
  const found: { readonly line: number; readonly operation: Operation }[] = [];
  eachJson(text, problems, (line, value) => {
    const wrong = whatIsWrong(value);
    problems.push(...wrong.map((message) => ({ line, message })));
    if (wrong.length === 0) found.push({ line, operation: complete(value as Operation, isOwn) });
  });
  // Recorders may write lines in order of completion, or client by client.
  found.sort(({ operation: a }, { operation: b }) =>
    a.invokedAt < b.invokedAt ? -1 : Number(a.invokedAt > b.invokedAt),
  );
  const history = inSafeTime(found.map(({ operation }) => operation));
  const open = new Map<string, { readonly line: number; readonly until: number }>();
  for (const [index, operation] of history.entries()) {
    if (isFull(problems)) break;
    const overlap = overlapOf(operation, open, found[index]?.line ?? 1);
    if (overlap !== null) problems.push(overlap);
  }
  if (history.length === 0 && problems.length === 0) {
    problems.push({ line: 1, message: 'no operation found: expected one JSON object a line' });
  }
  const model = asked ?? guessOwn(history);
  if (model === null && problems.length === 0) {
    const message = 'the operations match no single model: name one with --model';
    problems.push({ line: 1, message });
  }
  const object = model === 'bank' && !knowsOpening(history) ? 'accounts' : model;
  const known = object === null ? null : (otherNames[object] ?? object);
  for (const { line, operation } of known === null || isOwn || problems.length > 0 ? [] : found) {
    const wrong = isFull(problems) ? null : wrongOperation(known ?? '', operation);
    if (wrong !== null) problems.push({ line, message: wrong });
  }
  problems.sort((a, b) => a.line - b.line);
  const hasKeys = history.some(({ input }) => 'key' in (input as object));
  const isKeyed = hasKeys && !isOwn && known !== null && !withKeys.includes(known);
  const rest = { isKeyed, isNullUnknown: false, quiescentAt: null, problems };
  return { format: 'json-lines', history, model, object: known, ...rest };
}

/** Fills in defaults. The time at which a client gave up does not bound when the effect happens. */
function complete(operation: Operation, isOwn: boolean): Operation {
  const { input, outcome, output, completedAt } = operation;
  if (outcome === 'info') return { ...operation, completedAt: null };
  if (outcome === 'fail') return { ...operation, completedAt: completedAt ?? null };
  if (isOwn) return operation;
  const isId = (input as { readonly type?: unknown }).type === 'generate';
  if (isId) return { ...operation, input: { ...(input as object), id: output } };
  const answer = inLongForm(input as object, output);
  return answer === output ? operation : { ...operation, output: answer };
}

/** In this format a queue is FIFO (vocabulary.ts). */
function guessOwn(history: History): string | null {
  const model = guessModel(history.map(asEvent));
  return model === 'unordered-queue' ? 'queue' : model;
}

function knowsOpening(history: History): boolean {
  return history.some(({ input }) => 'opening' in (input as object));
}

/** Makes times beyond 2^53, such as nanoseconds since 1970, relative to the first one. */
function inSafeTime(history: readonly Operation[]): Operation[] {
  type Time = number | bigint | null;
  const timesOf = ({ invokedAt, completedAt }: Operation): Time[] => [invokedAt, completedAt];
  const times = history.flatMap(timesOf);
  if (times.every((time) => typeof time !== 'bigint')) return [...history];
  let first: number | bigint = Infinity;
  for (const time of times) if (time !== null && time < first) first = time;
  const since = (time: Time): number => Number(BigInt(time ?? 0) - BigInt(first));
  return history.map((operation) => ({
    ...operation,
    invokedAt: since(operation.invokedAt),
    completedAt: operation.completedAt === null ? null : since(operation.completedAt),
  }));
}

const isTime = (value: unknown): value is number | bigint =>
  typeof value === 'number' || typeof value === 'bigint';

function whatIsWrong(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return ['expected an operation as JSON object'];
  const { client, input, invokedAt, outcome, completedAt } = value as Record<string, unknown>;
  const wrong: string[] = [];
  const expect = (holds: boolean, message: string): void => {
    if (!holds) wrong.push(message);
  };
  expect(typeof client === 'string', 'client: expected a string');
  expect(typeof input === 'object' && input !== null, 'input: expected an object with a type');
  expect(isTime(invokedAt), 'invokedAt: expected a number');
  expect(
    outcome === 'ok' || outcome === 'fail' || outcome === 'info',
    `outcome: expected ok, fail or info, not ${JSON.stringify(outcome)}`,
  );
  const isNumber = isTime(completedAt);
  expect(outcome !== 'ok' || isNumber, 'completedAt: expected a number, because the outcome is ok');
  expect(
    !isNumber || !isTime(invokedAt) || completedAt >= invokedAt,
    'completedAt: expected no earlier time than invokedAt',
  );
  return wrong;
}

/** A client has one operation open at a time; `info` ones may stay open beside later ones. */
function overlapOf(
  operation: Operation,
  open: Map<string, { readonly line: number; readonly until: number }>,
  line: number,
): Problem | null {
  const last = open.get(operation.client);
  if (operation.completedAt !== null) {
    open.set(operation.client, { line, until: operation.completedAt });
  }
  if (last === undefined || last.until <= operation.invokedAt) return null;
  const message =
    `client ${operation.client} invokes while its operation of line ${last.line} is open: ` +
    `expected invokedAt ${last.until} or later`;
  return { line, message };
}

function asEvent(operation: Operation, index: number): LogEvent {
  const input = operation.input as Record<string, unknown>;
  const isReported = operation.outcome === 'ok';
  const value = (input['type'] === 'txn' && !isReported ? input['ops'] : operation.output) as
    | Value
    | undefined;
  return {
    line: index + 1,
    position: index,
    process: operation.client,
    type: isReported ? 'ok' : 'info',
    f: String(input['type']),
    value,
    key: typeof input['key'] === 'string' ? input['key'] : undefined,
  };
}
