/**
 * One move: a timer, a held message, a request or a restart, and then its first consequences among
 * a quorum. Everything else stays pending, so time passes only as far as the move needs it.
 */
import { ChoiceClass, EventKind, payloadType, type PendingEvent } from '../../engine/index.ts';
import type { Moves, Steps } from '../turns/moves.ts';

/** How a move opens, in percent. The rest fires a timer. */
const RESTART = 12;
const REQUEST = 8;
const HELD_MESSAGE = 35;
/** Probabilities in percent. */
const TIMELINE_FAULT = 10;
const NEWEST_OF_KIND = 75;
const EARLIER_TIMERS_FIRST = 50;
const EVERYONE = 12;
const HOLDS_NEW_WRITES = 25;
const HOLDS_OLD_WRITES = 50;
/** The messages that follow the opening, for each other node that takes part. */
const CONSEQUENCES = [0, 0, 1, 2, 2, 12, 12];

export function* playMove(moves: Moves, quorum: number): Steps {
  const { world, wave } = moves;
  moves.holdsWrites = true;
  yield* moves.collect();
  const held = wave.splice(0);
  if (moves.percent(TIMELINE_FAULT)) yield* moves.take(moves.choicesOf(ChoiceClass.timeline)[0]);
  const involved = yield* open(moves, held);
  const side = new Set(involved.filter((actor) => world.nodes[actor] !== undefined));
  const size = moves.percent(EVERYONE) ? world.nodes.length : quorum;
  while (side.size < size) side.add(moves.below(world.nodes.length));
  const holdsWrites = moves.percent(HOLDS_NEW_WRITES);
  if (!holdsWrites && !moves.percent(HOLDS_OLD_WRITES)) wave.unshift(...held.filter(isWrite));
  let left = (moves.oneOf(CONSEQUENCES) as number) * Math.max(1, size - 1);
  for (let event = wave.shift(); event !== undefined; event = wave.shift()) {
    // Clients belong to every side.
    const isReached = side.has(event.actor) || world.nodes[event.actor] === undefined;
    if (isReached && (isWrite(event) ? !holdsWrites : left-- > 0)) yield* moves.deliver(event);
  }
}

function isWrite({ kind }: PendingEvent): boolean {
  return kind === EventKind.disk;
}

/** Returns the actors that the opening has involved. What is impossible gives way to a timer. */
function* open(moves: Moves, held: readonly PendingEvent[]): Steps<number[]> {
  const ticket = moves.below(100);
  const node = moves.below(moves.world.nodes.length);
  if (ticket < RESTART) {
    yield* moves.injectAt(ChoiceClass.crash, node);
    if (yield* moves.injectAt(ChoiceClass.restart, node)) return [node];
  } else if (ticket < RESTART + REQUEST) {
    const choice = moves.oneOf(moves.choicesOf(ChoiceClass.client));
    if (yield* moves.take(choice)) return moves.wave.map(({ actor }) => actor).slice(0, 1);
  } else if (ticket < RESTART + REQUEST + HELD_MESSAGE) {
    const alike = ofOneKind(moves, held);
    const event = moves.percent(NEWEST_OF_KIND) ? alike.at(-1) : moves.oneOf(alike);
    if (event !== undefined) {
      yield* moves.deliver(event);
      return [event.actor, event.from];
    }
  }
  return yield* fireTimer(moves);
}

function* fireTimer(moves: Moves): Steps<number[]> {
  const timers = moves.eventsOf(ChoiceClass.timer).toSorted((one, other) => one.at - other.at);
  const [timer] = ofOneKind(moves, timers);
  if (timer === undefined) return [];
  const earlier = timers.filter(({ actor, at }) => actor === timer.actor && at < timer.at);
  for (const one of moves.percent(EARLIER_TIMERS_FIRST) ? [...earlier, timer] : [timer]) {
    // The engine first ends the leases that are due before it.
    let isPending = true;
    while (isPending) isPending = (yield* moves.fire(one)) && moves.world.schedule.has(one);
  }
  return [timer.actor];
}

/** All events of one link and type. Each kind is equally likely, or heartbeats would be most. */
function ofOneKind(moves: Moves, events: readonly PendingEvent[]): PendingEvent[] {
  const kinds: PendingEvent[][] = [];
  for (const event of events) {
    const kind = kinds.find(([first]) => isAlike(event, first as PendingEvent));
    if (kind === undefined) kinds.push([event]);
    else kind.push(event);
  }
  return moves.oneOf(kinds) ?? [];
}

function isAlike(one: PendingEvent, other: PendingEvent): boolean {
  if (one.actor !== other.actor || one.from !== other.from || one.name !== other.name) return false;
  return payloadType(one.payload) === payloadType(other.payload);
}
