/** The only real time that bounds a test: its option `time`, or the timeout of its runner. */
import { realMs, type RunnerTimeout } from '../support/io/index.ts';
import type { TimeLimit } from './find/budget.ts';

/** The time that is reserved for writing the files of a failure. */
const FOR_FILES_MS = 300;
/** This share of a timeout's rest stays for the report and for the rest of the test. */
const [RESERVE, MOST_RESERVE_MS] = [0.15, 10_000];

/** However slow the check of determinism was, it takes at most this share of `time`. */
const MOST_FOR_CHECK = 0.5;

/** A runner's timeout counts the check of determinism by itself. */
export function countingCheck(limit: TimeLimit | null, checkMs: number): TimeLimit | null {
  if (limit?.kind !== 'option') return limit;
  return { ...limit, usedMs: Math.min(checkMs, MOST_FOR_CHECK * limit.searchMs) };
}

/** The limit of a search that begins now, or null. */
export function timeLimitOf(
  timeUs: number | undefined,
  timeout: RunnerTimeout | null,
  requireAllRuns: boolean,
): TimeLimit | null {
  const timeMs = timeUs === undefined ? null : timeUs / 1000;
  const stated: TimeLimit | null =
    timeMs === null
      ? null
      : { kind: 'option', ms: timeMs, searchMs: timeMs - Math.min(FOR_FILES_MS, RESERVE * timeMs) };
  // A test that says how long it searches has a timeout to match.
  if (timeout === null || (timeout.isAssumed && (stated !== null || requireAllRuns))) return stated;
  const { ms, since, isAssumed } = timeout;
  const passedMs = realMs() - since;
  // A test that loads for most of the assumed timeout must have a longer one.
  const leftMs = isAssumed && passedMs > 0.7 * ms ? ms : ms - passedMs;
  const searchMs = leftMs - Math.min(RESERVE * leftMs, MOST_RESERVE_MS) - FOR_FILES_MS;
  if (stated !== null && stated.searchMs <= searchMs) return stated;
  return { kind: isAssumed ? 'assumed' : 'timeout', ms, searchMs, wantedMs: timeMs ?? 0 };
}
