/** The result of `schism check` for one history, as text and as JSON. */
import {
  describeOperation,
  type CheckResult,
  type Counterexample,
  type Model,
  type TransactionModel,
  type TransactionResult,
} from '../../../invariants/history/index.ts';
import type { Operation } from '../../history/index.ts';
import type { Reason } from '../../reasons/index.ts';
import type { Session } from '../terminal/index.ts';
import type { ReadHistory } from '../../history/formats/index.ts';
import { spanOf } from './span.ts';

/** The output of `--json`. Fields may be added, but not removed. */
export function jsonOf(checked: Checked) {
  const { file, read, modelName, consistency, result, cpuMs, warnings, hint } = checked;
  const { verdict, algorithm, operations, configurations, counterexample, exhausted } = result;
  const strength = transactionResult(result);
  return {
    file,
    verdict,
    operations,
    configurations,
    cpuMs,
    counterexample:
      counterexample === undefined
        ? null
        : {
            name: counterexample.name,
            because: counterexample.because,
            minimal: counterexample.minimal,
            operations: counterexample.history.map((operation, place) => ({
              ...operation,
              position: counterexample.positions[place],
              ...spanOf(operation, read),
            })),
          },
    format: read.format,
    model: modelName,
    consistency,
    algorithm,
    ...(exhausted === undefined ? {} : { exhausted }),
    ...(warnings === undefined ? {} : { warnings }),
    ...(hint === undefined ? {} : { hint }),
    ...(result.anomalies === undefined ? {} : { anomalies: result.anomalies }),
    ...(strength === null ? {} : { strongest: strength.strongest }),
  };
}

/** The verdict, followed by the counterexample with one operation per line. */
export function textOf(checked: Checked, { paint }: Session): string {
  const { file, modelName, consistency, result, cpuMs } = checked;
  const { verdict, operations, configurations, algorithm, counterexample, exhausted } = result;
  const sign = {
    valid: paint.good(`${paint.yes} valid`),
    invalid: paint.bad(`${paint.no} invalid`),
    unknown: paint.warn(`${paint.open} unknown`),
  }[verdict];
  const effort = configurations > 0 ? `, ${configurations} configurations` : '';
  const how = `${operations} operations, ${cpuMs.toFixed(1)} ms, algorithm: ${algorithm}${effort}`;
  const lines = [`${sign}  ${file}  ${modelName} ${consistency} (${how})`];
  if (exhausted !== undefined) lines.push(`  reason: ${exhausted}`);
  for (const { message } of checked.warnings ?? []) lines.push(`  warning: ${message}`);
  const strength = strengthText(result);
  const { anomalies = [] } = result;
  if (anomalies.length > 0) lines.push(`  anomalies: ${anomalies.join(', ')}`);
  if (strength !== null) lines.push(`  ${strength}`);
  if (counterexample !== undefined) lines.push('', ...conflictLines(counterexample, checked));
  if (checked.hint !== undefined) lines.push('', `  ${checked.hint}`);
  return `${lines.join('\n')}\n`;
}

/** The most lines that are printed for each part of a counterexample; `--json` has all of them. */
const mostInConflict = 20;
const mostBeside = 6;

function conflictLines(
  { because, conflict, history, positions, minimal }: Counterexample,
  checked: Checked,
): string[] {
  const isInConflict = new Set(conflict);
  const lineOf = (operation: Operation): string => `    ${operationLine(operation, checked)}`;
  const isConflicting = (place: number): boolean => isInConflict.has(positions[place] ?? -1);
  const inConflict = history.filter((_, place) => isConflicting(place)).map(lineOf);
  const beside = history.filter((_, place) => !isConflicting(place)).map(lineOf);
  const size = inConflict.length;
  const what = size === 1 ? 'This operation' : `These ${size} operations`;
  const quality = minimal ? 'minimal' : 'not proven minimal';
  return [
    `  ${what} cannot be explained (${quality}; columns: client, start … end, operation):`,
    ...last(inConflict, mostInConflict),
    ...(beside.length === 0 ? [] : ['  related operations:', ...last(beside, mostBeside)]),
    '',
    ...because.slice(0, 1).map((sentence) => `  ${sentence}`),
    ...last(
      because.slice(1).map((sentence) => `  ${sentence}`),
      mostInConflict,
    ),
  ];
}

/** Keeps the last lines, because the impossible response is at the end. */
function last(lines: readonly string[], most: number): string[] {
  const left = lines.length - most;
  if (left <= 0) return [...lines];
  return [`    … ${left} earlier (--json lists all)`, ...lines.slice(left)];
}

/** Null unless the history consists of transactions. */
export function strengthText(result: CheckResult): string | null {
  const strongest = transactionResult(result)?.strongest;
  if (strongest === undefined) return null;
  const names = [strongest.plain, strongest.session, strongest.realtime];
  const holds = names.map((name) => name ?? 'nothing').join(', ');
  return `strongest level that holds (basic, per session, in real time): ${holds}`;
}

/** `c1   12 … 15   write 3` */
function operationLine(operation: Operation, { read, model }: Checked): string {
  const { start, end } = spanOf(operation, read);
  const when = `${start} … ${operation.outcome === 'info' ? '?' : end}`;
  const what = describeOperation(operation, asModel(model));
  const doubt = { ok: '', info: ' (may have happened, then or later)', fail: ' (failed)' }[
    operation.outcome
  ];
  return `${operation.client.padEnd(6)} ${when.padEnd(14)} ${what}${doubt}`;
}

function asModel(model: Checked['model']): Model | undefined {
  return typeof model === 'string' ? undefined : model;
}

function transactionResult(result: CheckResult): TransactionResult | null {
  return 'strongest' in result ? (result as TransactionResult) : null;
}

/** A history, the model that it was checked against, and the result. */
export interface Checked {
  readonly file: string;
  readonly read: ReadHistory;
  readonly model: Model | TransactionModel;
  readonly modelName: string;
  readonly consistency: string;
  readonly result: CheckResult;
  readonly warnings?: readonly Reason[];
  /** A flag that may change the verdict. */
  readonly hint?: string;
  /** CPU milliseconds to reach the verdict, excluding the counterexample. */
  readonly cpuMs: number;
}
