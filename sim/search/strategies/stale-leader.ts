/**
 * Keeps a deposed leader unaware. Events happen in the order in which they are due, but messages
 * from a later epoch do not reach a leader, and clients then contact every node that believes it
 * leads. Timers keep their spacing, which lease bugs need and a random order destroys. Alquraan et
 * al., "An analysis of network-partitioning failures in cloud systems" (OSDI 2018), found that
 * isolating one node triggers most such failures.
 */
import { ChoiceClass, EventKind, mix, valueOf } from '../../engine/index.ts';
import type { Enabled, PendingEvent, RunInfo, Strategy } from '../../engine/index.ts';
import { Rng } from '../rng.ts';
import type { ScopedBounds } from '../bounds.ts';
import { swarmWeights, weighted, weightsOf, type Weights } from '../weights.ts';

/** Actions that may happen out of order. Firing a timer early advances time to its deadline. */
const actions = weightsOf({
  client: 30,
  timer: 30,
  restart: 40,
  heal: 4,
  crash: 12,
  drop: 1,
  duplicate: 3,
  partition: 1,
  timeline: 6,
  lie: 4,
});

/** Each run picks one probability from each list, in parts per million. An action intervenes: */
const ACTIONS_PPM = [50_000, 100_000, 200_000, 400_000] as const;
/** A message from a later epoch is withheld from a leader: */
const HELD_PPM = [1_000_000, 1_000_000, 900_000, 500_000] as const;
/** Any other message is late: */
const LATE_PPM = [0, 50_000, 100_000, 200_000] as const;
/** The probability that one node stops hearing leaders, and so starts an election early. */
const DEAF_PPM = 500_000;
/** That begins within this many events. Later, its log would be current enough to win. */
const DEAF_FROM = 50;
/** The longest delay of a late message, in microseconds. */
const LATEST = 100_000;
/** With several leaders: the probability that a client starts an operation. */
const ASK_PPM = 600_000;
/** With several leaders: the probability of another action. Most actions would end the split. */
const SPLIT_PPM = 20_000;
/** The probability that an operation is allowed before there are two leaders. */
const EARLY_PPM = 150_000;

/** A crashed node restarts quickly, before its lease expires. */
const REBOOT_PPM = 400_000;

const clientsOnly = weightsOf({ client: 1 });
const restartsOnly = weightsOf({ restart: 1 });

export class StaleLeader implements Strategy {
  readonly name = 'takeover';
  readonly order = 'untimed';
  readonly draw = valueOf;
  private readonly seed: number;
  private readonly rng: Rng;
  private readonly bounds: ScopedBounds;
  private readonly weights: Weights;
  private readonly actionsPpm: number;
  private readonly heldPpm: number;
  private readonly latePpm: number;
  /** The node that hears no leader, or -1. */
  private deaf = -1;
  private deafFrom = 0;

  /** `bounds` tracks the leaders. */
  constructor(seed: number, bounds: ScopedBounds) {
    this.seed = seed;
    this.bounds = bounds;
    const rng = new Rng(seed);
    this.rng = rng;
    this.weights = swarmWeights(actions, rng);
    this.actionsPpm = ACTIONS_PPM[rng.below(ACTIONS_PPM.length)] as number;
    this.heldPpm = HELD_PPM[rng.below(HELD_PPM.length)] as number;
    this.latePpm = LATE_PPM[rng.below(LATE_PPM.length)] as number;
  }

  begin({ nodes }: RunInfo): void {
    if (!this.rng.happens(DEAF_PPM)) return;
    this.deaf = this.rng.below(nodes);
    this.deafFrom = this.rng.below(DEAF_FROM);
    // Timers fire on time, so it starts an election while the others still follow the leader.
    this.weights[ChoiceClass.timer] = 0;
  }

  choose(enabled: Enabled): number {
    const { rng, weights } = this;
    const isSplit = this.bounds.leaders > 1;
    if (isSplit && rng.happens(ASK_PPM)) {
      const asked = weighted(enabled, clientsOnly, rng);
      if (asked >= 0 && enabled.at(asked)?.kind !== EventKind.clientTimer) return asked;
    }
    if (rng.happens(REBOOT_PPM)) {
      const reboot = weighted(enabled, restartsOnly, rng);
      if (reboot >= 0) return reboot;
    }
    if (rng.happens(isSplit ? SPLIT_PPM : this.actionsPpm)) {
      const action = weighted(enabled, weights, rng);
      if (action >= 0 && this.isTimely(enabled.at(action))) return action;
    }
    const due = this.firstDue(enabled);
    if (due >= 0) return due;
    const action = weighted(enabled, weights, rng);
    return action < 0 ? rng.below(enabled.count) : action;
  }

  /** Clients save their few operations for later, and do not time out early. */
  private isTimely(event: PendingEvent | null): boolean {
    if (event?.kind === EventKind.invoke) return this.rng.happens(EARLY_PPM);
    return event?.kind !== EventKind.clientTimer;
  }

  /** The message or timer that is due first, or -1. */
  private firstDue(enabled: Enabled): number {
    const deliveries = enabled.ends[ChoiceClass.deliver] as number;
    const timers = enabled.ends[ChoiceClass.timer] as number;
    let first = -1;
    let earliest = Infinity;
    for (let i = 0; i < timers; i++) {
      const event = i < deliveries ? enabled.delivery(i) : enabled.at(i);
      // Operations start only as actions.
      if (event === null || event.at >= earliest || event.kind === EventKind.invoke) continue;
      const at = i < deliveries ? event.at + this.delayOf(event) : event.at;
      if (at < earliest) {
        first = i;
        earliest = at;
      }
    }
    return first;
  }

  /** A message's fixed extra delay, in microseconds. Infinity withholds it. */
  private delayOf(event: PendingEvent): number {
    const fate = new Rng(mix(this.seed, event.id));
    if (fate.happens(this.heldPpm) && this.bounds.isNewsToLeader(event)) return Infinity;
    if (this.isUnheard(event)) return Infinity;
    return fate.happens(this.latePpm) ? fate.below(LATEST) : 0;
  }

  private isUnheard(event: PendingEvent): boolean {
    if (event.actor !== this.deaf || event.cause < this.deafFrom) return false;
    return this.bounds.isFromLeader(event);
  }
}
