/**
 * The base of PCT and POS: delivers the pending message with the highest priority. Timers have no
 * priority, because one that re-arms itself would starve everything else. They fire at a rate
 * chosen per run, or when nothing is in flight. Faults happen at steps chosen in advance.
 */
import { ChoiceClass, valueOf } from '../../engine/index.ts';
import type { Enabled, PendingEvent, Strategy } from '../../engine/index.ts';
import { Rng } from '../rng.ts';
import { faultWeights, weighted, weightsOf, type Weights } from '../weights.ts';

/** A timer or a client acts once in this many steps. Each run picks one value. */
const STEPS_PER_TIMER: readonly number[] = [6, 12, 24, 48];

/** At most one fault or request in this many steps, on average. */
const STEPS_PER_INTERVENTION = 8;

const interventions: Weights = faultWeights.slice();
interventions[ChoiceClass.client] = 12;

const timers = weightsOf({ client: 1, timer: 2 });

export abstract class Prioritized implements Strategy {
  abstract readonly name: string;
  readonly order = 'untimed';
  readonly draw = valueOf;
  protected readonly rng: Rng;
  /** By event id, offset by `firstId`. In [0, 2^32), or negative once lowered. */
  private readonly priorities: number[] = [];
  /** The priority and the actor of the last choice. -1 if there is none. */
  protected current = -1;
  protected lastActor = -1;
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
        const event = enabled.delivery(choice);
        this.current = this.at(event);
        this.lastActor = event.actor;
        return choice;
      }
      choice = this.timer(enabled);
    }
    // Only faults are left.
    if (choice < 0) choice = this.rng.below(enabled.count);
    this.current = -1;
    this.lastActor = enabled.actor(choice);
    return choice;
  }

  /** The priority that a new event gets. */
  protected abstract priorityOf(event: PendingEvent): number;

  /** Lets a subclass change priorities before each choice. */
  protected abstract beforeChoice(enabled: Enabled, step: number): void;

  protected at(event: PendingEvent): number {
    return this.priorities[event.id - this.firstId] as number;
  }

  protected set(event: PendingEvent, priority: number): void {
    this.priorities[event.id - this.firstId] = priority;
  }

  /** The delivery with the highest priority, or -1 if nothing is in flight. */
  protected highest(enabled: Enabled): number {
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
      this.set(event, this.priorityOf(event));
      this.known = event.id + 1;
    }
  }
}
