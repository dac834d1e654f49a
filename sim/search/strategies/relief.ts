/**
 * A run in the shape of most real stalls. One node is away while the others work. One of those then
 * dies by degrees: some types of its messages are lost on some links. The check that follows leaves
 * it dead, so the node that was away must replace it. Events happen in the order of their times.
 *
 * Some runs end right after an administrative command is committed, and their check crashes no
 * node. A later election or crash would repair a cluster that such a command has left dead.
 */
import { EventKind, leftOf, streamOf, takeSteps } from '../../engine/index.ts';
import { timed, type AnyMessage, type PendingEvent } from '../../engine/index.ts';
import type { World } from '../../engine/index.ts';
import {
  decidesByQuorum,
  hasLog,
  tolerates,
  highestDecided,
  loseMessages,
  perform,
  showsDecisions,
  type Wish,
} from '../../progress/index.ts';
import {
  isLeaderless,
  isNeededForRecovery,
  resolveNodes,
  type RequestFault,
} from '../../faults/index.ts';
import { Dice } from '../attack/dice.ts';
import { setConditions } from '../conditions.ts';
import { passesLastEpoch } from '../last-epoch.ts';
import { crashOf } from '../crash.ts';
import { observationOf } from '../observation.ts';
import { Rng } from '../rng.ts';
import type { Scope } from '../scope.ts';
import type { SearchContext, Watch } from '../search-strategy.ts';

/** A run before its check. */
export interface Prefix extends Pick<Wish, 'victim'> {
  readonly world: World;
  readonly events: number;
  /** The run may have given a correct protocol's backoff the time to grow. */
  readonly mayBeLong?: boolean;
}

/** Each run draws one of each list. The number of nodes that die, one after another. */
const ACTS = [1, 1, 2, 2, 3];
/** What happens besides the acts. Chances are per mille, and for each event. */
interface Style {
  /** The chances of a request when no message is in flight, and when some are. */
  readonly quiet: number;
  readonly busy: number;
  /** The share of requests that go to the leader, in percent. */
  readonly toLeader: number;
  readonly timeouts: number;
  readonly restarts: number;
}

/** Noise wakes a node that should have acted by itself, so two styles have none. */
const CALM: Style = { quiet: 900, busy: 0, toLeader: 100, timeouts: 0, restarts: 0 };
const STYLES: readonly Style[] = [
  CALM,
  CALM,
  { quiet: 300, busy: 0, toLeader: 100, timeouts: 10, restarts: 0 },
  { quiet: 600, busy: 80, toLeader: 20, timeouts: 10, restarts: 0 },
  { quiet: 400, busy: 30, toLeader: 50, timeouts: 30, restarts: 20 },
];
/** The most decisions that a dying node takes part in. Six are enough to fill a small window. */
const MOST_DECISIONS = 6;
/** A node sends about this many types of messages while it works. */
const TYPES = 3;
/** The share of the dying node's links that lose messages. */
const LINK_PERCENTS = [50, 100, 100];
const ABSENCES = ['isolate', 'isolate', 'isolate', 'crash', null] as const;
/** Progress uses up requests, so a run has this many times those of the scope. */
const OPERATIONS_FACTOR = 8;
/** The share of runs that end at an administrative command. */
const AT_COMMAND_PERCENT = 33;
/** A leader refuses a command that would change nothing, so a run tries several. */
const COMMAND_TRIES = 4;
/** An idle cluster has few events, and its backoff must not grow meanwhile. */
const LONGEST_GAP_US = 2_000_000;

export function playRelief(context: SearchContext, number: number, watch?: Watch): Prefix {
  const world = context.copy(number, timed);
  const before = world.counters.events;
  watch?.(world);
  const seed = context.seedOf(number);
  setConditions(world, new Rng(~seed), context.scope);
  const victim = new Relief(world, context.scope, seed).play();
  return { world, events: world.counters.events - before, victim, mayBeLong: true };
}

/** A Paxos shows no leader at its start, but it has quorums or decisions. */
export function mayHaveLeader(world: World): boolean {
  const isDecidingClass = world.protocol.isClass === true && showsDecisions(world);
  return !isLeaderless(world) || decidesByQuorum(world) || isDecidingClass;
}

class Relief extends Dice {
  private readonly world: World;
  private readonly scope: Scope;
  private readonly style = this.oneOf(STYLES);
  private readonly mayTimeOut: boolean;
  private readonly hasPuts: boolean;
  private readonly hasLeaders: boolean;
  /** Only the clients send requests before the end, so that none overtakes the last ones. */
  private readonly isLeftToClients: boolean;
  private awaitsCommand = false;
  private requests = 0;
  private decidedAtRequest = 0;
  private crashes = 0;
  private isLost: (message: PendingEvent) => boolean = () => false;

