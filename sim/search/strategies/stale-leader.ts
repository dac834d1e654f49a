/**
 * The leader is the last to know: what is due first happens first, but news of a later epoch does
 * not reach who leads, and then clients turn to everyone who believes to lead. Timers keep their
 * distances, which errors of time need (a lease that outlives its leader) and a random order
 * destroys. Alquraan et al., "An analysis of network-partitioning failures in cloud systems" (OSDI
 * 2018), found that isolating one node is enough for most of them.
 */
import { ChoiceClass, EventKind, mix, valueOf } from '../../engine/index.ts';
import type { Enabled, PendingEvent, RunInfo, Strategy } from '../../engine/index.ts';
import { Rng } from '../rng.ts';
import { swarmWeights } from './random-walk.ts';
import type { ScopedBounds } from '../bounds.ts';
import { weighted, weightsOf, type Weights } from '../weights.ts';

/** What does not wait until it is due. A timer that fires early lets that much time pass. */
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

/** Drawn for each run, in a million: how often an action comes in between, … */
const ACTIONS_PPM = [50_000, 100_000, 200_000, 400_000] as const;
/** … how much of the news is held back, … */
const HELD_PPM = [1_000_000, 1_000_000, 900_000, 500_000] as const;
/** … and how many other messages are late. */
const LATE_PPM = [0, 50_000, 100_000, 200_000] as const;
/** In so many runs one node hears whoever leads no longer, and so stands for election early. */
const DEAF_PPM = 500_000;
/** It begins with one of so many events: later, its log would do for a leader. */
const DEAF_FROM = 50;
/** At most, in microseconds. */
const LATEST = 100_000;
/** While several believe to lead, so often a client begins an operation. */
const ASK_PPM = 600_000;
/** And so often another action comes in between: most of them would end it. */
const SPLIT_PPM = 20_000;
/** An operation that might begin before there are two leaders does so this often. */
const EARLY_PPM = 150_000;

/** Who has crashed is soon up again, before a lease is over. */
const REBOOT_PPM = 400_000;

const clientsOnly = weightsOf({ client: 1 });
const restartsOnly = weightsOf({ restart: 1 });

export class StaleLeader implements Strategy {
  readonly name = 'stale-leader';
  readonly order = 'untimed';
  readonly draw = valueOf;
  private readonly seed: number;
  private readonly rng: Rng;
  private readonly bounds: ScopedBounds;
  private readonly weights: Weights;
  private readonly actionsPpm: number;
  private readonly heldPpm: number;
  private readonly latePpm: number;
  /** Who hears no leader; -1: everybody does. */
  private deaf = -1;
  private deafFrom = 0;

  /** `bounds` know who leads. */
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
    // It stands for election in time, while who hears the leader still believes in it.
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

  /** Clients save their few operations, and their patience. */
  private isTimely(event: PendingEvent | null): boolean {
    if (event?.kind === EventKind.invoke) return this.rng.happens(EARLY_PPM);
    return event?.kind !== EventKind.clientTimer;
  }

  /** Of messages and timers; -1: there is none. */
  private firstDue(enabled: Enabled): number {
    const deliveries = enabled.ends[ChoiceClass.deliver] as number;
    const timers = enabled.ends[ChoiceClass.timer] as number;
    let [first, earliest] = [-1, Infinity];
    for (let i = 0; i < timers; i++) {
      const event = i < deliveries ? enabled.delivery(i) : enabled.at(i);
      // Operations begin when a client is told to.
      if (event === null || event.at >= earliest || event.kind === EventKind.invoke) continue;
      const at = i < deliveries ? event.at + this.delayOf(event) : event.at;
      if (at < earliest) [first, earliest] = [i, at];
    }
    return first;
  }

  /** Always the same for one message, in microseconds; Infinity: until there is nothing else. */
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
