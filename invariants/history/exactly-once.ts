/** Exactly once: no request takes effect twice, however often it was sent. */
import type { Command } from '../../sim/engine/index.ts';
import type { ClientHistory } from '../../sim/history/index.ts';
import { APPLIED_TWICE, SUM_TOO_HIGH } from './names/anomaly.ts';
import type { CheckResult } from './result.ts';
import type { OperationsKind } from './requirements.ts';
import { clientText } from './explain.ts';

type ClientOperation = ClientHistory[number];

/**
 * A black-box check for effects that can be counted in reads: an appended token occurs at most
 * once, and a counter never exceeds the sum of all requested adds. For other operations the verdict
 * is `unknown`. O(n log n + length of the values).
 */
export function checkExactlyOnce(history: ClientHistory, kind: OperationsKind): CheckResult {
  const base = { algorithm: 'counting', operations: history.length, configurations: 0 };
  if (kind !== 'append' && kind !== 'counter' && kind !== 'list-append') {
    const exhausted = `the effects of ${kind} operations cannot be counted`;
    return { ...base, verdict: 'unknown', exhausted };
  }
  const find = kind === 'counter' ? tooMuch(history) : repeated(history);
  for (const [position, operation] of history.entries()) {
    if (operation.outcome !== 'ok') continue;
    const found = find(operation);
    if (found === null) continue;
    const positions = [...found.writers, position].sort((a, b) => a - b);
    const involved = positions.map((index) => history[index] as ClientOperation);
    const conflict = positions;
    const minimal = true;
    const counterexample = {
      name: kind === 'counter' ? SUM_TOO_HIGH : APPLIED_TWICE,
      because: [found.because],
      history: involved,
      positions,
      conflict,
      core: involved,
      minimal,
    };
    return { ...base, verdict: 'invalid', counterexample };
  }
  return { ...base, verdict: 'valid' };
}

interface Found {
  readonly because: string;
  /** The positions of the operations whose effect was duplicated. */
  readonly writers: readonly number[];
}

type Find = (read: ClientOperation) => Found | null;

/** Finds a token or element that occurs twice in a read. */
function repeated(history: ClientHistory): Find {
  return ({ client, output }) => {
    for (const elements of listsIn(output)) {
      const seen = new Set<unknown>();
      for (const element of elements) {
        if (!seen.has(element)) {
          seen.add(element);
          continue;
        }
        const writer = history.findIndex(({ input }) => writes(input, element));
        const what = JSON.stringify(element);
        const because = `${clientText(client)} read ${what} twice, though it was written once`;
        return { because, writers: writer < 0 ? [] : [writer] };
      }
    }
    return null;
  };
}

/** Finds a read that exceeds the sum of all adds invoked before it returned. */
function tooMuch(history: ClientHistory): Find {
  /** By key, in order of invocation: the time and the running sum of the adds. */
  const asked = new Map<unknown, { readonly at: number; readonly sum: number }[]>();
  for (const { input, outcome, invokedAt } of history) {
    if (input.type !== 'add' || outcome === 'fail') continue;
    const sums = asked.get(input['key']) ?? [];
    asked.set(input['key'], sums);
    const before = sums[sums.length - 1]?.sum ?? 0;
    sums.push({ at: invokedAt, sum: before + Math.max(0, Number(input['by'] ?? 1)) });
  }
  return (read) => {
    const { client, input, output, completedAt } = read;
    if (typeof output !== 'number') return null;
    const until = completedAt ?? Infinity;
    const most = asked.get(input['key'])?.findLast(({ at }) => at <= until)?.sum ?? 0;
    if (output <= most) return null;
    const writers = history.flatMap((other, position) => {
      const isAdd = other.input.type === 'add' && other.input['key'] === input['key'];
      return isAdd && other !== read && other.invokedAt <= until ? [position] : [];
    });
    return {
      because: `${clientText(client)} saw ${output}, though at most ${most} was ever added`,
      writers,
    };
  };
}

/**
 * The lists in a result: the tokens of a string (each ends with `;`), or the lists that a
 * transaction read.
 */
function listsIn(output: unknown): readonly (readonly unknown[])[] {
  if (typeof output === 'string') return [output.match(/[^;]+;/g) ?? []];
  if (!Array.isArray(output)) return [];
  return output.flatMap((step: unknown) => {
    const isRead = Array.isArray(step) && step[0] === 'r' && Array.isArray(step[2]);
    return isRead ? [step[2] as unknown[]] : [];
  });
}

function writes(command: Command, element: unknown): boolean {
  const { type, value, ops } = command;
  if (type === 'append' || type === 'put') return value === element;
  if (!Array.isArray(ops)) return false;
  return ops.some((step) => Array.isArray(step) && step[0] === 'append' && step[2] === element);
}
