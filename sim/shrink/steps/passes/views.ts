/**
 * Removes whole views of a class whose leaders rotate. Each later view then has another
 * leader, so the nodes exchange their names, and the lies get the numbers of their new views.
 */
import {
  aside,
  EventKind,
  takeSteps,
  type FaultAction,
  type Payload,
  type PendingEvent,
  type WithClassDetails,
  type Work,
  type World,
} from '../../../engine/index.ts';
import { byCause, type Find } from '../causes.ts';
import type { Move } from '../move.ts';
import { performNoted } from '../note.ts';
import { permuted, permutedValue } from '../rename.ts';
import type { Better, Session } from '../session.ts';
import { justSent, Translation } from '../translation.ts';

interface Place {
  readonly decided: number;
  readonly epoch: number;
}

interface Views {
  /** By view, in the order in which they begin: its leader, or -1 if none has entered it. */
  readonly leaders: readonly number[];
  /** By move: its view, or -1 for a fault that belongs to none. */
  readonly ofMove: readonly number[];
  /** By move: the messages that it has sent. */
  readonly sent: readonly (readonly Payload[])[];
  readonly liars: readonly number[];
}

/** The views from `start` up to, but without, `end`. */
interface Stretch {
  readonly start: number;
  readonly end: number;
  /** A later view may need a request that has come in these. */
  readonly keepsRequests: boolean;
}

/** The number of stretches is quadratic, so only the first views can go in greater numbers. */
const LONGEST_STRETCH = 8;

export function* removeViews(session: Session): Work<void> {
  if (!session.runsClassWithViews) return;
  for (let hasGained = true; hasGained && !session.isOver;) {
    const views = aside(() => viewsOf(session));
    if (views === null) return;
    const probe = (stretch: Stretch) => aside(() => without(session, views, stretch));
    hasGained = yield* session.tryEach(stretchesOf(views, session.moves), probe);
  }
}

/** Those at the start come first, and the long before the short. The last view has the failure. */
function stretchesOf({ leaders, ofMove }: Views, moves: readonly Move[]): Stretch[] {
  const stretches: Stretch[] = [];
  for (let start = 0; start < leaders.length; start++) {
    const last = Math.min(leaders.length - 1, start === 0 ? Infinity : start + LONGEST_STRETCH);
    for (let end = last; end > start; end--) {
      const inside = moves.filter((_, i) => isWithin(ofMove[i], { start, end }));
      if (inside.length > 0) stretches.push({ start, end, keepsRequests: false });
      if (inside.some(isRequest)) stretches.push({ start, end, keepsRequests: true });
    }
  }
  return stretches;
}

function without(session: Session, views: Views, stretch: Stretch): Better | null {
  const places = placesAfter(stretch, views, session.variant.nodes);
  const moves = permuted(session.moves, places);
  const isKept = (move: Move, i: number): boolean =>
    !isWithin(views.ofMove[i], stretch) || (stretch.keepsRequests && isRequest(move));
  const { world } = session.resume(0);
  const sentBy = (move: Move) => permutedValue(views.sent[moves.indexOf(move)], places);
  const performed = session.perform(world, moves.filter(isKept), finder(moves, world, sentBy));
  if (performed.length >= moves.length) return null;
  return session.check(world) === null ? null : { moves: performed, shared: 0 };
}

/** Finds each message by its cause, and translates each lie by the true messages before it. */
function finder(moves: readonly Move[], start: World, sentBy: (move: Move) => unknown): Find {
  const hasLies = moves.some((move) => faultKindOf(move) === 'lie');
  const translation = new Translation();
  const find = byCause(moves, 0, start, (_, move) => translation.ofLie(move));
  let previous: Move | null = null;
  return (world, move) => {
    if (hasLies && previous !== null) translation.learn(sentBy(previous), justSent(world));
    const found = find(world, move);
    const event = found !== null && isEarlyRoutine(world, found) ? null : found;
    previous = event === null ? null : move;
    return event;
  };
}

