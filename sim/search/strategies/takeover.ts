/**
 * Replaces a leader as early as the protocol allows, and then asks the old one. A stale read needs
 * all of these steps within one lease or round of heartbeats, which chance rarely arranges:
 *
 * 1. `serving`: the request of one client, the writer, waits at a node, the successor. Another node
 *    becomes leader and serves the other clients.
 * 2. `isolating`: the leader's links fail one by one over some rounds of its timers. Replies that
 *    are held arrive rounds later. A follower may restart.
 * 3. `election`: the successor's campaign reaches the others, and the writer works with the new
 *    leader.
 * 4. `asking`: the other clients, who were idle, return to the old leader.
 * 5. `healing`: its links work again, so it learns of its successor while their requests are open.
 *
 * Whatever is not held happens in the order in which it is due, so little time is wasted.
 */
import { ChoiceClass, Choices, EventKind, run, timed, valueOf } from '../../engine/index.ts';
import type { PendingEvent, Request, Strategy, World } from '../../engine/index.ts';
import { ScopedBounds } from '../bounds.ts';
import { driftBoundOf } from '../../faults/index.ts';
import { setConditions } from '../conditions.ts';
import { Rng } from '../rng.ts';
import { forever, untimedRuns, type SearchStrategy } from '../search-strategy.ts';
import { observationOf } from '../observation.ts';
import { endRun } from './end-run.ts';
import { StaleLeader } from './stale-leader.ts';

/** With leases, some runs follow no steps, and only keep the old leader unaware. */
const UNPLANNED_ONE_IN = 2;
/** A restart may erase a promise to the leader. A quorum must forget, so few are spared. */
const RESTARTS_ONE_IN = 3;
const SPARED_ONE_IN = 4;
/** A late reply may be counted for a newer round, or for a read that began after it. */
const LATE_ROUND_ONE_IN = 3;
const REPLIES_FOLLOW_ONE_IN = 2;
/** Both use up time of the lease, so each is the rarer case. */
const BUSY_ONE_IN = 3;
const LATE_CAMPAIGN_ONE_IN = 3;
/** A paused leader cannot step down, and a running one may renew its lease wrongly. */
const PAUSE_ONE_IN = 2;

export const takeover: SearchStrategy = {
  name: 'takeover',
  source: 'the earliest change of leader, then requests to the old one (Schism)',
  begin(context) {
    const unaware = untimedRuns(context, (seed) => new StaleLeader(seed, context.bounds), endRun);
    const start = context.copy(0, timed);
    // Without a client for each leader, all that is left is to keep the old one unaware.
    if (start.clients.length < 2) return unaware;
    const hasLeases = driftBoundOf(start) !== null;
    const { scope } = context;
    const bounds = new ScopedBounds({ ...scope, operations: 2 * scope.operations });
    const choices = new Choices(bounds);
    return {
      run(number, watch) {
        const seed = context.seedOf(number);
        if (hasLeases && new Rng(seed + 5).below(UNPLANNED_ONE_IN) === 0)
          return unaware.run(number, watch);
        const { world } = new Takeover(seed, bounds, choices, (by) => context.copy(number, by));
        watch?.(world);
        setConditions(world, new Rng(~seed), scope);
        const { events } = run(world, { untilUs: forever, maxEvents: 2 * scope.horizon }, choices);
        const violation = world.violation ?? world.finish();
        return { events, violation, world, worldSeed: context.worldSeedOf(number) };
      },
    };
  },
};

/** The most rounds of messages while the leader's links fail, and then until the successor acts. */
const ROUNDS = 4;
/** The events for each node that the old leader gets to answer. */
const LAST_EVENTS = 6;
/** Once its links heal, all that it has sent in that time must arrive and be answered. */
const HEALING_EVENTS = 3 * LAST_EVENTS;

/** When a follower stops hearing the leader and when its replies stop arriving, in rounds. */
interface Link {
  readonly inboundCutFrom: number;
  readonly outboundCutFrom: number;
  restarts: boolean;
}

