/** A search goes on after a run that reaches a limit of Schism, unless many runs do. */
import { NotSimulatedError } from '../../engine/index.ts';
import { BATCH } from '../../search/index.ts';
import { number, type RunError } from '../../support/io/index.ts';

export interface LimitedRun {
  readonly run: number;
  readonly error: RunError;
}

/** A run at a limit may take half a minute, which the budget of work does not count. */
export const MOST_LIMITED_RUNS = 20;
/** If a search begins with this many, the limit hardly depends on the faults. */
const MOST_AT_START = 3;

/** A function that never returns ends the search, because it must be fixed before all else. */
export function isLimit(error: unknown): boolean {
  if (!(error instanceof NotSimulatedError) || 'endlessFunction' in error.data) return false;
  return ['limit', 'storm'].includes(error.reason);
}

export function limitedRun(run: number, error: RunError): LimitedRun {
  // The run's objects may fill the heap, and an error holds them until its stack has been read.
  void (error.cause as Error).stack;
  return { run, error };
}

/**
 * Whether the last of these runs ends the search at once. Only the runs of its own batch count,
 * because the thread that performs a batch knows no others. The search has begun at `from`.
 */
export function endsSearch(limited: readonly LimitedRun[], from = 0): boolean {
  const last = limited.at(-1)?.run ?? from;
  const inBatch = limited.filter(({ run }) => run >= last - ((last - from) % BATCH)).length;
  return inBatch >= (inBatch === last + 1 - from ? MOST_AT_START : MOST_LIMITED_RUNS);
}

/** The first of the limited runs among these `runs`. Its error gets both numbers. */
export function firstLimit(limited: readonly LimitedRun[], runs: number): LimitedRun | null {
  const [first = null] = limited;
  if (first === null || runs === 1) return first;
  Object.assign(first.error.data, { runs, runsAtLimit: limited.length });
  first.error.message += `\n${limitedRunsText(first.error.data)}`;
  return first;
}

/** Empty if the error is that of a single run. */
export function limitedRunsText({ runs, runsAtLimit }: RunError['data']): string {
  if (runs === undefined || runsAtLimit === undefined) return '';
  return `${number(runsAtLimit)} of ${number(runs)} runs reached a limit`;
}
