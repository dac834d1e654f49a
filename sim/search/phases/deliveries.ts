/** Orders the messages and writes of a `phases` run, and releases those that were held back. */
import { ChoiceClass, EventKind, type PendingEvent, type World } from '../../engine/index.ts';
import { liesAbout } from '../../faults/index.ts';
import type { Chooser } from './chooser.ts';
import { lieFor, typeOf, type Filter } from './filter.ts';

/** A rare type of message has seldom been tested with a delay. */
const HOLD_RARE_PERCENT = 50;
/** A recent message is more likely to have an effect than an old one. */
const RELEASE_LATEST_PERCENT = 50;
/** It takes several late messages of one type to form a quorum. */
const RELEASE_GROUP_PERCENT = 30;
/** The newer message may follow the stale one, or stay held so that it repairs nothing. */
const DELIVER_BOTH_PERCENT = 50;
/** A restarted node no longer knows which messages it has handled. */
const RESTART_BEFORE_BACKLOG_PERCENT = 20;

/** This many messages count as recent. */
const LATEST = 4;
const LONGEST_BACKLOG = 8;
/** Each broadcast of a larger cluster leaves many messages, so only the newest are released. */
const SMALL_CLUSTER = 64;
const MOST_SCANNED = 1024;

export class Deliveries {
  private readonly chooser: Chooser;
  private readonly world: World;
  /** Messages that the filter has not seen yet. All other messages in flight are held. */
  private readonly fresh: PendingEvent[] = [];
  private readonly slowWrites: PendingEvent[] = [];
  /** By type: the number of messages that have arrived. */
  private readonly arrived = new Map<string, number>();
  /** A message type that first arrives after this event counts as rare. */
  private readonly usualUntil: number;
  /** The id of the newest delivery so far. */
  private newest = -1;

  constructor(chooser: Chooser, world: World) {
    this.chooser = chooser;
    this.world = world;
    this.usualUntil = world.eventIndex + 2 * world.nodes.length ** 2;
  }

  /** Collects what the last event has sent and written. */
  collect(): void {
    const { chooser } = this;
    for (const event of this.arrivals()) {
      const isSlow = event.kind === EventKind.disk && chooser.percent(chooser.settings.slowWrites);
      (isSlow ? this.slowWrites : this.fresh).push(event);
    }
  }

  /** Holds back what the last event has sent, and returns the ids. */
  holdLatest(): number[] {
    const arrivals = this.arrivals();
    this.fresh.push(...arrivals.filter(({ kind }) => kind === EventKind.disk));
    return arrivals.map(({ id }) => id);
  }

  /** Whether the last event has begun a write. */
  hasBegunWrite(): boolean {
    const { choices } = this.chooser;
    for (let i = choices.startOf(ChoiceClass.client) - 1; i >= 0; i--) {
      const { kind, cause } = choices.delivery(i);
      if (cause !== this.world.eventIndex) break;
      if (kind === EventKind.disk) return true;
    }
    return false;
  }

  isWriting(node: number): boolean {
    return this.slowWrites.some(({ actor }) => actor === node);
  }

  /** The next delivery, or -1 if the network is quiet. */
  next(filter: Filter): number {
    const { chooser, fresh, slowWrites } = this;
    const { order } = chooser.settings;
    while (fresh.length + slowWrites.length > 0) {
      const queue = fresh.length > 0 ? fresh : slowWrites;
      const end = order === 'oldest' ? 0 : queue.length - 1;
      const place = order === 'any' ? chooser.below(queue.length) : end;
      const event = queue.splice(place, 1)[0] as PendingEvent;
      const choice = filter.holds(event) ? -1 : this.indexOf(event);
      if (choice < 0) continue;
      const isRare = chooser.isNovel(typeOf(event)) && this.world.eventIndex > this.usualUntil;
      const lie = this.lieAbout(event, isRare);
      if (lie === null && isRare && chooser.percent(HOLD_RARE_PERCENT)) continue;
      return (
        lie ??
        this.crossing(event) ??
        this.olderLike(event) ??
        this.backlogBefore(event) ??
        this.duplicateOf(event) ??
        choice
      );
    }
    return -1;
  }

  /** A random matching message, held or not, or -1 if there is none. */
  release(isMeant: (event: PendingEvent) => boolean): number {
    const { chooser } = this;
    const found = this.latest(chooser.percent(RELEASE_LATEST_PERCENT) ? LATEST : Infinity, isMeant);
    return this.indexOf(found[chooser.below(found.length)]);
  }

  /** Releases any message, sometimes followed by the latest others of its receiver and type. */
  releaseSome(): number {
    const { chooser } = this;
    const choice = this.release(() => true);
    if (choice < 0 || !chooser.percent(RELEASE_GROUP_PERCENT)) return choice;
    const first = chooser.choices.delivery(choice);
    const isLike = (event: PendingEvent) =>
      event.actor === first.actor && typeOf(event) === typeOf(first);
    const others = this.latest(2 * LONGEST_BACKLOG, isLike).reverse();
    chooser.planned.push(...others.map((next) => () => this.indexOf(next)));
    return choice;
  }