class Takeover implements Strategy {
  readonly name = 'takeover';
  readonly order = 'untimed';
  readonly draw = valueOf;
  readonly world: World;
  private readonly rng: Rng;
  private readonly bounds: ScopedBounds;
  private readonly choices: Choices;
  private readonly links: readonly Link[];
  /** The round in which the last link fails, and the one in which the successor acts. */
  private readonly lastRound: number;
  private readonly successorRound: number;
  /** Held replies arrive in this round, or else when the old leader is asked. */
  private readonly lateRound: number;
  private readonly repliesFollowRequest: boolean;
  /** A client keeps the leader busy while its links fail, which may start further rounds. */
  private readonly isBusy: boolean;
  /** The successor stops hearing the leader so early that its campaign has already begun. */
  private readonly isSuccessorReady: boolean;
  /** The leader's timers stop when the successor acts, as in a pause. */
  private readonly pauses: boolean;
  /** For each round that has begun: the index of its first event. */
  private readonly rounds: number[] = [];
  private stage: 'serving' | 'isolating' | 'election' | 'asking' | 'healing' = 'serving';
  /** Operations that may still begin in this stage. */
  private operations: number;
  private successor = -1;
  private writer = -1;
  /** The event from which a ready successor's links are held. */
  private successorCutAt = Infinity;
  private hasCampaigned = false;
  private last: PendingEvent | null = null;
  private leader = -1;
  /** The clients that await an answer to a read. Without any, healing has nothing to show. */
  private readonly readers = new Set<number>();
  private wasAsked = false;
  /** The first events of `asking` and of `healing`. */
  private askedFrom = Infinity;
  private healedFrom = Infinity;
  /** The last event of either stage. */
  private endsAt = Infinity;

  constructor(
    seed: number,
    bounds: ScopedBounds,
    choices: Choices,
    makeWorld: (strategy: Strategy) => World,
  ) {
    const rng = new Rng(seed);
    this.rng = rng;
    this.bounds = bounds;
    this.choices = choices;
    this.world = makeWorld(this);
    const { nodes, clients } = this.world;
    this.operations = clients.length + rng.below(2);
    this.lastRound = 1 + rng.below(ROUNDS);
    const restarts = rng.below(RESTARTS_ONE_IN) === 0;
    this.links = nodes.map(() => {
      const inboundCutFrom = this.lastRound - this.some(this.lastRound);
      const outboundCutFrom = inboundCutFrom - this.some(inboundCutFrom);
      return {
        inboundCutFrom,
        outboundCutFrom,
        restarts: restarts && rng.below(SPARED_ONE_IN) > 0,
      };
    });
    this.successorRound = this.lastRound + this.some(ROUNDS);
    this.lateRound =
      rng.below(LATE_ROUND_ONE_IN) === 0 ? this.lastRound + rng.below(ROUNDS) : Infinity;
    this.repliesFollowRequest = rng.below(REPLIES_FOLLOW_ONE_IN) === 0;
    this.isBusy = rng.below(BUSY_ONE_IN) === 0;
    this.isSuccessorReady = rng.below(LATE_CAMPAIGN_ONE_IN) > 0;
    this.pauses = rng.below(PAUSE_ONE_IN) === 0;
  }

  begin(): void {}

  choose(): number {
    const { choices, world } = this;
    if (this.last !== null) this.note(this.last);
    const lacksWriter = this.writer < 0 && this.operations === 0;
    if (lacksWriter) return -1;
    this.advance();
    if (this.stage === 'healing' && (world.eventIndex > this.endsAt || this.readers.size === 0))
      return -1;
    let choice = this.restart();
    if (choice < 0) choice = this.invocation();
    if (choice < 0) choice = this.firstDue();
    this.last = choice < 0 ? null : choices.at(choice);
    return choice;
  }

