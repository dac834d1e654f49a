/** Converts a schedule to the steps that `runPrefix` performs at the start of a run. */
import {
  actorName,
  byAge,
  eventIdentity,
  EventKind,
  eventLabel,
  eventStem,
  expireLeases,
  findPending,
  isWork,
  mayHappen,
  takeSteps,
  type PendingEvent,
  type PrefixStep,
  type World,
} from '../../engine/index.ts';
import { awaitCondition, holds, type Condition, type Fault } from '../../faults/index.ts';
import type { RequestFault } from '../../faults/index.ts';
import { formatDuration } from '../../support/values/index.ts';
import type { ScriptStep } from '../schema/script-grammar.ts';
import { nearest } from '../suggest.ts';
import { RETIRED_HASHES } from '../retired.ts';

/**
 * Returns the steps, followed by one that releases held messages. Each step returns null, or the
 * reason why it cannot be performed. `run` steps follow virtual time and stop at `untilUs`.
 */
export function scriptSteps(steps: readonly ScriptStep[], untilUs: number): PrefixStep[] {
  const prefix = steps.map(
    (step): PrefixStep =>
      (world) =>
        performStep(world, step, world.readyAt + untilUs),
  );
  if (steps.some(({ type }) => type === 'hold')) prefix.push(release);
  return prefix;
}

function release(world: World): null {
  world.schedule.releaseHeld(world.now);
  return null;
}

function performStep(world: World, step: ScriptStep, untilUs: number): string | null {
  switch (step.type) {
    case 'fault':
      return performNow(world, step.fault);
    case 'run':
      if (step.isSkipped === true) return skip(world, step.forUs);
      runUntilTime(world, Math.min(untilUs, world.now + step.forUs));
      return null;
    case 'run-until':
      return runUntil(world, step.condition, untilUs);
    case 'perform':
    case 'hold':
    case 'drop':
    case 'duplicate': {
      const event = findAfterWork(world, step.event) ?? findRevised(world, step.event);
      if (world.violation !== null) return null;
      if (event === null)
        return expired.get(world)?.delete(step.event) ? null : notPending(world, step.event);
      return actOn(world, step.type, event);
    }
  }
}

/** Work may begin further work without end. */
const MOST_WORK = 1000;

/**
 * A schedule may leave out the background work and the syncs of a class. They end when a step needs
 * that.
 */
function findAfterWork(world: World, name: string): PendingEvent | null {
  for (let left = MOST_WORK; left > 0 && world.violation === null; left--) {
    const event = findPending(world, name);
    if (event !== null) return event;
    const work = workBefore(world, name);
    if (work === undefined) break;
    world.perform(work);
  }
  return null;
}

/** The next work or sync that the named event may be waiting for. */
function workBefore(world: World, name: string): PendingEvent | undefined {
  const [receiver, sender] = name.replace(/\s.*/, '').split('<-');
  const pending: PendingEvent[] = [];
  world.schedule.each((one) => {
    if (one.kind === EventKind.disk && mayHappen(world, one)) pending.push(one);
  });
  const work = pending.sort(byAge).find(isWork);
  if (!world.config.disk.syncsSingly) return work;
  const sync = pending.find((one) => eventStem(world, one) === `${sender ?? receiver} disk`);
  // No work can send a message while its sender waits for a synchronous write.
  if (sync && sender !== undefined && world.nodes[sync.actor]?.disk.blocked) return sync;
  return work ?? sync;
}

/** A hash saved by an earlier version cannot match, so ignore it if only one event fits. */
function findRevised(world: World, name: string): PendingEvent | null {
  const [, stem = '', type = ''] = /^(\S+ (\S+))#[0-9a-f]{8}$/.exec(name) ?? [];
  const isRetired = RETIRED_HASHES.get(world.protocol.name)?.includes(type) === true;
  const oldest = isRetired ? findPending(world, stem) : null;
  if (oldest === null) return null;
  let isAlone = true;
  world.schedule.each((event) => {
    if (eventStem(world, event) !== stem) return;
    isAlone &&= eventIdentity(world, event) === eventIdentity(world, oldest);
  });
  return isAlone ? oldest : null;
}

