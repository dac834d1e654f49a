/**
 * Performs the plan of a light world in the engine, whose verdict alone counts. It skips what is
 * impossible there, so any plan gives a run that the scenario allows.
 */
import { EventKind, eventIdentity, keptContentHash, mayHappen } from '../../engine/index.ts';
import { oddityIn, overdueBefore, timed, timerId } from '../../engine/index.ts';
import type { AnyMessage, FaultAction, PendingEvent, Plain, World } from '../../engine/index.ts';
import type { Played, SearchContext, Watch } from '../search-strategy.ts';
import { completeWrites, pendingIn } from './pending.ts';
import { stepsOf, type Envelope, type Plan, type PlanStep } from './plan.ts';

/** A lease may renew itself whenever it ends, so only this many events come before a step. */
const MOST_OVERDUE = 1000;

/** `number` is the run seed from whose initial world the origin was made. */
export function confirm(context: SearchContext, number: number, plan: Plan, watch?: Watch): Played {
  const world = context.copy(number, timed);
  const before = world.counters.events;
  watch?.(world);
  completeWrites(world);
  for (const step of stepsOf(plan)) {
    if (world.violation !== null || world.isBeyondBounds) break;
    performStep(world, step);
    completeWrites(world);
  }
  return {
    events: world.counters.events - before,
    violation: world.violation ?? world.finish(),
    world,
    worldSeed: context.worldSeedOf(number),
  };
}

function performStep(world: World, step: PlanStep): void {
  const { nodeIds } = world;
  switch (step.kind) {
    case 'message': {
      if (!world.isByzantine(step.from)) return perform(world, eventOf(world, step));
      const message = `${nodeIds[step.to]}<-${nodeIds[step.from]}`;
      const instead = step.message as unknown as Plain;
      return perform(world, inject(world, { kind: 'lie', how: 'invent', message, instead }));
    }
    case 'timer': {
      const timer = world.nodes[step.node]?.timers.get(timerId(step.name, step.key));
      if (timer?.armed === true) perform(world, world.schedule.timerEvent(timer));
      return;
    }
    case 'client':
      return perform(world, clientEventOf(world, step.event));
    case 'request': {
      const { kind, node, command } = step;
      const request = inject(world, { kind, node: nodeIds[node], command });
      if (!world.isByzantine(node)) perform(world, request);
      return;
    }
    case 'crash':
    case 'restart':
      inject(world, { kind: step.kind, nodes: nodeIds.slice(step.node, step.node + 1) });
  }
}

/** Returns the message or request that the fault has added, if any. */
function inject(world: World, action: FaultAction): PendingEvent | undefined {
  const fault = world.scheduleFault(world.now, action);
  world.perform(fault);
  const isAdded = ({ id, kind }: PendingEvent): boolean =>
    id > fault.id && (kind === EventKind.message || kind === EventKind.request);
  return pendingIn(world, isAdded)[0];
}

/** Expired leases, and earlier messages on a FIFO link, come first. */
function perform(world: World, event: PendingEvent | undefined): void {
  if (event === undefined) return;
  for (let left = MOST_OVERDUE; left > 0 && world.violation === null; left--) {
    if (!world.schedule.has(event) || !mayHappen(world, event)) return;
    const overdue = overdueBefore(world, event);
    world.perform(overdue ?? event);
    if (overdue === null) return;
  }
}

function clientEventOf(world: World, planned: PendingEvent): PendingEvent | undefined {
  const identity = eventIdentity(world, planned);
  const equal = pendingIn(
    world,
    (event) =>
      event.kind === planned.kind &&
      mayHappen(world, event) &&
      eventIdentity(world, event) === identity,
  );
  return equal.find(({ at }) => at === planned.at) ?? equal[0];
}

/** The same message, or else the most similar one on its link. */
function eventOf(world: World, { from, to, message, at }: Envelope): PendingEvent | undefined {
  const similar = pendingIn(
    world,
    (event) =>
      event.kind === EventKind.message &&
      event.from === from &&
      event.actor === to &&
      (event.payload as AnyMessage).type === message.type,
  );
  const punctual = similar.filter((event) => event.at === at);
  const candidates = punctual.length > 0 ? punctual : similar;
  // Nothing has checked the planned message, and a cyclic one has no hash.
  if (candidates.length <= 1 || oddityIn(message, 'the message') !== null) return candidates[0];
  const hash = keptContentHash(message);
  const isEqual = ({ payload }: PendingEvent): boolean =>
    keptContentHash(payload as object) === hash;
  return candidates.find(isEqual) ?? candidates[0];
}
