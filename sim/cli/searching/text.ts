/** The bounds of a search and the result of a shrink, in words. */
import { mayLie } from '../../scenario/index.ts';
import type { Hit } from './hit.ts';
import { hasPrograms, type SearchPlan } from './plan.ts';
import { count } from '../../story/index.ts';
import { number } from '../terminal/index.ts';

/** `  Shrunk 61 → 12 events (340 tries, 0.2 s); without any one of them nothing is violated` */
export function shrunkText(
  { before, steps, replays, isMinimal }: NonNullable<Hit['shrunk']>,
  seconds: number,
): string {
  const tries = `${number(replays)} tries, ${seconds.toFixed(1)} s`;
  const all = steps.length === 0 ? 'it is so in the first state' : 'each of them is needed';
  const least = isMinimal ? all : 'interrupted: the best so far';
  return `  Shrunk ${before} → ${count(steps.length, 'event')} (${tries}); ${least}`;
}

/** How far a run goes. */
export function boundsText(plan: Pick<SearchPlan, 'search' | 'subject'>): string {
  const { horizon, crashes, drops, duplicates, partitions, lies, operations, maxEpoch } =
    plan.search.scope;
  const told = mayLie(plan.subject.scenario.network_assumptions) ? `, ${lies} lies` : '';
  const hasPhases = plan.search.portfolio.arms.some(({ arm }) => arm.name.startsWith('phases'));
  return (
    `${horizon} events a run; ${crashes} crashes, ${drops} lost and ${duplicates} repeated ` +
    `messages, ${partitions} cuts${told}` +
    (hasPrograms(plan.subject) ? '' : `, ${operations} operations, epochs up to ${maxEpoch}`) +
    (hasPhases ? '; phases go further' : '')
  );
}