function actOn(
  world: World,
  action: 'perform' | 'hold' | 'drop' | 'duplicate',
  event: PendingEvent,
): string | null {
  switch (action) {
    case 'perform':
      performAfterLeases(world, event);
      return null;
    case 'hold':
      world.schedule.hold(event);
      return null;
    case 'drop':
    case 'duplicate': {
      // Performing it as a fault makes it an event, so the trace records it and can replay it.
      const kind = action === 'drop' ? 'lose' : 'repeat';
      return performNow(world, { kind, message: eventIdentity(world, event) });
    }
  }
}

/** The lease timers that fired without a step. A later step that names one is already done. */
const expired = new WeakMap<World, Set<string>>();

/**
 * A lease ends before the later events of its node, even if the schedule leaves its timer out. A
 * node without steps is paused, as the schedule says.
 */
function performAfterLeases(world: World, event: PendingEvent): void {
  const leases = expireLeases(world, event, { isLocal: true });
  const fired = leases.map((lease) => eventStem(world, lease));
  if (fired.length > 0) {
    expired.set(world, new Set([...(expired.get(world) ?? []), ...fired]));
    if (world.violation !== null || !world.schedule.has(event) || !mayHappen(world, event)) return;
  }
  world.perform(event);
}

function performNow(world: World, fault: Fault): string | null {
  const timer = fault.kind === 'expire' ? `${fault.node} ${fault.timer}` : null;
  if (timer !== null && findPending(world, timer) === null) return notPending(world, timer);
  if (fault.kind === 'request') return sendRequest(world, fault);
  world.perform(world.scheduleFault(world.now, fault));
  return null;
}

function sendRequest(world: World, { isInFlight, ...fault }: RequestFault): null {
  world.perform(world.scheduleFault(world.now, fault));
  if (isInFlight === true || world.violation !== null) return null;
  // A scheduled request reaches the node immediately. A node that is down never sees it.
  const request = findPending(world, `${fault.node}<-script ${fault.command.type}`);
  if (request !== null) performAfterLeases(world, request);
  return null;
}

function skip(world: World, us: number): null {
  world.now += us;
  return null;
}

/**
 * Performs events in the order of virtual time, up to and including those at `untilUs`. Returns
 * false if the world's count of events has reached `lastEvent` before that.
 */
function runUntilTime(world: World, untilUs: number, lastEvent = Infinity): boolean {
  const isCut = (): boolean => world.violation === null && world.counters.events >= lastEvent;
  takeSteps(world.protocol, () => {
    if (world.violation !== null || isCut()) return false;
    const event = world.next();
    if (event === null || world.nextTime() > untilUs) return false;
    world.perform(event);
    return true;
  });
  if (isCut()) return false;
  if (world.violation === null) world.now = Math.max(world.now, untilUs);
  return true;
}

function runUntil(world: World, condition: Condition, untilUs: number): string | null {
  const wait = awaitCondition(world, condition);
  let actor = -1;
  while (world.violation === null && !holds(world, condition, wait, actor)) {
    const event = world.next();
    if (event === null) return 'no events are left, and the condition does not hold';
    if (world.nextTime() > untilUs) {
      return `the condition does not hold before ${formatDuration(untilUs)}, the end of the run`;
    }
    actor = event.actor;
    world.perform(event);
  }
  return null;
}

/** The number of pending events that an error message lists. */
const LISTED = 6;

function notPending(world: World, name: string): string {
  const words = name.split(/\s+/);
  const receiver = words[0]?.split('<-')[0];
  const events: PendingEvent[] = [];
  world.schedule.each((event) => {
    if (mayHappen(world, event)) events.push(event);
  });
  events.sort((a, b) => a.id - b.id);
  const stems = events.map((event) => eventStem(world, event));
  const stem = words.slice(0, 2).join(' ').replace(/#.*$/, '');
  const near = stems.includes(stem) ? null : nearest(stem, stems);
  const hint = near === null ? '' : `; did you mean "${near}"?`;
  const own = events.filter(({ actor }) => actorName(world, actor) === receiver);
  const labels = own.map((event) => eventLabel(world, event));
  const shown = labels.slice(0, LISTED).join(' · ');
  const more = labels.length > LISTED ? ` · and ${labels.length - LISTED} more` : '';
  const pending = labels.length === 0 ? 'nothing' : `${shown}${more}`;
  return `"${name}" is not pending${hint}; pending at ${receiver}: ${pending}`;
}
