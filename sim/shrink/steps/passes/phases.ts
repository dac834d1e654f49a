/**
 * Rebuilds a run that stays long from a few plain phases. A snapshot or a catch-up needs a number
 * of slots. If elections and retries happened to fill them, none of those can be removed, although
 * one leader would fill the slots in far fewer events.
 */
import {
  aside,
  byAge,
  EventKind,
  finish,
  mayHappen,
  mix,
  nodeName,
  overdueBefore,
  shrinkWorkOf,
  takeSteps,
  valueOf,
  type FaultAction,
  type PendingEvent,
  type Work,
  type World,
} from '../../../engine/index.ts';
import { familyOf } from '../../../faults/index.ts';
import { moveOf, type Move } from '../move.ts';
import type { Session } from '../session.ts';
import type { Variant } from '../variant.ts';

/** A run of up to this many events is left as it is. */
const SHORT = 60;
/** The most events of all attempts in one variant of the world. */
const EVENTS = 400_000;
const MOST_PHASES = 12;
const MOST_FIRINGS = 3;

type Draw = (bound: number) => number;
/** Each event is performed before the next one is asked for. */
type Events = Generator<PendingEvent, void>;

/** What the long run is made of. An attempt uses nothing else. */
interface Parts {
  readonly requests: readonly FaultAction[];
  /** How many requests reach a node. */
  readonly arrivals: number;
  readonly hasRestart: boolean;
}

export function* rebuildFromPhases(session: Session): Work<void> {
  const { moves, variant } = session;
  const faults = moves.filter(({ kind }) => kind === EventKind.fault);
  // Phases have no lies.
  if (moves.length <= SHORT || faults.some(({ what }) => familyOf(what) === 'liars')) return;
  const parts: Parts = {
    requests: faults.flatMap(({ what, payload }) =>
      what === 'request' ? [payload as FaultAction] : [],
    ),
    arrivals: moves.filter(({ kind }) => kind === EventKind.request).length,
    hasRestart: faults.some(({ what }) => what === 'restart'),
  };
  if (parts.arrivals === 0) return;
  // The draws of clients depend on time, so the run itself may not survive a simpler world.
  if (yield* rebuildIn({ ...variant, instantDisk: true, weather: 'calm' }, session, parts)) return;
  if (!variant.instantDisk || variant.weather !== 'calm') yield* rebuildIn(variant, session, parts);
}

/** Returns whether it has found a shorter run. */
function* rebuildIn(variant: Variant, session: Session, parts: Parts): Work<boolean> {
  const start = session.startOf(variant);
  if (start === null) return false;
  const { length } = session.moves;
  for (let attempt = 0; attempt * length < EVENTS && !session.isOver; attempt++) {
    yield;
    const seed = finish(mix(attempt, length));
    // Describing events costs more than performing them, so only a run that fails is described.
    if (aside(() => session.check(play(session, start, parts, seed))) === null) continue;
    const moves: Move[] = [];
    play(session, start, parts, seed, moves);
    if (session.begin(moves, variant)) return true;
  }
  return false;
}

function play(session: Session, start: World, parts: Parts, seed: number, moves?: Move[]): World {
  const world = session.fork(start);
  const before = shrinkWorkOf(world);
  let draws = 0;
  const events = phases(world, parts, (bound) => valueOf(mix(seed, draws++), bound));
  let room = session.moves.length - 1;
  takeSteps(world.protocol, () => {
    const next = room-- > 0 ? events.next().value : undefined;
    if (next === undefined) return false;
    moves?.push(moveOf(world, next));
    return world.perform(next) === null;
  });
  session.replays++;
  session.work += shrinkWorkOf(world) - before;
  return world;
}

/** In a phase, one thing happens a few times, and only a group of nodes hears of it. */
function* phases(world: World, parts: Parts, draw: Draw): Events {
  let group = drawGroup(world, draw);
  const client = world.nodes.length + draw(Math.max(1, world.clients.length));
  for (let phase = 0; phase < MOST_PHASES; phase++) {
    // The first phase elects a leader, and the second fills its log.
    if (phase > 1 && draw(2) === 0) group = drawGroup(world, draw);
    const node = group[draw(group.length)] as number;
    let origins: Events;
    if (phase === 1) origins = requests(world, parts, group, client, 1 + draw(parts.arrivals));
    else if (phase === 0) origins = firings(world, node, 1, draw);
    else if (parts.hasRestart && draw(6) === 0) origins = restart(world, node);
    else if (draw(3) > 0) origins = firings(world, node, 1 + draw(MOST_FIRINGS), draw);
    else {
      const other = world.nodes.length + draw(Math.max(1, world.clients.length));
      origins = requests(world, parts, group, other, 1 + draw(MOST_FIRINGS));
    }
    for (const origin of origins) yield* withEffects(world, origin, group);
  }
}

/** A bare quorum. The others fall behind. */
function drawGroup({ nodes, protocol }: World, draw: Draw): number[] {
  const state = nodes[0]?.state;
  const stated = state ? protocol.observe(state).quorum : undefined;
  const quorum = Math.max(1, stated ?? Math.floor(nodes.length / 2) + 1);
  const group = nodes.map(({ index }) => index);
  while (group.length > quorum) group.splice(draw(group.length), 1);
  return group;
}

function* firings(world: World, node: number, times: number, draw: Draw): Events {
  for (let i = 0; i < times; i++) {
    const timers = possible(world, ({ kind, actor }) => kind === EventKind.timer && actor === node);
    if (timers.length > 0) yield timers[draw(timers.length)] as PendingEvent;
  }
}

function* restart(world: World, node: number): Events {
  for (const kind of ['crash', 'restart']) {
    yield world.scheduleFault(world.now, { kind, nodes: [nodeName(node)] });
  }
}

/** The next steps of a client, or else the run's scripted requests, sent to the group's leader. */
function* requests(
  world: World,
  parts: Parts,
  group: readonly number[],
  client: number,
  times: number,
): Events {
  const leader = group.find((node) => {
    const state = world.nodes[node]?.state;
    return state && world.protocol.observe(state).leads;
  });
  for (let i = 0; i < times; i++) {
    const [step] = possible(world, ({ actor }) => actor === client);
    const scripted = parts.requests[i % parts.requests.length];
    if (step !== undefined) yield step;
    else if (scripted !== undefined) {
      const target = leader === undefined ? {} : { node: nodeName(leader) };
      yield world.scheduleFault(world.now, { ...scripted, ...target });
    }
  }
}

/** An event, and in order all that follows from it. Clients reach every node. */
function* withEffects(world: World, origin: PendingEvent, group: readonly number[]): Events {
  const start = world.counters.events;
  const follows = ({ kind, actor, from, cause }: PendingEvent): boolean => {
    if (cause < start) return false;
    if (kind === EventKind.message) return group.includes(actor) && group.includes(from);
    return kind === EventKind.disk || kind === EventKind.request || kind === EventKind.response;
  };
  let next: PendingEvent | undefined = origin;
  while (next !== undefined) {
    yield next;
    [next] = possible(world, follows);
  }
}

/** The wanted events that may happen now, oldest first. */
function possible(world: World, isWanted: (event: PendingEvent) => boolean): PendingEvent[] {
  const events: PendingEvent[] = [];
  world.schedule.each((event) => {
    if (isWanted(event) && mayHappen(world, event) && overdueBefore(world, event) === null) {
      events.push(event);
    }
  });
  return events.toSorted(byAge);
}
