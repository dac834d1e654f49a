/** Which lines may change places without changing what any node saw. */
import { EventKind } from '../../../engine/index.ts';
import { isOnMessage, type Group, type Step } from './step.ts';

function affectsAll({ kind, actors, content, fault }: Step): boolean {
  const hasEffect = kind === EventKind.fault && content !== '';
  return hasEffect && actors.length === 0 && !isOnMessage(fault);
}

/** The sender of a message that a fault alters, copies or drops is not known here. */
function mayFollowAnySend({ fault }: Step): boolean {
  return fault?.kind !== 'request' && isOnMessage(fault);
}

export function dependsOn(later: Group, earlier: Group): boolean {
  return later.steps.some((step) =>
    earlier.steps.some(
      (before) =>
        step.cause === before.event ||
        affectsAll(step) ||
        affectsAll(before) ||
        mayFollowAnySend(step) ||
        step.actors.some((actor) => before.actors.includes(actor)),
    ),
  );
}

/** Whether the line at `earlier` can move down to just before `place`. */
export function canJoin(groups: readonly Group[], earlier: number, place: number): boolean {
  const moved = groups[earlier] as Group;
  return !groups.slice(earlier + 1, place).some((between) => dependsOn(between, moved));
}

export function joined(groups: readonly Group[], main: Step): Group {
  const steps = groups.flatMap((group) => group.steps).toSorted((a, b) => a.event - b.event);
  return { steps, main };
}
