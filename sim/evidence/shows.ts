/** Whether the runs have shown what the scenario states as its point. */
import { namesIn, type Tally } from '../engine/index.ts';
import { reason, type Reason } from '../reasons/index.ts';
import type { Scenario } from '../scenario/index.ts';
import { featuresOf } from './features.ts';

/** How many items of `shows` the best run has. One run with all of them suffices. */
function mostShown(tally: Readonly<Tally>): number {
  return Math.max(0, ...namesIn(tally, 'shown').map(Number));
}

export function lacksShows({ shows = [] }: Scenario, tally: Readonly<Tally>): boolean {
  return mostShown(tally) < shows.length;
}

/** Names the first item of `shows` that the best run lacks. */
export function showsReasons(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const { shows = [] } = scenario;
  const reached = mostShown(tally);
  const missing = shows[reached];
  if (missing === undefined) return [];
  const shown = shows.slice(0, reached);
  const after = shown.includes(missing) ? 'again after' : 'after';
  const when = shown.length === 0 ? 'at all' : `${after} ${shown.join(', then ')}`;
  return [reason('not-shown', { missing, shown, shows, when }, featuresOf(scenario, tally))];
}

/** The warning of a search that does not look for the scenario's `shows`. */
export function unsoughtShows({ shows = [], seeksShows, programs }: Scenario): Reason[] {
  if (shows.length === 0 || seeksShows) return [];
  const remedy =
    programs === undefined
      ? 'to search for it, remove `seed` or `expect`'
      : 'for programs, search with a `sometimes` rule';
  return [reason('shows-not-sought', { remedy })];
}