  /** 0 in half of all cases, and otherwise up to `most`. */
  private some(most: number): number {
    return most === 0 || this.rng.below(2) === 0 ? 0 : 1 + this.rng.below(most);
  }

  /** Takes in what the last event did. */
  private note({ kind, actor }: PendingEvent): void {
    const { world, stage, leader } = this;
    const choice = this.find(ChoiceClass.deliver, (_, event) => event?.cause === world.eventIndex);
    const sent = choice < 0 ? null : this.choices.delivery(choice);
    if (kind === EventKind.response) this.readers.delete(actor);
    if (sent?.kind === EventKind.request) {
      if ((sent.payload as Request).command.type === 'get') this.readers.add(actor);
      else if (this.writer < 0 && !this.leads(sent.actor)) {
        this.writer = actor;
        this.successor = sent.actor;
      }
    }
    if (kind === EventKind.request && actor === leader) this.wasAsked = stage === 'asking';
    if (kind !== EventKind.timer) return;
    if (actor === this.successor) this.hasCampaigned ||= sent !== null;
    else if (actor === leader) {
      if (stage !== 'serving' && sent !== null) this.rounds.push(world.eventIndex);
    } else if (stage === 'isolating' && this.rounds.length > this.lastRound) {
      // The follower's promise may have run out.
      this.beginElection();
    }
  }

  private beginElection(): void {
    this.stage = 'election';
    this.operations = this.some(1);
  }

  private advance(): void {
    const { world, stage, writer } = this;
    if (stage === 'serving') {
      this.leader = world.nodes.findIndex(({ index }) => this.leads(index));
      if (this.leader < 0 || this.operations > 0) return;
      const isServed = world.clients.every((_, i) => {
        const client = world.nodes.length + i;
        return client === writer || this.invocationOf(client) >= 0;
      });
      if (!isServed) return;
      if (this.isSuccessorReady) {
        this.successorCutAt = Math.min(this.successorCutAt, world.eventIndex + 1);
        // A candidate that awaits its disk sends nothing when its timer fires.
        this.hasCampaigned ||= this.epochOf(this.successor) > this.epochOf(this.leader);
        if (!this.hasCampaigned && this.hasTimer(this.successor)) return;
      }
      this.stage = 'isolating';
      this.rounds.push(world.eventIndex + 1);
      this.operations = this.isBusy ? 1 : 0;
    } else if (stage === 'isolating' && this.isOver(this.successorRound)) {
      this.beginElection();
    } else if (stage === 'election' && this.operations === 0 && this.invocationOf(writer) >= 0) {
      this.stage = 'asking';
      this.operations = 2 * world.clients.length;
      this.askedFrom = world.eventIndex + 1;
      this.endsAt = world.eventIndex + LAST_EVENTS * world.nodes.length;
    } else if (stage === 'asking' && world.eventIndex > this.endsAt) {
      this.stage = 'healing';
      this.healedFrom = world.eventIndex + 1;
      this.endsAt = world.eventIndex + HEALING_EVENTS * world.nodes.length;
    }
  }

  /** Whether this round has begun and its messages have arrived, or no round will come. */
  private isOver(round: number): boolean {
    const begun = this.rounds.length - 1;
    if (begun > round) return true;
    if (begun < round && this.hasTimer(this.leader)) return false;
    const isComing = (_: number, event: PendingEvent | null) =>
      event?.from === this.leader && !this.isHeld(event);
    return this.find(ChoiceClass.deliver, isComing) < 0;
  }

  private hasTimer(node: number): boolean {
    return this.find(ChoiceClass.timer, (actor) => actor === node) >= 0;
  }

  /** A follower restarts right after its last promise to the leader. */
  private restart(): number {
    const down = this.find(ChoiceClass.restart, () => true);
    if (down >= 0 || this.stage === 'serving') return down;
    for (const [node, link] of this.links.entries()) {
      const isFollower = node !== this.leader && node !== this.successor;
      if (!link.restarts || !isFollower || !this.isOver(link.inboundCutFrom)) continue;
      link.restarts = false;
      return this.find(ChoiceClass.crash, (actor) => actor === node);
    }
    return -1;
  }