  /** The forged message arrives immediately, followed by the original if that is also sent. */
  private lieAbout(event: PendingEvent, isRare: boolean): number | null {
    const { choices, settings, salt, planned } = this.chooser;
    const start = choices.startOf(ChoiceClass.lie);
    if (start === choices.count || !this.world.isByzantine(event.from)) return null;
    const lie = isRare ? this.chooser.below(liesAbout) : lieFor(settings, salt, event);
    const place = lie < 0 ? -1 : choices.fromLiars().indexOf(event);
    if (place < 0) return null;
    planned.push(
      () => this.indexOf(this.arrivals()[0]),
      () => this.indexOf(event),
    );
    return start + place * liesAbout + lie;
  }

  /** A stale response is most likely to be accepted when a response is expected. */
  private olderLike(event: PendingEvent): number | null {
    const { chooser } = this;
    if (!chooser.percent(chooser.settings.swap)) return null;
    const choice = this.release((old) => isAhead(old, event) && typeOf(old) === typeOf(event));
    if (choice < 0) return null;
    if (chooser.percent(DELIVER_BOTH_PERCENT)) this.fresh.push(event);
    return choice;
  }

  /** Delivers a stale response right after the request is sent, before the request arrives. */
  private crossing(event: PendingEvent): number | null {
    const { chooser } = this;
    if (!chooser.percent(chooser.settings.crossing)) return null;
    const choice = this.release(({ from, actor }) => from === event.actor && actor === event.from);
    if (choice < 0) return null;
    chooser.planned.push(() => this.indexOf(event));
    return choice;
  }

  /**
   * Messages that the sender considers lost arrive in order, just before its recovery message. The
   * receiver may restart first.
   */
  private backlogBefore(event: PendingEvent): number | null {
    const { chooser } = this;
    if (!chooser.percent(chooser.settings.backlog)) return null;
    const isMeant = (old: PendingEvent) => isAhead(old, event) && old.from === event.from;
    const backlog = this.latest(LONGEST_BACKLOG, isMeant).reverse();
    if (backlog.every((old) => typeOf(old) === typeOf(event))) return null;
    const arriving = [...backlog.slice(0, 1 + chooser.below(backlog.length)), event];
    if (chooser.percent(RESTART_BEFORE_BACKLOG_PERCENT))
      chooser.planned.push(...chooser.restartOf(event.actor));
    chooser.planned.push(...arriving.map((next) => () => this.indexOf(next)));
    return chooser.nextPlanned();
  }

  /**
   * The duplicate arrives immediately, and the original is held. The nth message of a type is
   * duplicated n times less often than the first, so heartbeats do not use up the budget.
   */
  private duplicateOf(event: PendingEvent): number | null {
    const { chooser, arrived } = this;
    const { choices, settings, planned } = chooser;
    if (settings.duplicates === 0) return null;
    const nth = (arrived.get(typeOf(event)) ?? 0) + 1;
    arrived.set(typeOf(event), nth);
    if (chooser.below(nth) >= settings.duplicates) return null;
    const start = choices.startOf(ChoiceClass.duplicate);
    const count = (choices.ends[ChoiceClass.duplicate] as number) - start;
    const place = placeAmong(count, (i) => choices.repeatable(i), event);
    const choice = chooser.pick(ChoiceClass.duplicate, (i) => i === start + place);
    if (choice < 0) return null;
    planned.unshift(() => this.indexOf(this.arrivals()[0] ?? event));
    return choice;
  }

  /** The deliveries that are new since the last call, oldest first. */
  private arrivals(): PendingEvent[] {
    const { choices } = this.chooser;
    const found: PendingEvent[] = [];
    let at = choices.startOf(ChoiceClass.client);
    while (--at >= 0 && choices.delivery(at).id > this.newest) found.push(choices.delivery(at));
    this.newest = found[0]?.id ?? this.newest;
    return found.reverse();
  }

  /** The newest first. */
  private latest(most: number, isMeant: (event: PendingEvent) => boolean): PendingEvent[] {
    const { choices } = this.chooser;
    const found: PendingEvent[] = [];
    const count = choices.startOf(ChoiceClass.client);
    const first = this.world.nodes.length > SMALL_CLUSTER ? Math.max(0, count - MOST_SCANNED) : 0;
    for (let i = count - 1; i >= first && found.length < most; i--) {
      if (isMeant(choices.delivery(i))) found.push(choices.delivery(i));
    }
    return found;
  }

  private indexOf(event: PendingEvent | undefined): number {
    if (event === undefined) return -1;
    const { choices } = this.chooser;
    return placeAmong(choices.startOf(ChoiceClass.client), (i) => choices.delivery(i), event);
  }
}

/** A binary search among `count` events that are listed by id. -1 if `event` is none of them. */
function placeAmong(
  count: number,
  at: (place: number) => PendingEvent,
  event: PendingEvent,
): number {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >> 1;
    const other = at(middle);
    if (other === event) return middle;
    if (other.id < event.id) low = middle + 1;
    else high = middle;
  }
  return -1;
}

function isAhead(old: PendingEvent, event: PendingEvent): boolean {
  return old.actor === event.actor && old.id < event.id;
}
