/** Actions for a quiet cluster. Each returns a choice, or -1 if none is possible. */
import { ChoiceClass, EventKind, mix, mixString, valueOf } from '../../engine/index.ts';
import type { Observation, PendingEvent, World } from '../../engine/index.ts';
import { liesAbout } from '../../faults/index.ts';
import { observationOf } from '../observation.ts';
import type { Chooser } from './chooser.ts';
import { needsLeader } from './leadership.ts';

/** Without a leader a request may go to any node, where it can start an election. */
const ANY_NODE_PERCENT = 50;
/** An administrative command changes the cluster, which may hide a bug of its ordinary work. */
const ONLY_CLIENTS_ONE_IN = 4;
/** A burst leaves some nodes out, so that they fall an epoch behind. */
const SPARED_ONE_IN = 3;

/** Each timer name and request kind gets one of these probabilities per run, in percent. */
const SHARES = [4, 25, 100, 100];
/** One burst in `LONE_BURSTS` fires a single timer repeatedly, up to `LONGEST_BURST` times. */
const LONE_BURSTS = 16;
const LONGEST_BURST = 32;

/** Starts a client operation, or sends a scripted request: to `node`, unless that is -1. */
export function operation(
  chooser: Chooser,
  world: World,
  node: number,
  lacksLeader: boolean,
): number {
  const { choices, settings, salt } = chooser;
  const toAnyone = chooser.percent(lacksLeader ? ANY_NODE_PERCENT : settings.misdirected);
  const one = valueOf(salt, world.nodes.length);
  const focus = chooser.percent(settings.focus) && isPeer(observationOf(world, one)) ? one : -1;
  const hasOnlyClients =
    world.clients.length > 0 && valueOf(mix(salt, -1), ONLY_CLIENTS_ONE_IN) === 0;
  // The requests for one node are adjacent, ordered by kind.
  let last = -1;
  let kind = 0;
  return chooser.pick(ChoiceClass.client, (i) => {
    const event = choices.at(i);
    if (event !== null) return event.kind === EventKind.invoke ? 100 : 0;
    if (hasOnlyClients) return 0;
    const actor = choices.actor(i);
    kind = actor === last ? kind + 1 : 0;
    last = actor;
    if (focus >= 0) return actor === focus ? 100 : 0;
    const isAsked = node < 0 ? toAnyone || takesRequests(world, actor) : actor === node;
    return isAsked ? shareOf(mix(salt, kind)) : 0;
  });
}

export function isIdle(chooser: Chooser, client: number): boolean {
  const { choices } = chooser;
  const invokes = (i: number) => choices.at(i)?.kind === EventKind.invoke;
  return chooser.pick(ChoiceClass.client, (i) => invokes(i) && choices.actor(i) === client) >= 0;
}

/** Fires a timer of the client `only`, or of any client. */
export function clientTimer(chooser: Chooser, only = -1): number {
  const { choices, planned } = chooser;
  const isTimer = (i: number) => choices.at(i)?.kind === EventKind.clientTimer;
  const isMeant = (i: number) => isTimer(i) && (only < 0 || choices.actor(i) === only);
  const choice = chooser.pick(ChoiceClass.client, isMeant);
  if (choice < 0) return -1;
  // A timeout sends nothing itself. The retry timer that follows does.
  const client = choices.actor(choice);
  const deliveries = choices.startOf(ChoiceClass.client);
  planned.push(() =>
    choices.startOf(ChoiceClass.client) > deliveries
      ? -1
      : chooser.pick(ChoiceClass.client, (i) => isTimer(i) && choices.actor(i) === client),
  );
  return choice;
}

/** Fires the latest timer of a node that may fire. It is usually the election timeout. */
export function electionTimeout(chooser: Chooser, mayFire: (node: number) => boolean): number {
  const { choices } = chooser;
  let last = chooser.pick(ChoiceClass.timer, (i) => mayFire(choices.actor(i)));
  if (last < 0) return -1;
  let latest = choices.at(last) as PendingEvent;
  for (let i = choices.startOf(ChoiceClass.timer); i < choices.startOf(ChoiceClass.restart); i++) {
    const one = choices.at(i) as PendingEvent;
    if (one.actor !== latest.actor || one.at <= latest.at) continue;
    last = i;
    latest = one;
  }
  return last;
}

/** Fires a timer whose name is new in this run. */
export function novelTimer(chooser: Chooser): number {
  const isNovel = (i: number) => chooser.isNovel((chooser.choices.at(i) as PendingEvent).name);
  return chooser.settings.novelty === 0 ? -1 : chooser.pick(ChoiceClass.timer, isNovel);
}

/** Fires any timer, but rarely a follower's. A view change needs one timeout at several nodes. */
export function timer(chooser: Chooser, world: World): number {
  const { choices, settings, salt, planned } = chooser;
  const timerAt = (i: number) => choices.at(i) as PendingEvent;
  const choice = chooser.pick(ChoiceClass.timer);
  if (choice < 0) return -1;
  const { name, actor } = timerAt(choice);
  if (!chooser.percent(shareOf(mixString(salt, name)))) return -1;
  if (!takesRequests(world, actor) && !chooser.percent(settings.unrest)) return -1;
  if (!chooser.percent(settings.burst)) return choice;
  const nodes =
    chooser.below(LONE_BURSTS) === 0
      ? Array<number>(chooser.below(LONGEST_BURST)).fill(actor)
      : [...world.nodes.keys()].filter(
          (node) => node !== actor && chooser.below(SPARED_ONE_IN) > 0,
        );
  for (const node of nodes) {
    const isIt = (i: number) => timerAt(i).actor === node && timerAt(i).name === name;
    planned.push(() => chooser.pick(ChoiceClass.timer, isIt));
  }
  return choice;
}

/** Plans a timer at each peer. */
export function settle(chooser: Chooser, world: World): void {
  for (const { index } of world.nodes) {
    const fire = () => chooser.pick(ChoiceClass.timer, (i) => chooser.choices.actor(i) === index);
    if (isPeer(observationOf(world, index))) chooser.planned.push(fire);
  }
}

/** Twin and amnesia faults are listed after the lies about messages. */
export function twin(chooser: Chooser): number {
  const { choices } = chooser;
  const start = choices.startOf(ChoiceClass.lie);
  if (start === choices.count) return -1;
  const first = start + choices.fromLiars().length * liesAbout;
  return first < choices.count ? first + chooser.below(choices.count - first) : -1;
}

function takesRequests(world: World, node: number): boolean {
  const seen = observationOf(world, node);
  return seen?.leads === true || isPeer(seen);
}

/** A node of a protocol without leaders. */
function isPeer(seen: Observation | null): boolean {
  return seen !== null && !needsLeader(seen) && seen.leader === null && !seen.leads;
}

function shareOf(key: number): number {
  return SHARES[valueOf(key, SHARES.length)] as number;
}
