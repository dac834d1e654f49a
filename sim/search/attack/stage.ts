/** One stage of an attack, in which only the nodes of one side hear each other. */
import { EventKind, keptContentHash } from '../../engine/index.ts';
import type { Observation, PendingEvent } from '../../engine/index.ts';
import type { Scope } from '../scope.ts';
import { observationOf } from '../observation.ts';
import type { Dice } from './dice.ts';
import type { Driver } from './driver.ts';
import { COUNTS, MOST, PERCENT } from './odds.ts';

const ORDERS = ['oldest', 'oldest', 'any', 'attackers first', 'attackers first'] as const;

/** The Byzantine nodes, as a stage lets them act. */
export interface Opponents {
  /** Before the copies of their own message arrive. `passes` says which of those will. */
  lieIn(copies: readonly PendingEvent[], passes: (event: PendingEvent) => boolean): void;
  /** Before a correct node's message arrives. */
  forestall(event: PendingEvent): void;
  back?(): void;
  certify?(side: readonly number[]): boolean;
}

export class Stage {
  readonly side: readonly number[];
  isOver: () => boolean = () => false;
  /** Whether `deliver` returns before the next message, and holds nothing back for that. */
  pauses: () => boolean = () => false;
  /** Whether a node's messages are held back once it is elected. */
  mutes: (node: number) => boolean = () => false;
  /** Whether a message is held back although it stays within the side. */
  cuts: (event: PendingEvent) => boolean = () => false;
  /** Added to the value of each request. */
  firstValue = 0;
  order: (typeof ORDERS)[number];
  private oldLeader = -1;
  private readonly dice: Dice;
  private readonly driver: Driver;
  private readonly attackers: Opponents | null;
  private readonly requests: Scope['requests'];

  constructor(
    driver: Driver,
    attackers: Opponents | null,
    { requests }: Scope,
    side: readonly number[],
    dice: Dice = driver,
  ) {
    this.dice = dice;
    this.driver = driver;
    this.attackers = attackers;
    this.requests = requests;
    this.side = side;
    this.order = this.dice.oneOf(ORDERS);
  }

  /** Times out one node after another, until the side has a leader in a later epoch. */
  changeLeader(): void {
    const { driver, side } = this;
    const old = this.leader();
    this.oldLeader = old;
    const epoch = this.seen(old)?.epoch ?? -1;
    const others = side.filter((node) => node !== old);
    const isClass = driver.hasLyingClass;
    const hasAttackers = this.attackers !== null || isClass;
    // Some protocols suspect a leader only while a request waits.
    if (this.dice.percent(PERCENT.separateRequests)) for (const node of others) this.ask([node]);
    else if (
      isClass ||
      this.dice.percent(PERCENT.sharedRequest) ||
      others.some((node) => driver.timersOf(node).length === 0)
    )
      this.ask(others);
    driver.holdAll();
    for (const [i, node] of [...others, old, ...others].entries()) {
      if (this.isOver() || (this.seen(this.leader())?.epoch ?? -1) > epoch) return;
      this.timeOut(node);
      // A tick may pass the request on, and the old leader would then serve it.
      if (isClass && i < others.length - 1) continue;
      // An attacker can be heard first only if it need not wait for the others' timeouts.
      const raised = this.seen(node)?.epoch ?? -1;
      if (i >= others.length || !hasAttackers || this.order !== 'attackers first') this.deliver();
      // Its views begin again after each decision.
      if (isClass && (this.seen(node)?.epoch ?? -1) < raised) return;
    }
  }

  /** Fires the timer that starts an epoch. A class has no cheap copy, so each timer is tried. */
  private timeOut(node: number): void {
    const { driver } = this;
    const timers = driver.timersOf(node);
    if (driver.world.protocol.isCostlyToCopy !== true) {
      driver.perform(timers.findLast((one) => this.startsEpoch(one, timers)) ?? timers.at(-1));
      return;
    }
    const epoch = this.seen(node)?.epoch;
    const isWaiting = (): boolean => this.seen(node)?.epoch === epoch;
    const repeats = driver.hasLyingClass && node !== this.oldLeader;
    const { length } = driver.fresh;
    for (let left = repeats ? MOST.ticks : 1; left > 0 && isWaiting(); left--) {
      // Each tick may send the same messages again, so only those of the last one arrive.
      driver.held.push(...driver.fresh.splice(length));
      for (const timer of driver.timersOf(node).toReversed()) {
        if (isWaiting()) driver.perform(timer);
      }
    }
  }

  private startsEpoch(timer: PendingEvent, among: readonly PendingEvent[]): boolean {
    if (among.length === 1 || !this.driver.mayPerform(timer)) return false;
    const world = this.driver.world.fork();
    world.perform(timer);
    return observationOf(world, timer.actor)?.epoch !== this.seen(timer.actor)?.epoch;
  }

  serve(): void {
    const leader = this.leader();
    const { length } = this.driver.truths;
    for (let left = this.dice.oneOf(COUNTS.requests); left > 0; left--) {
      this.ask(leader < 0 ? this.side : [leader]);
    }
    this.deliver();
    this.awaitProposal(length);
  }

