/** Reduces the sites at which threads are interrupted. */
import { ALL_THREADS, EVERY_VISIT, type MachinePlan } from '../../scenario/index.ts';
import type { Work } from '../../engine/index.ts';
import type { Replayer } from './replayer.ts';

/** How many sites are tried alone at a time, and the share of the budget that this may take. */
const [TRIED_ALONE, SHARE] = [12, 0.5];

/**
 * A site that pauses at every visit fails with far fewer requests than one that pauses at random,
 * so this comes before they are removed. `sites` begins with the latest.
 */
export function* shrinkSites<Site extends { readonly nth: number }>(
  sites: Site[],
  acceptsOnly: (some: readonly Site[]) => Work<boolean>,
  replayer: Replayer,
): Work<void> {
  const always = (some: Site[]) => some.map((site) => ({ ...site, nth: site.nth + EVERY_VISIT }));
  function* acceptsOne(some: Site[]): Work<boolean> {
    for (const site of some.slice(0, TRIED_ALONE))
      if (!replayer.mustStop(SHARE) && (yield* acceptsOnly(always([site])))) return true;
    return false;
  }
  if (sites.length === 0 || (yield* acceptsOne(sites))) return;
  const kept = yield* replayer.fewest(sites, acceptsOnly, { share: SHARE });
  if (yield* acceptsOne(kept.filter((site) => sites.indexOf(site) >= TRIED_ALONE))) return;
  if (kept.length > 1) yield* acceptsOnly(always(kept));
}

/** Whether each pause of the plan stops all threads of its host. */
export function isOnlyDelay({ interruptions }: MachinePlan): boolean {
  if (typeof interruptions !== 'object') return false;
  return Object.values(interruptions).every((sites) => sites.includes(ALL_THREADS));
}

/**
 * The same pauses, but no thread runs during them. A failure that survives this needs only
 * their delay. Null if the plan lists no sites, or has this form already.
 */
export function withAllThreads(plan: MachinePlan): MachinePlan | null {
  const { interruptions } = plan;
  if (typeof interruptions !== 'object' || isOnlyDelay(plan)) return null;
  const hosts = Object.entries(interruptions).map(([host, sites]) => [
    host,
    [...sites, ALL_THREADS],
  ]);
  return { ...plan, interruptions: Object.fromEntries(hosts) as typeof interruptions };
}
