/**
 * PCT: random priorities, and d - 1 points at which the highest drops below all others. It finds a
 * bug of depth d with a probability that is polynomial in the length of a run. Burckhardt et al.,
 * "A randomized scheduler with probabilistic guarantees of finding bugs" (ASPLOS 2010). Chains of
 * messages replace threads, as in Ozkan et al., "Randomized testing of distributed systems with
 * probabilistic guarantees" (PCTCP, OOPSLA 2018). The chains here are simpler: an event's first
 * message continues its chain, and every other message starts a new one.
 *
 * Timers have no priority, because one that re-arms itself would starve everything else. They fire
 * at a rate chosen per run, or when nothing is in flight. Faults happen at steps chosen in advance.
 */
import { ChoiceClass, valueOf } from '../../engine/index.ts';
import type { Enabled, PendingEvent, Strategy } from '../../engine/index.ts';
import { Rng } from '../rng.ts';
import { untimedRuns, type SearchStrategy } from '../search-strategy.ts';
import { faultWeights, weighted, weightsOf, type Weights } from '../weights.ts';

export const pct: SearchStrategy = {
  name: 'pct',
  source: 'Burckhardt et al., PCT, ASPLOS 2010; Ozkan et al., PCTCP, OOPSLA 2018',
  begin: (context) => untimedRuns(context, (seed) => new Pct(seed, context.scope.horizon)),
};

/** Each run picks one of these depths. */
const DEPTHS: readonly number[] = [2, 3, 4, 5];

/** A timer or a client acts once in this many steps. Each run picks one value. */
const STEPS_PER_TIMER: readonly number[] = [6, 12, 24, 48];

/** At most one fault or request in this many steps, on average. */
const STEPS_PER_INTERVENTION = 8;

const interventions: Weights = faultWeights.slice();
interventions[ChoiceClass.client] = 12;

const timers = weightsOf({ client: 1, timer: 2 });

export class Pct implements Strategy {
  readonly name = 'pct';
  readonly order = 'untimed';
  readonly draw = valueOf;
  /** The bug depth that this run targets. */
  readonly depth: number;
  /** How often a priority was lowered. */
  changes = 0;
  private readonly changeAt: readonly number[];
  private continues = false;
  private readonly rng: Rng;
  /** By event id, offset by `firstId`. In [0, 2^32), or negative once lowered. */
  private readonly priorities: number[] = [];
  /** The priority of the last choice. -1 if there is none. */
  private current = -1;
  private readonly stepsPerTimer: number;
  /** By step: 1 where a fault or a request is to happen. */
  private readonly planned: Uint8Array;
  private firstId = -1;
  /** Ids below this one have a priority. */
  private known = 0;

  constructor(seed: number, horizon: number) {
    this.rng = new Rng(seed);
    this.stepsPerTimer = STEPS_PER_TIMER[this.rng.below(STEPS_PER_TIMER.length)] as number;
    this.planned = new Uint8Array(horizon);
    const most = Math.ceil(horizon / STEPS_PER_INTERVENTION);
    for (let i = this.rng.below(most + 1); i > 0; i--) {
      this.planned[this.rng.below(horizon)] = 1;
    }
    this.depth = this.rng.among(DEPTHS);
    this.changeAt = Array.from({ length: this.depth - 1 }, () => this.rng.below(horizon));
  }

  begin(): void {}

  choose(enabled: Enabled, step: number): number {
    this.assign(enabled);
    const isPlanned = this.planned[step] === 1;
    let choice = isPlanned ? weighted(enabled, interventions, this.rng) : -1;
    if (choice < 0 && this.rng.below(this.stepsPerTimer) === 0) choice = this.timer(enabled);
    if (choice < 0) {
      this.beforeChoice(enabled, step);
      choice = this.highest(enabled);
      if (choice >= 0) {
        this.current = this.at(enabled.delivery(choice));
        return choice;
      }
      choice = this.timer(enabled);
    }
    // Only faults are left.
    if (choice < 0) choice = this.rng.below(enabled.count);
    this.current = -1;
    return choice;
  }

  /** The priority that a new event gets. */
  private priorityOf(): number {
    // One child continues the chain of the event that has just happened.
    if (!this.continues || this.current === -1) return this.rng.bits() >>> 0;
    this.continues = false;
    return this.current;
  }

  private beforeChoice(enabled: Enabled, step: number): void {
    this.continues = true;
    if (!this.changeAt.includes(step)) return;
    const best = this.highest(enabled);
    if (best < 0) return;
    this.changes++;
    // Below all random priorities, and above those that were lowered before.
    this.set(enabled.delivery(best), this.changes - this.depth - 1);
  }

  private at(event: PendingEvent): number {
    return this.priorities[event.id - this.firstId] as number;
  }

  private set(event: PendingEvent, priority: number): void {
    this.priorities[event.id - this.firstId] = priority;
  }

  /** The delivery with the highest priority, or -1 if nothing is in flight. */
  private highest(enabled: Enabled): number {
    const deliveries = enabled.ends[ChoiceClass.deliver] as number;
    let best = -1;
    let highest = -Infinity;
    for (let i = 0; i < deliveries; i++) {
      const priority = this.at(enabled.delivery(i));
      if (priority > highest) {
        highest = priority;
        best = i;
      }
    }
    return best;
  }

  private timer(enabled: Enabled): number {
    return weighted(enabled, timers, this.rng);
  }

  /** Assigns priorities to the new deliveries at the end of the list, in order of creation. */
  private assign(enabled: Enabled): void {
    const deliveries = enabled.ends[ChoiceClass.deliver] as number;
    if (deliveries === 0) return;
    if (this.firstId < 0) {
      this.firstId = enabled.delivery(0).id;
      this.known = this.firstId;
    }
    let first = deliveries;
    while (first > 0 && enabled.delivery(first - 1).id >= this.known) first--;
    if (first === deliveries) return;
    for (let i = first; i < deliveries; i++) {
      const event = enabled.delivery(i);
      while (this.priorities.length < event.id - this.firstId) this.priorities.push(0);
      this.set(event, this.priorityOf());
      this.known = event.id + 1;
    }
  }
}
