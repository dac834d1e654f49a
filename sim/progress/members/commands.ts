/** When and where a class gets the commands that test its progress. */
import {
  isAwaited,
  run,
  takeSteps,
  type Limits,
  type Monitor,
  type World,
} from '../../engine/index.ts';
import { probe, resolveNodes, type RequestFault } from '../../faults/index.ts';
import { lastProbeIn } from '../monitors/core-progress.ts';
import { isClusterCheck, isMemberCheck } from './checks.ts';
import { hasLog } from './goal.ts';
import { MOST_EVENTS_OF_WAIT, unitUs } from './patience.ts';

/**
 * The time after each command, in units. Most clusters need only the first few. A command may be
 * lost with its leader, and a follower may learn of a decision only with the next one.
 */
export const WAITS: readonly number[] = [0.2, 0.2, 0.2, 0.4, 1, 2, 2, 2, 4, 4, 4];

/** With this command, counted from 0, each running node that has had none gets one too. */
const OFFERED_TO_ALL = 7;

/** Far more events than a small cluster has until the usual deadline, and those of a later one. */
const MOST_EVENTS = 20_000 + MOST_EVENTS_OF_WAIT;
/** While a PBFT stalls, each replica may repeat every waiting command and vote to all others. */
const MOST_EVENTS_OF_PBFT = 200_000;
/** The number of events between two looks at the monitor. */
const STRIDE = 8;

/** The time after the command with this number, counted from 0, in whole milliseconds. */
export function waitUs(world: World, number: number): number {
  return 1000 * Math.ceil(((WAITS[number] ?? 0) * unitUs(world)) / 1000);
}

export interface SentCommand {
  /** One request, or several at the same moment. */
  readonly requests: readonly RequestFault[];
  readonly waitUs: number;
}

/** The monitor of a check, as the sender of its commands sees it. */
export interface Paced extends Monitor {
  /** The wait after a command beyond those of `WAITS`, in microseconds. 0 if it wants none. */
  readonly overtimeUs: number;
  /** It has no answer, and further commands would bring none. */
  readonly hasGivenUp: boolean;
}

/** The commands until the check has an answer. Each depends on the state after the last wait. */
function* commandsFor(world: World, isDone = hasAnswer): Generator<SentCommand, void> {
  if (!Number.isFinite(unitUs(world))) return;
  const asked = new Set<number>();
  for (let number = 0; isGoingOn(world, isDone); number++) {
    const overtimes = waitingIn(world).map(({ overtimeUs }) => overtimeUs);
    const us = number < WAITS.length ? waitUs(world, number) : Math.max(0, ...overtimes);
    if (us === 0) return;
    const request = requestFor(world, number);
    for (const node of resolveNodes(world, [request.node])) asked.add(node);
    const offers = number === OFFERED_TO_ALL ? offersBesides(world, asked) : [];
    yield { requests: [request, ...offers], waitUs: us };
  }
}

/** A cluster that sleeps while it is idle has no leader until a client wakes one of its nodes. */
function offersBesides(world: World, asked: ReadonlySet<number>): RequestFault[] {
  const first = lastProbeIn(world) + 2;
  return world.nodes
    .filter(({ index, status }) => status === 'up' && !asked.has(index))
    .map(({ id }, i) => Object.assign(probe(first + i), { node: id }));
}

function waitingIn(world: World): Paced[] {
  return world.watchers
    .filter(({ id }) => isMemberCheck(id) && isAwaited(world, id))
    .map(({ monitor }) => monitor as Paced)
    .filter(({ hasGivenUp }) => !hasGivenUp);
}

function hasAnswer(world: World): boolean {
  return waitingIn(world).length === 0;
}

function isGoingOn(world: World, isDone: typeof hasAnswer): boolean {
  return world.violation === null && !isDone(world);
}

/** The count of events at which a check that begins now gives up. */
export function lastEventOfCheck({ config, counters }: World): number {
  const isPbft = config.invariants.some(({ id }) => isClusterCheck(id));
  return counters.events + (isPbft ? MOST_EVENTS_OF_PBFT : MOST_EVENTS);
}

/** Sends up to `most` commands, until the check has an answer. The world must use timed order. */
export function sendCommands(
  world: World,
  most = Infinity,
  isDone = hasAnswer,
  stride = STRIDE,
): SentCommand[] {
  const sent: SentCommand[] = [];
  const commands = commandsFor(world, isDone);
  const lastEvent = lastEventOfCheck(world);
  let waiting: Limits | null = null;
  // Supervising each stride by itself would cost several times as much as its events.
  takeSteps(world.protocol, () => {
    if (world.counters.events >= lastEvent || !isGoingOn(world, isDone)) return false;
    if (waiting !== null) {
      if (run(world, waiting).reason !== 'events') waiting = null;
      return true;
    }
    const { done, value: command } = commands.next();
    if (done === true || sent.length === most) return false;
    sent.push(command);
    waiting = { untilUs: world.now + command.waitUs, maxEvents: stride };
    for (const request of command.requests) {
      if (world.violation === null) world.perform(world.scheduleFault(world.now, request));
    }
    return true;
  });
  return sent;
}

/**
 * Without a log, the nodes also take turns. Paxos may have no leader until a node gets a command,
 * and the backups of PBFT suspect their primary only if they wait for one.
 */
function requestFor(world: World, number: number): RequestFault {
  const request = probe(lastProbeIn(world) + 1);
  const hasLeader = resolveNodes(world, [request.node]).length > 0;
  if (hasLog(world) || (hasLeader && number % 2 === 0)) return request;
  const running = world.nodes.filter(({ status }) => status === 'up');
  const turn = hasLeader ? Math.floor(number / 2) : number;
  return { ...request, node: running[turn % running.length]?.id ?? request.node };
}
