/** What sets the nodes of a turn to work: timeouts, requests, restarts and old messages. */
import { ChoiceClass, type PendingEvent } from '../../engine/index.ts';
import { observationOf } from '../observation.ts';
import type { Moves, Steps } from './moves.ts';

/** The nodes that hear each other in a turn, in random order. */
export type Side = readonly [number, ...number[]];

/** The most timeouts with which a node catches up with the epoch of the others. */
const MOST_TIMEOUTS = 8;
/** How often a client may time out before its request goes to a node of the side. */
const CLIENT_TRIES = 6;

/** Probabilities in percent. */
const LONGEST_TIMER = 75;
const ONCE_MORE = 25;
const WAKES_IDLE_NODE = 70;
const TO_LEADER = 80;
const STAYS_DOWN = 20;
const SCRIPTED_BESIDE_CLIENTS = 30;

/** The timers of these nodes, the earliest first. */
export function timersAt(moves: Moves, nodes: readonly number[]): PendingEvent[] {
  const timers = moves.eventsOf(ChoiceClass.timer).filter(({ actor }) => nodes.includes(actor));
  return timers.sort((a, b) => a.at - b.at || a.id - b.id);
}

/** A kind of timer, and the epoch until which it fires if it starts epochs. */
export interface Timeout {
  readonly model: PendingEvent;
  readonly epoch: number;
}

export function drawTimeout(moves: Moves, side: Side): Timeout | null {
  const node = moves.oneOf(timersAt(moves, side))?.actor;
  if (node === undefined) return null;
  const timers = timersAt(moves, [node]);
  // The longest timer is usually the one that suspects a leader.
  const longest = timers.filter(({ name }) => name === timers.at(-1)?.name);
  const model = moves.oneOf(moves.percent(LONGEST_TIMER) ? longest : timers) as PendingEvent;
  return { model, epoch: Math.max(...side.map((one) => epochOf(moves, one))) + 1 };
}

/** Fires the timer until the node has caught up. What it sends on the way is held back. */
export function* timeOut(moves: Moves, { model, epoch }: Timeout, node: number): Steps {
  const sentBefore = moves.wave.length;
  let isDue = epochOf(moves, node) < epoch;
  for (let left = MOST_TIMEOUTS; left > 0 && isDue; left--) {
    const before = epochOf(moves, node);
    const timer = timerLike(moves, model, node);
    if (timer === undefined) return;
    moves.wave.length = sentBefore;
    yield* moves.fire(timer);
    const after = epochOf(moves, node);
    // The first node may skip epochs, and any node may have epochs that it does not report.
    const mayRepeat = node === model.actor || after === before;
    isDue = (after > before && after < epoch) || (mayRepeat && moves.percent(ONCE_MORE));
  }
}

/** The other nodes follow the one that has timed out first. */
export function* timeOutOthers(moves: Moves, { model, epoch }: Timeout, side: Side): Steps {
  const timeout = { model, epoch: Math.max(epoch, epochOf(moves, model.actor)) };
  for (const node of side.filter((other) => other !== model.actor)) {
    // Some protocols suspect a leader only while a request waits.
    if (timersAt(moves, [node]).length === 0 && moves.percent(WAKES_IDLE_NODE)) {
      yield* request(moves, [node]);
    }
    yield* timeOut(moves, timeout, node);
  }
}

function epochOf({ world }: Moves, node: number): number {
  return observationOf(world, node)?.epoch ?? 0;
}

/** The node's timer with the name of `model`, and if possible with its key. */
export function timerLike(
  moves: Moves,
  model: PendingEvent,
  node: number,
): PendingEvent | undefined {
  const named = timersAt(moves, [node]).filter(({ name }) => name === model.name);
  return named.find(({ key }) => key === model.key) ?? named.at(-1);
}

/** Sends a request to a node of the side. */
export function* request(moves: Moves, side: Side): Steps {
  const { world, wave } = moves;
  const leaders = side.filter((node) => observationOf(world, node)?.leads === true);
  const receivers = leaders.length > 0 && moves.percent(TO_LEADER) ? leaders : side;
  const before = wave.length;
  if (world.clients.length === 0 || moves.percent(SCRIPTED_BESIDE_CLIENTS)) {
    yield* moves.injectAt(ChoiceClass.client, moves.oneOf(receivers) as number);
  }
  const client = moves.oneOf(moves.eventsOf(ChoiceClass.client))?.actor;
  const isSent = (): boolean => wave.slice(before).some(({ actor }) => receivers.includes(actor));
  const tries = client === undefined ? 0 : CLIENT_TRIES;
  for (let left = tries; left > 0 && !isSent(); left--) {
    const own = moves.eventsOf(ChoiceClass.client).filter(({ actor }) => actor === client);
    yield* moves.fire(own.sort((a, b) => a.at - b.at)[0]);
  }
  for (const event of wave.splice(before)) {
    if (receivers.includes(event.actor)) yield* moves.deliver(event);
    else wave.push(event);
  }
}

/** A node loses its memory. If it stays down, a later turn that includes it may restart it. */
export function* restart(moves: Moves, [node]: Side): Steps {
  yield* moves.injectAt(ChoiceClass.crash, node);
  if (!moves.percent(STAYS_DOWN)) yield* moves.injectAt(ChoiceClass.restart, node);
}

type Likeness = (one: PendingEvent, other: PendingEvent) => boolean;

const RELEASED_TOGETHER: readonly Likeness[] = [
  (one, other) => one === other,
  (one, other) => one.cause === other.cause,
  (one, other) => one.cause <= other.cause,
  (one, other) => one.actor === other.actor,
  (one, other) => one.from === other.from,
];

/** Some held messages reach the side, also from nodes outside it. */
export function* release(moves: Moves, side: Side): Steps {
  const held = moves.eventsOf(ChoiceClass.deliver).filter(({ actor }) => side.includes(actor));
  const chosen = moves.oneOf(held);
  if (chosen === undefined) return;
  const isLike = moves.oneOf(RELEASED_TOGETHER) as Likeness;
  for (const event of held) if (isLike(chosen, event)) yield* moves.deliver(event);
}
