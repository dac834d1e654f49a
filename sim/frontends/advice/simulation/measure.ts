/** Measures one simulated run from the clients' point of view. */
import type { Command, Observer, SendRecord } from '../../../engine/index.ts';
import { Recorder, type ClientHistory } from '../../../history/index.ts';
import type { Prepared } from '../../../scenario/index.ts';
import { runScenario, type RunObserver } from '../../../trace/index.ts';

/** A successful operation: the times of its first attempt and of its reply, in milliseconds. */
interface Served {
  readonly invokedMs: number;
  readonly answeredMs: number;
}

export interface Measured {
  /** Sorted by reply time. */
  readonly served: readonly Served[];
  /** The number of successful operations that were not reads. */
  readonly updates: number;
  /** The number of operations that failed or were still in flight. */
  readonly unserved: number;
  /** The number of messages between nodes. */
  readonly messages: number;
  /** The number of faults that had a target and were injected. */
  readonly faults: number;
  readonly endMs: number;
  readonly events: number;
  readonly verdicts: readonly { readonly id: string; readonly outcome: string }[];
  /** The violated invariant and its message, or null. */
  readonly violation: string | null;
}

/** Runs `prepared` to its end. It must not have started yet, and must record a history. */
export function measure(prepared: Prepared, more: readonly RunObserver[] = []): Measured {
  const { nodes } = prepared.world;
  let messages = 0;
  let faults = 0;
  const counter: Observer = {
    afterEvent() {},
    onSend({ from, to }: SendRecord) {
      if (from < nodes && to < nodes) messages++;
    },
    onFault() {
      faults++;
    },
  };
  const { verdicts, virtualUs, events, violation } = runScenario(prepared, {
    observers: [counter, ...more],
  });
  const history = historyOf(prepared);
  const served = servedOf(history);
  return {
    served,
    updates: history.filter(({ outcome, input }) => outcome === 'ok' && !isRead(input)).length,
    unserved: history.length - served.length,
    messages,
    faults,
    endMs: virtualUs / 1000,
    events,
    verdicts,
    violation: violation === null ? null : `${violation.invariant}: ${violation.message}`,
  };
}

function isRead({ type, ops }: Command): boolean {
  if (type !== 'txn') return type === 'get' || type === 'balances';
  return Array.isArray(ops) && ops.every((step) => Array.isArray(step) && step[0] === 'r');
}

function historyOf({ world }: Prepared): ClientHistory {
  const history = world.clients?.history;
  return history instanceof Recorder ? history.history() : [];
}

function servedOf(history: ClientHistory): Served[] {
  return history
    .flatMap(({ outcome, invokedAt, completedAt }) =>
      outcome === 'ok' && completedAt !== null
        ? [{ invokedMs: invokedAt / 1000, answeredMs: completedAt / 1000 }]
        : [],
    )
    .toSorted((a, b) => a.answeredMs - b.answeredMs);
}

/** The nearest-rank percentile for a `share` between 0 and 1, or null if there are no values. */
export function percentile(values: readonly number[], share: number): number | null {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? null;
}

/** An interval without a successful reply, in milliseconds. */
interface Gap {
  readonly from: number;
  readonly to: number;
}

/** The gaps between consecutive successes, and from the last success to the end of the run. */
function gapsOf({ served, endMs }: Measured): Gap[] {
  return served.map(({ answeredMs }, i) => ({
    from: answeredMs,
    to: served[i + 1]?.answeredMs ?? endMs,
  }));
}

/**
 * The share of time after the first success that lies outside gaps longer than `clientTimeoutMs`.
 * Returns 0 if nothing succeeded.
 */
export function availability(measured: Measured, clientTimeoutMs: number): number {
  const gaps = gapsOf(measured);
  const total = gaps.reduce((sum, { from, to }) => sum + to - from, 0);
  if (total <= 0) return 0;
  const lost = gaps
    .map(({ from, to }) => to - from)
    .filter((length) => length > clientTimeoutMs)
    .reduce((sum, length) => sum + length, 0);
  return 1 - lost / total;
}

/**
 * The longest gap that overlaps an interval, or 0. An operation that was in flight at `from` does
 * not end a gap, because its reply may have been sent before the fault.
 */
export function longestPause(measured: Measured, from: number, to: number): number {
  const served = measured.served.filter((one) => one.answeredMs <= from || one.invokedMs >= from);
  const touching = gapsOf({ ...measured, served }).filter((gap) => gap.to > from && gap.from < to);
  return Math.max(0, ...touching.map((gap) => gap.to - gap.from));
}

/** Counts the operations that started and succeeded within an interval. */
export function servedWithin({ served }: Measured, from: number, to: number): number {
  return served.filter(({ invokedMs, answeredMs }) => invokedMs >= from && answeredMs <= to).length;
}
