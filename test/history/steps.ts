/** Short histories whose times are written out. */
import type { ClientHistory } from '../../sim/history/index.ts';

/** A result of `info` or `fail` is that outcome. */
export type TimedStep = readonly [from: number, to: number, input: object, result?: unknown];

/** Step i belongs to the client c(i + 1). */
export function timedHistory(steps: readonly TimedStep[]): ClientHistory {
  return steps.map(([from, to, input, output = null], i) => {
    const call = { client: `c${i + 1}`, input, invokedAt: from, invokeEvent: from };
    if (output === 'info') return { ...call, outcome: 'info', completedAt: null };
    const end = { ...call, completedAt: to, completeEvent: to };
    return output === 'fail' ? { ...end, outcome: 'fail' } : { ...end, outcome: 'ok', output };
  }) as ClientHistory;
}

/** A transaction whose steps are written with their results. */
export function txn(from: number, to: number, ops: unknown[][], end?: string): TimedStep {
  const asked = ops.map(([f, key, value]) => [f, key, f === 'r' ? null : value]);
  return [from, to, { type: 'txn', ops: asked }, end ?? ops];
}