  constructor(world: World, scope: Scope, seed: number) {
    super(seed);
    this.world = world;
    this.scope = scope;
    const { assumesSynchrony, leaseTimers } = world.protocol;
    this.mayTimeOut = tolerates(scope, 'early-timers') && assumesSynchrony !== true && !leaseTimers;
    this.hasLeaders = mayHaveLeader(world);
    // A request beside the clients is never retried.
    const maySend = world.clients.length === 0 || tolerates(scope, 'extra-requests');
    this.hasPuts = maySend && (world.protocol.takesPuts ?? !isLeaderless(world));
    this.isLeftToClients = world.clients.length > 0 && this.hasPuts && this.percent(33);
  }

  /** Returns the node that died last. */
  play(): number | 'nobody' {
    const { horizon, requests } = this.scope;
    if (this.hasLeaders && this.percent(75))
      this.goOn(horizon >> 1, () => this.leader !== undefined);
    if (!this.hasLeaders || this.percent(30)) this.goOn(this.below(horizon >> 1));
    let away = this.drawMember(-1, 10);
    for (let acts = this.oneOf(ACTS); acts > 0; acts--) away = this.playAct(away);
    if (requests.length > 0 && this.percent(AT_COMMAND_PERCENT)) {
      this.commitCommand();
      return 'nobody';
    }
    // The first steps of the replacement are part of the run, so the check may lose their messages.
    if (this.percent(50) && this.takeAway(away, 'crash')) this.goOn(this.below(horizon >> 2));
    if (this.isLeftToClients || this.percent(15)) this.askFollowers();
    return away;
  }

  /** Sends administrative commands to the leader, until one is committed. */
  private commitCommand(): void {
    const { world, scope } = this;
    this.awaitsCommand = true;
    for (let tries = 0; tries < COMMAND_TRIES && leftOf(world, 'requests') > 0; tries++) {
      this.goOn(scope.horizon >> 1, () => this.leader !== undefined);
      const { leader } = this;
      if (leader === undefined || world.violation !== null) return;
      const before = highestDecided(world);
      const isCommitted = (): boolean => highestDecided(world) > before;
      const command = this.oneOf(scope.requests);
      perform(world, { kind: 'request', node: world.nodeIds[leader], command });
      this.goOn(scope.horizon >> 2, isCommitted);
      if (isCommitted()) return;
    }
  }

  /** The check may lose what these nodes forward, and then only they know of the requests. */
  private askFollowers(): void {
    const { world, leader } = this;
    for (const { id, index, status } of world.nodes) {
      const isAsked = index !== leader && status === 'up' && this.percent(75);
      const command = isAsked ? this.drawCommand() : null;
      if (command !== null) perform(world, { kind: 'request', node: id, command });
    }
  }

  /** Returns the node that has died by degrees, after `away` has returned. */
  private playAct(away: number): number {
    const { horizon } = this.scope;
    const before = this.leader;
    const absence = this.oneOf(ABSENCES);
    const isAway = absence !== null && this.takeAway(away, absence);
    const replacesLeader = isAway && before === away && this.percent(60);
    if (replacesLeader) this.goOn(horizon >> 1, () => this.leader !== before);
    else if (this.percent(30)) this.goOn(this.below(horizon >> 1));
    else if (isAway && this.percent(50)) this.work();
    const dying = this.drawMember(away, replacesLeader ? 80 : 30);
    if (this.scope.drops > 0) this.isLost = this.drawLosses(dying);
    const isBrief = this.percent(replacesLeader ? 80 : 30);
    if (!isBrief) this.work();
    this.goOn(1 + this.below(horizon >> 3));
    this.isLost = () => false;
    if (isAway && absence === 'isolate') perform(this.world, { kind: 'heal', what: 'partitions' });
    else if (isAway) this.atNode('restart', away);
    return dying;
  }

  /** Goes on for a few requests. */
  private work(): void {
    const lastRequest = this.requests + 1 + this.below(MOST_DECISIONS);
    this.goOn(this.scope.horizon, () => this.requests >= lastRequest);
  }

  private get leader(): number | undefined {
    return resolveNodes(this.world, ['{leader}'])[0];
  }

  /** The leader with this probability, and else another voter, if there is one besides `other`. */
  private drawMember(other: number, leaderPercent: number): number {
    const { world, leader = other } = this;
    if (leader !== other && this.percent(leaderPercent)) return leader;
    const voters = observationOf(world, Math.max(0, leader))?.electorates?.flat() ?? world.nodeIds;
    const rest = [...world.nodes.keys()].filter((node) => node !== other && node !== leader);
    const members = rest.filter((node) => voters.includes(world.nodeIds[node] as string));
    return this.oneOf(members.length > 0 && this.percent(90) ? members : rest) ?? 0;
  }

