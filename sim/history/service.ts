/** The rate at which clients were served before and during an outage. */
import type { ClientHistory } from './recorder.ts';

interface OutageTimes {
  /** When the run's first outage began. Before a later one, clients may still be recovering. */
  readonly firstUs: number;
  readonly fromUs: number;
  readonly toUs: number;
}

/**
 * Confirmed operations per second: in the second half of an outage, because the first is for
 * recovery, and in as long a time before the first outage.
 */
export function serviceRates(
  history: ClientHistory,
  { firstUs, fromUs, toUs }: OutageTimes,
): { readonly before: number; readonly during: number } {
  const rateUntil = (endUs: number): number => {
    const startUs = Math.max(0, endUs - (toUs - fromUs) / 2);
    const confirmed = history.filter(
      ({ outcome, completedAt: at }) =>
        outcome === 'ok' && at !== null && at >= startUs && at < endUs,
    );
    return confirmed.length === 0 ? 0 : (1_000_000 * confirmed.length) / (endUs - startUs);
  };
  return { before: rateUntil(firstUs), during: rateUntil(toUs) };
}