/** An interval keeps its times, so it may now be due after a timeout, which it would fire first. */
function isEarlyRoutine({ protocol, nodes }: World, event: PendingEvent): boolean {
  const node = event.kind === EventKind.timer ? nodes[event.actor] : undefined;
  if (!node?.state) return false;
  const { state, timers } = node;
  const isRoutine = ({ name, key }: Pick<PendingEvent, 'name' | 'key'>): boolean =>
    (protocol as WithClassDetails).isRoutineTimer?.(state, name, key) === true;
  const earlier = [...timers.values()].filter(
    ({ armed, deadline }) => armed && deadline < event.at,
  );
  return isRoutine(event) && !earlier.every(isRoutine);
}

/** By node: its new number, so that as many views as possible keep the node that has led them. */
function placesAfter({ start, end }: Stretch, { leaders, liars }: Views, nodes: number): number[] {
  const [first = -1, next = -1] = [leaders[start], leaders[end]];
  const shift = first >= 0 && next >= 0 ? next - first : end - start;
  const places = Array.from({ length: nodes }, () => -1);
  function assign(node: number, place: number): void {
    if (places[node] === -1 && !places.includes(place)) places[node] = place;
  }
  const shifted = (node: number): number => (((node - shift) % nodes) + nodes) % nodes;
  // The scenario or its seed names the Byzantine nodes, so a renamed one would be a further one.
  for (const liar of liars) assign(liar, liar);
  for (const leader of leaders.slice(0, start)) assign(leader, leader);
  for (const leader of leaders.slice(end)) assign(leader, shifted(leader));
  for (const node of places.keys()) assign(node, start === 0 ? shifted(node) : node);
  for (const node of places.keys()) for (const place of places.keys()) assign(node, place);
  return places;
}

/**
 * A message belongs to the view of its sender, because its receiver may enter that view only
 * through it. A lie, a copy or a request belongs to the view of the event that it causes.
 */
function viewsOf(session: Session): Views {
  const { moves } = session;
  const { seen, sent, liars } = replay(session);
  const [initial] = seen[0] ?? [];
  // A Tendermint counts its rounds anew at each height.
  const countsAnew = seen
    .flat()
    .some((one) => one && one.decided > (initial?.decided ?? 0) && one.epoch === initial?.epoch);
  const keyOf = (place: Place | null | undefined): string =>
    place ? `${countsAnew ? place.decided : 0} ${place.epoch}` : '';
  const keys = [...new Set(seen.flat().map(keyOf))].filter((key) => key !== '');
  const leaders = keys.map(() => -1);
  for (const ofNodes of seen) {
    for (const [node, one] of ofNodes.entries()) {
      if (one?.leads === true) leaders[keys.indexOf(keyOf(one))] = node;
    }
  }
  const ofMove = moves.map(() => -1);
  for (const [i, { kind, actor, from, sinceCause, target }] of moves.entries()) {
    if (target !== null) ofMove[i] = keys.indexOf(keyOf(seen[i]?.[target.from]));
    if (kind === EventKind.fault) continue;
    const cause = i - sinceCause;
    const place = kind === EventKind.message ? seen[cause + 1]?.[from] : seen[i]?.[actor];
    ofMove[i] = keys.indexOf(keyOf(place));
    const origin = moves[cause];
    if (origin && ['lie', 'repeat', 'request'].includes(faultKindOf(origin)))
      ofMove[cause] = ofMove[i];
  }
  return { leaders, ofMove, sent, liars };
}

/** `seen` has what each node shows before each move, and after the last. */
function replay(session: Session) {
  const { moves } = session;
  const { world } = session.resume(0);
  const look = () => world.nodes.map(({ state }) => state && world.protocol.observe(state));
  const seen = [look()];
  const sent: Payload[][] = [];
  takeSteps(world.protocol, () => {
    const move = moves[sent.length];
    if (move === undefined) return false;
    performNoted(world, move);
    sent.push(justSent(world));
    seen.push(look());
    return true;
  });
  session.work += moves.length;
  return { seen, sent, liars: [...world.nodes.keys()].filter((node) => world.isByzantine(node)) };
}

function isWithin(
  view: number | undefined,
  { start, end }: Pick<Stretch, 'start' | 'end'>,
): boolean {
  return view !== undefined && view >= start && view < end;
}

function faultKindOf({ kind, payload }: Move): string {
  return kind === EventKind.fault ? (payload as FaultAction).kind : '';
}

function isRequest(move: Move): boolean {
  return move.kind === EventKind.request || faultKindOf(move) === 'request';
}