  /** Fires the timers of a leader that proposes from one, unless it has since this many truths. */
  awaitProposal(truths: number): void {
    const { driver } = this;
    const hasProposed = (): boolean =>
      driver.truths.slice(truths).some(({ message }) => message['type'] === driver.timedProposal);
    for (let left = driver.timedProposal === null ? 0 : MOST.ticks; left > 0; left--) {
      const leader = this.leader();
      if (leader < 0 || this.isOver() || hasProposed() || !driver.expire([leader])) return;
      this.deliver();
    }
  }

  /** Lets a client call and retry until its request has reached these nodes. */
  ask(nodes: readonly number[]): void {
    const { driver } = this;
    const { world, fresh } = driver;
    // An idle client is preferred, because its new request can conflict with one that is pending.
    const idle = world.clients.filter(({ open }) => open === null);
    const clients = idle.length > 0 ? idle : world.clients;
    const client = world.nodes.length + (clients[this.dice.below(clients.length)]?.index ?? 0);
    const missing = new Set(nodes);
    for (let tries = 0; tries < 2 * world.nodes.length && missing.size > 0; tries++) {
      if (world.clients.length === 0) this.script([...missing]);
      else {
        const isCall = ({ kind, actor }: PendingEvent): boolean =>
          kind === EventKind.invoke && actor === client;
        driver.perform(driver.pending(isCall)[0] ?? driver.timersOf(client)[0]);
      }
      for (const request of fresh.filter(({ kind }) => kind === EventKind.request)) {
        fresh.splice(fresh.indexOf(request), 1);
        if (missing.delete(request.actor)) driver.perform(request);
      }
    }
  }

  private script(nodes: readonly number[]): void {
    const { driver, requests } = this;
    const { protocol, nodeIds, eventIndex } = driver.world;
    const put = { type: 'put', key: 'x', value: this.firstValue + eventIndex + 1 };
    const commands = protocol.takesPuts === false ? requests : [put];
    if (commands.length === 0) return;
    const command = this.dice.oneOf(commands);
    for (const node of nodes) driver.inject({ kind: 'request', node: nodeIds[node], command });
  }

  fire(node: number): void {
    this.driver.perform(this.driver.timersOf(node)[0]);
    this.deliver();
  }

  /** The held messages for one node arrive after all, from either side. */
  release(): void {
    const { driver } = this;
    const node = this.dice.below(driver.world.nodes.length);
    for (const event of driver.held) if (event.actor === node) driver.perform(event);
  }

  /** Delivers within the side until it is quiet or the stage is over. */
  deliver(): void {
    const { driver, attackers, order } = this;
    const { fresh, world } = driver;
    const isAttackers = ({ from }: PendingEvent): boolean =>
      attackers !== null && world.isByzantine(from);
    const isForAttacker = ({ actor }: PendingEvent): boolean => world.isByzantine(actor);
    while (!driver.isOver && !this.isOver() && !this.pauses()) {
      if (fresh.length === 0 && driver.endBriefWait()) continue;
      if (fresh.length === 0) attackers?.back?.();
      if (fresh.length === 0 && !this.isOver() && attackers?.certify?.(this.side)) continue;
      const place = order === 'any' ? this.dice.below(fresh.length) : 0;
      const first =
        order === 'attackers first' ? (fresh.find(isAttackers) ?? fresh.find(isForAttacker)) : null;
      const next = first ?? fresh[place];
      if (next === undefined) return;
      const copies = isAttackers(next) ? fresh.filter((one) => isCopy(one, next)) : [next];
      for (const event of copies) fresh.splice(fresh.indexOf(event), 1);
      if (isAttackers(next)) {
        // Only a node's first vote may count, so the false one must come before the true one.
        attackers?.back?.();
        attackers?.lieIn(copies, (event) => this.passes(event));
      } else if (this.passes(next)) attackers?.forestall(next);
      for (const event of copies) {
        if (this.passes(event) && !this.isOver()) driver.perform(event);
        else driver.held.push(event);
      }
    }
  }

  private passes(event: PendingEvent): boolean {
    const { kind, from, actor } = event;
    if (kind === EventKind.message && this.cuts(event)) return false;
    if (this.mutes(from) && from !== this.oldLeader && this.seen(from)?.leads === true)
      return false;
    return this.side.includes(actor) && (kind === EventKind.request || this.side.includes(from));
  }

  /** The side's leader in the latest epoch, or -1. */
  leader(): number {
    const epochOf = (node: number): number => this.seen(node)?.epoch ?? -1;
    const leaders = this.side.filter((node) => this.seen(node)?.leads === true);
    return leaders.reduce((best, node) => (epochOf(node) > epochOf(best) ? node : best), -1);
  }

  private seen(node: number): Observation | null {
    return observationOf(this.driver.world, node);
  }
}

function isCopy(one: PendingEvent, other: PendingEvent): boolean {
  if (one.cause !== other.cause || one.from !== other.from) return false;
  return keptContentHash(one.payload as object) === keptContentHash(other.payload as object);
}
