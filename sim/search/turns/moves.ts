/**
 * The single steps of a turn. Each yields indices into the engine's `Choices`, so a turn does only
 * what the scope, the fault model, leases and FIFO links allow. An impossible step does nothing.
 */
import { ChoiceClass, EventKind } from '../../engine/index.ts';
import type { Choices, PendingEvent, World } from '../../engine/index.ts';
import { liesAbout, shuffled } from '../../faults/index.ts';
import { Rng } from '../rng.ts';

export type Steps<Result = void> = Generator<number, Result, void>;

export class Moves extends Rng {
  readonly world: World;
  /** The messages of the next wave. All other messages in flight are held back. */
  readonly wave: PendingEvent[] = [];
  /** Whether a write joins the wave, like a message. Otherwise it completes at once. */
  holdsWrites = false;
  private readonly choices: Choices;
  private readonly writes: PendingEvent[] = [];
  /** The id of the newest delivery that has been collected. */
  private newest = -1;

  constructor(world: World, choices: Choices, seed: number) {
    super(seed);
    this.world = world;
    this.choices = choices;
  }

  percent(share: number): boolean {
    return share > 0 && this.below(100) < share;
  }

  oneOf<T>(items: readonly T[]): T | undefined {
    return items[this.below(items.length)];
  }

  shuffle<T>(items: readonly T[]): T[] {
    return shuffled(items.length, (bound) => this.below(bound)).map((index) => items[index] as T);
  }

  /** The choices of a class that are enabled now. */
  choicesOf(choiceClass: ChoiceClass, isMeant: (choice: number) => boolean = () => true): number[] {
    const found: number[] = [];
    const end = this.choices.ends[choiceClass] as number;
    for (let choice = this.choices.startOf(choiceClass); choice < end; choice++) {
      if (isMeant(choice)) found.push(choice);
    }
    return found;
  }

  /** The pending events of a class. Deliveries are listed oldest first. */
  eventsOf(choiceClass: ChoiceClass): PendingEvent[] {
    const events = this.choicesOf(choiceClass).map((choice) => this.choices.at(choice));
    return events.filter((event) => event !== null);
  }

  /** Adds new messages to the wave, and completes new writes. */
  *collect(): Steps {
    const { choices, writes } = this;
    const end = choices.startOf(ChoiceClass.client);
    let first = end;
    while (first > 0 && choices.delivery(first - 1).id > this.newest) first--;
    for (let choice = first; choice < end; choice++) {
      const event = choices.delivery(choice);
      (event.kind === EventKind.disk && !this.holdsWrites ? writes : this.wave).push(event);
      this.newest = event.id;
    }
    while (writes.length > 0) yield* this.deliver(writes.shift() as PendingEvent);
  }

  /** Returns whether there was a choice to take. */
  *take(choice: number | undefined): Steps<boolean> {
    if (choice === undefined) return false;
    yield choice;
    yield* this.collect();
    return true;
  }

  /** The engine may first perform what must precede the event, so this takes several steps. */
  *deliver(event: PendingEvent): Steps {
    const { choices, world } = this;
    while (world.schedule.has(event)) {
      let choice = choices.startOf(ChoiceClass.client) - 1;
      while (choice >= 0 && choices.delivery(choice).id !== event.id) choice--;
      if (choice < 0) return;
      yield* this.take(choice);
    }
  }

  /** Fires a timer, or lets a client begin its operation. */
  fire(event: PendingEvent | undefined): Steps<boolean> {
    const choiceClass = event?.kind === EventKind.timer ? ChoiceClass.timer : ChoiceClass.client;
    const isIt = (choice: number): boolean => this.choices.at(choice)?.id === event?.id;
    return this.take(event && this.choicesOf(choiceClass, isIt)[0]);
  }

  /** A crash, a restart or a scripted request. */
  injectAt(choiceClass: ChoiceClass, node: number): Steps<boolean> {
    const atNode = this.choicesOf(choiceClass, (choice) => this.choices.actor(choice) === node);
    return this.take(this.oneOf(atNode));
  }

  /** Amnesia and twins are listed after the lies about messages. */
  *forget(node: number): Steps {
    const { choices } = this;
    const first = choices.startOf(ChoiceClass.lie) + choices.fromLiars().length * liesAbout;
    const isIt = (choice: number): boolean => choice >= first && choices.actor(choice) === node;
    yield* this.take(this.oneOf(this.choicesOf(ChoiceClass.lie, isIt)));
  }

  /** Alters a message of a Byzantine node, and delivers the result. */
  *lieAbout(event: PendingEvent, variant: number): Steps {
    const { choices, wave } = this;
    const start = choices.startOf(ChoiceClass.lie);
    const place = choices.fromLiars().indexOf(event);
    if (start === choices.count || place < 0) return;
    const before = wave.length;
    yield* this.take(start + place * liesAbout + variant);
    for (const altered of wave.splice(before)) yield* this.deliver(altered);
  }

  /** The copy is held back. */
  *duplicate(event: PendingEvent): Steps {
    const { choices, wave } = this;
    const start = choices.startOf(ChoiceClass.duplicate);
    const isIt = (choice: number): boolean => choices.repeatable(choice - start) === event;
    const before = wave.length;
    yield* this.take(this.choicesOf(ChoiceClass.duplicate, isIt)[0]);
    wave.length = before;
  }

  *lose(event: PendingEvent): Steps {
    const { choices } = this;
    const start = choices.startOf(ChoiceClass.drop);
    // This class also lists broken connections, which have no actor.
    const isIt = (choice: number): boolean =>
      choices.actor(choice) === event.actor && choices.message(choice - start) === event;
    yield* this.take(this.choicesOf(ChoiceClass.drop, isIt)[0]);
  }
}