  private invocation(): number {
    const { writer, stage } = this;
    if (this.operations === 0) return -1;
    if (stage === 'isolating' && this.rounds.length <= this.lastRound) return -1;
    const choice = this.find(
      ChoiceClass.client,
      (actor, event) =>
        event?.kind === EventKind.invoke && (actor === writer) === (stage === 'election'),
    );
    if (choice >= 0) this.operations--;
    return choice;
  }

  private firstDue(): number {
    const { choices } = this;
    let first = -1;
    let earliest = Infinity;
    for (let i = 0; i < choices.startOf(ChoiceClass.restart); i++) {
      const event = choices.at(i);
      if (event === null || event.at >= earliest || this.isHeld(event)) continue;
      first = i;
      earliest = event.at;
    }
    return first;
  }

  private isHeld(event: PendingEvent): boolean {
    const { kind, actor, from, cause } = event;
    const { stage, leader, successor, writer, links, rounds } = this;
    const isEarly = stage === 'serving' || stage === 'isolating';
    if (kind === EventKind.invoke) return true;
    if (kind === EventKind.timer) {
      if (!isEarly) return this.pauses && actor === leader;
      return actor === successor && (this.hasCampaigned || this.successorCutAt === Infinity);
    }
    if (from === writer || actor === writer) return isEarly || !this.hasRival();
    // A node that knows no leader would make the client back off.
    if (kind === EventKind.request && stage === 'serving') return !this.knowsLeader(actor);
    if (kind === EventKind.message && stage === 'healing') {
      // The successor's earlier messages would bring the old leader up to date before it answers.
      return from === leader ? cause < this.askedFrom : actor === leader && cause < this.healedFrom;
    }
    const isCut = from === successor ? isEarly : from === leader && actor === successor;
    if (isCut && cause >= this.successorCutAt) return true;
    if (kind !== EventKind.message || stage === 'serving') return false;
    if (from === leader)
      return cause >= (rounds[(links[actor]?.inboundCutFrom ?? 0) + 1] ?? Infinity);
    if (actor !== leader) return false;
    if (this.bounds.isNewsToLeader(event)) return true;
    if (cause < (rounds[(links[from]?.outboundCutFrom ?? 0) + 1] ?? Infinity)) return false;
    if (rounds.length > this.lateRound) return false;
    return stage !== 'asking' || (this.repliesFollowRequest && !this.wasAsked);
  }

  /** Where not even the leader names one, as in a class, a node knows it once there is one. */
  private knowsLeader(node: number): boolean {
    const namesNone = (index: number) => observationOf(this.world, index)?.leader === null;
    return !namesNone(node) || namesNone(this.leader);
  }

  private hasRival(): boolean {
    return this.world.nodes.some(({ index }) => index !== this.leader && this.leads(index));
  }

  private epochOf(node: number): number {
    return observationOf(this.world, node)?.epoch ?? 0;
  }

  private leads(node: number): boolean {
    return observationOf(this.world, node)?.leads === true;
  }

  /** The choice that starts this client's next operation, or -1 if it is busy. */
  private invocationOf(client: number): number {
    const isIt = (actor: number, event: PendingEvent | null) =>
      actor === client && event?.kind === EventKind.invoke;
    return this.find(ChoiceClass.client, isIt);
  }

  private find(
    choiceClass: ChoiceClass,
    isMeant: (actor: number, event: PendingEvent | null) => boolean,
  ): number {
    const { choices } = this;
    for (let i = choices.startOf(choiceClass); i < (choices.ends[choiceClass] as number); i++) {
      if (isMeant(choices.actor(i), choices.at(i))) return i;
    }
    return -1;
  }
}
