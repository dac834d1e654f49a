/** Writes a shrunk run as a scenario's `schedule`. */
import {
  byAge,
  eventIdentity,
  eventLabel,
  EventKind,
  eventStem,
  findPending,
  isWork,
  takeSteps,
} from '../../engine/index.ts';
import type { PendingEvent, Request, World } from '../../engine/index.ts';
import { writeFault, type Fault, type RequestFault, type WrittenStep } from '../../faults/index.ts';
import { findOldest, giveInputs, wantedOf, type Step } from '../../trace/index.ts';
import { formatDuration } from '../../support/values/index.ts';

/**
 * Performs the steps in a fresh world and gives each event its shortest unambiguous name: the stem,
 * else the label, else the identity. Null if a step has no such name, because it is one of several
 * equal messages but not the oldest.
 *
 * The plain form is easier to read, but its run may differ. In the exact form, a fault that was due
 * later keeps its time, and a scripted request keeps its number and the step that sends it.
 */
export function scheduleOf(
  world: World,
  steps: readonly Step[],
  isExact = false,
): readonly WrittenStep[] | null {
  const written: WrittenStep[] = [];
  let next = 0;
  let isNamed = true;
  takeSteps(world.protocol, () => {
    if (next === steps.length || world.violation !== null) return false;
    isNamed = write(next++);
    return isNamed;
  });
  return isNamed ? written : null;

  /** Performs and writes one step. False if it has no name. */
  function write(i: number): boolean {
    world.next();
    const { fault, identity, nth, notBefore = 0 } = steps[i] as Step;
    if (notBefore > world.now) written.push(`skip ${formatDuration(notBefore - world.now)}`);
    giveInputs(world, { notBefore });
    const wanted = wantedOf(world, identity);
    const event = wanted === null ? null : findOldest(world, wanted, nth);
    if (fault !== undefined) {
      const line = faultLine(world, fault as Fault);
      if (line === null) return false;
      if (isExact && event !== null && event.at > world.now)
        written.push(`skip ${formatDuration(event.at - world.now)}`);
      // The plain form has a request where it arrives, because a schedule delivers it at once.
      if (fault.kind !== 'request') written.push(line);
      else if (isExact) written.push(writeFault({ ...(fault as RequestFault), isInFlight: true }));
      world.perform(event ?? world.scheduleFault(world.now, fault));
    } else if (event === null) {
      return false;
    } else {
      const line =
        !isExact && isHandedOver(event) ? requestLine(world, event) : stepName(world, event);
      if (line === null) return false;
      if (isExact && notBefore === 0 && arrivesAtOnce(world, event)) {
        written.splice(-1, 1, writeFault(steps[i - 1]?.fault as Fault));
      } else written.push(line);
      world.perform(event);
    }
    return true;
  }
}

/** Whether the step before has sent this request, and a plain `request` would deliver it too. */
function arrivesAtOnce(world: World, event: PendingEvent): boolean {
  if (!isHandedOver(event) || event.cause !== world.eventIndex) return false;
  return findPending(world, eventStem(world, event)) === event;
}

/** The scripted requests that the plain form omits because they have not arrived yet. */
export function requestsInFlight(world: World): WrittenStep[] {
  const requests: PendingEvent[] = [];
  world.schedule.each((event) => {
    if (isHandedOver(event) && world.nodes[event.actor]?.status === 'up') requests.push(event);
  });
  return requests.toSorted(byAge).map((event) => requestLine(world, event));
}

function isHandedOver({ kind, from }: PendingEvent): boolean {
  return kind === EventKind.request && from < 0;
}

function faultLine(world: World, fault: Fault): WrittenStep | null {
  if (fault.kind !== 'lose' && fault.kind !== 'repeat') return writeFault(fault);
  const message = findPending(world, fault.message);
  const name = message === null ? null : shortest(world, message);
  return name === null ? null : writeFault({ ...fault, message: name });
}

function requestLine(world: World, { actor, payload }: PendingEvent): WrittenStep {
  const { command, isInHistory } = payload as Request;
  const node = world.nodeIds[actor] as string;
  const fault = { kind: 'request', node, command: command as RequestFault['command'] } as const;
  return writeFault({ ...fault, ...(isInHistory && { isInHistory }) });
}

function stepName(world: World, event: PendingEvent): string | null {
  const name = shortest(world, event);
  if (name === null || isWork(event)) return name;
  switch (event.kind) {
    case EventKind.invoke:
      return name;
    case EventKind.timer:
    case EventKind.clientTimer:
      return `fire ${name}`;
    default:
      return `deliver ${name}`;
  }
}

function shortest(world: World, event: PendingEvent): string | null {
  const names = [eventStem(world, event), eventLabel(world, event), eventIdentity(world, event)];
  return names.find((name) => findPending(world, name) === event) ?? null;
}