  /** False if the scope or the bounds allow no such fault. */
  private takeAway(node: number, kind: 'isolate' | 'crash'): boolean {
    const { world, scope } = this;
    const mayReturn = leftOf(world, 'restarts') > 0 && leftOf(world, 'crashes') > 1;
    const mayCrash =
      mayReturn && this.crashes < 2 * scope.crashes && !isNeededForRecovery(world, node);
    if (kind === 'crash' ? !mayCrash : scope.partitions === 0) return false;
    if (kind === 'crash') {
      this.crashes++;
      perform(world, crashOf(world, node, scope));
    } else this.atNode(kind, node);
    return true;
  }

  private atNode(kind: string, node: number): void {
    const name = this.world.nodeIds[node] as string;
    perform(this.world, { kind, nodes: [name] });
  }

  /** All types are lost, or one. That is the nth new type, so resends crowd out no other. */
  private drawLosses(dying: number): (message: PendingEvent) => boolean {
    const lostType = this.percent(30) ? null : this.below(TYPES);
    const linkPercent = this.oneOf(LINK_PERCENTS);
    const isFaulty = this.world.nodes.map(() => this.percent(linkPercent));
    const types: string[] = [];
    return ({ from, actor, payload }) => {
      if (from !== dying) return false;
      const { type } = payload as AnyMessage;
      if (!types.includes(type)) types.push(type);
      return isFaulty[actor] === true && (lostType === null || types[lostType] === type);
    };
  }

  private goOn(events: number, isDone = (): boolean => false): void {
    const { world } = this;
    let left = events;
    takeSteps(world.protocol, () => {
      if (left-- <= 0 || world.violation !== null || world.isBeyondBounds || isDone()) return false;
      this.step();
      return true;
    });
  }

  private step(): void {
    const { world, style } = this;
    const next = world.next();
    const isIdle = next === null || next.at > world.now + LONGEST_GAP_US;
    const isQuiet = isIdle || next.kind === EventKind.timer || next.kind === EventKind.clientTimer;
    const requestChance = isQuiet ? style.quiet : style.busy;
    const maySend = !this.isLeftToClients && !this.awaitsCommand;
    if (maySend && this.perMille(requestChance) && this.request()) return;
    const any = this.below(world.nodes.length);
    if (this.mayTimeOut && this.perMille(style.timeouts)) return this.timeOut(any);
    const mayRestart = world.nodes[any]?.status === 'up' && this.perMille(style.restarts);
    if (mayRestart && this.takeAway(any, 'crash')) return this.atNode('restart', any);
    if (!isIdle) this.take(next);
  }

  private perMille(chance: number): boolean {
    return chance > 0 && this.below(1000) < chance;
  }

  private take(event: PendingEvent): void {
    const { world } = this;
    const mayBeLost = event.kind === EventKind.message && streamOf(event) === null;
    if (mayBeLost && leftOf(world, 'losses') > 0 && this.isLost(event))
      loseMessages(world, [event]);
    else world.perform(event);
  }

  /** False if there is no request to send, or no leader to send it to. */
  private request(): boolean {
    const { world, leader } = this;
    // Without a log, a node may become the leader only when it gets a request.
    const needsLeader = leader !== undefined || hasLog(world);
    const isForLeader = needsLeader && this.percent(this.style.toLeader);
    const node = isForLeader ? leader : this.below(world.nodes.length);
    const command = node === undefined || this.waitsForDecision() ? null : this.drawCommand();
    if (node === undefined || command === null) return false;
    perform(world, { kind: 'request', node: world.nodeIds[node], command });
    this.decidedAtRequest = highestDecided(world);
    return true;
  }

  /** Requests that pile up show little, so most wait until the last one is decided. */
  private waitsForDecision(): boolean {
    const { world } = this;
    return this.requests > 0 && highestDecided(world) === this.decidedAtRequest && this.percent(75);
  }

  private timeOut(node: number): void {
    const { world } = this;
    const armed = [...(world.nodes[node]?.timers.values() ?? [])].filter((one) => one.armed);
    if (armed.length === 0) return;
    const timer = this.oneOf(armed);
    if (passesLastEpoch(world, world.schedule.timerEvent(timer))) return;
    perform(world, { kind: 'expire', node: world.nodeIds[node], timer: timer.name });
  }

  private drawCommand(): RequestFault['command'] | null {
    const { operations, requests, putWeight = 1 } = this.scope;
    const puts = this.hasPuts ? putWeight : 0;
    const isSpent = this.requests >= OPERATIONS_FACTOR * operations;
    if (isSpent || puts + requests.length === 0 || leftOf(this.world, 'requests') === 0)
      return null;
    const value = this.requests++;
    const key = this.world.clients.length > 0 ? 'stray' : 'xyzw'.charAt(value % 4);
    return requests[this.below(puts + requests.length) - puts] ?? { type: 'put', key, value };
  }
}
