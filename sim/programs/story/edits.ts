/** What the replicas of a sync engine did, and when each had the edit that a violation names. */
import type { World } from '../../engine/index.ts';
import { entryText, isChange, replicasDriverOf, type Entry } from '../replicas/index.ts';
import type { Timeline } from './timeline.ts';

export function addEditLines(world: World, timeline: Timeline): void {
  const { violation, nodeIds } = world;
  const witness = violation?.invariant === 'workload/replicas' ? violation.witness : undefined;
  const { element = null } = (witness ?? {}) as { readonly element?: string | null };
  const journal = replicasDriverOf(world)?.journal ?? [];
  for (const [i, entry] of journal.entries()) {
    if (isImplied(entry, journal[i - 1], journal[i + 1])) continue;
    const text = entryText(entry);
    const isFact = element !== null && entry.element === element;
    if (text === null || (isChange(entry) && !isFact)) continue;
    const line = timeline.addOperation(entry.event, nodeIds.indexOf(entry.host), text);
    // The order of these lines matters, so none stands for later ones.
    Object.assign(line, { isFact, isFollowed: true });
  }
}

/** A call that returns at once needs only one line. */
function isImplied({ step, call, event }: Entry, before?: Entry, after?: Entry): boolean {
  if (call === 'open') return step === 'returns' && before?.event === event;
  return call === 'saved' && step === 'begins' && after?.event === event && after.call === call;
}
