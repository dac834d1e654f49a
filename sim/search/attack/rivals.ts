/** Makes rivals of a true message from the messages of a library. All messages here are flat. */
import { contentHash } from '../../engine/index.ts';
import { distance, grafts, hasEvidence, inPlaceOf, kindOf } from '../../faults/index.ts';
import { positionsOf, slotsIn, takenOver, withFalseEvidence } from '../../faults/index.ts';
import type { Forger, Part } from '../../faults/index.ts';
import type { Dice } from './dice.ts';
import type { Borrowed, Library } from './library.ts';

/** A message of another type may fit in several positions. */
const MOST_POSITIONS = 2;

/** The lies that hold a part of a message from another run. */
export const borrowedLies = new WeakSet<Part>();

export class Rivals {
  private readonly library: Library;
  private readonly forger: Forger;
  private readonly dice: Dice;
  /** Whether the run has begun with decisions. */
  private readonly hasHistory: boolean;

  constructor(library: Library, forger: Forger, dice: Dice, hasHistory: boolean) {
    this.library = library;
    this.forger = forger;
    this.dice = dice;
    this.hasHistory = hasHistory;
  }

  /** Messages of the kind of `truth`. */
  of(truth: Part): Part[] {
    const kind = kindOf(truth);
    const alike = this.library.messages.filter((one) => one.kind === kind);
    const others = this.placed(alike, truth);
    const grafted = others.flatMap((other) => grafts(this.forger, truth, other));
    return this.versionsOf(others, grafted);
  }

  /** Messages of this type, for the position of `truth`. */
  ofType(type: unknown, truth: Part): Part[] {
    const messages = this.library.messages.filter(({ message }) => message['type'] === type);
    return this.versionsOf(this.placed(messages, truth), []);
  }

  /** A valid message may make its receiver ignore the rest, so the least likely ones come first. */
  private versionsOf(borrowed: readonly Part[], grafted: readonly Part[]): Part[] {
    const { dice, forger } = this;
    const forged = borrowed.map((message) => withFalseEvidence(forger, message));
    const whole = borrowed.filter((_, i) => forged[i]?.length === 0);
    const all = [...dice.inAnyOrder(forged.flat()), ...dice.inAnyOrder(grafted), ...whole];
    for (const lie of all) borrowedLies.add(lie);
    return [...new Map(all.map((one) => [contentHash(one), one])).values()];
  }

  /**
   * A few of the nearest messages, as the attacker's own and in the place of `truth`: those with
   * the least and the most evidence, or else those for the first positions that `truth` leaves
   * open.
   */
  private placed(messages: readonly Borrowed[], truth: Part): Part[] {
    const sizeOf = ({ message }: Borrowed): number => slotsIn(message).length;
    const nearest = this.nearest(messages, truth).toSorted((a, b) => sizeOf(a) - sizeOf(b));
    const chosen = nearest.some(({ message }) => hasEvidence(message))
      ? nearest.filter((_, i) => i === 0 || i === nearest.length - 1)
      : byPosition(nearest).slice(0, MOST_POSITIONS);
    return chosen.map(({ author, message }) =>
      inPlaceOf(takenOver(this.forger, message, author), truth),
    );
  }

  /** The position counts most, then the author, and then how its run has begun. */
  private nearest(messages: readonly Borrowed[], truth: Part): Borrowed[] {
    const ranks = messages.map(
      ({ author, message, hasHistory }) =>
        4 * distance(message, truth) +
        2 * Number(author !== this.forger.self) +
        Number(hasHistory !== this.hasHistory),
    );
    const best = Math.min(...ranks);
    return this.dice.inAnyOrder(messages.filter((_, i) => ranks[i] === best));
  }
}

/** One message for each position, the earliest first. */
function byPosition(messages: readonly Borrowed[]): Borrowed[] {
  const sumOf = ({ message }: Borrowed): number =>
    positionsOf(message).reduce((sum, [, value]) => sum + value, 0);
  const distinct = new Map(messages.map((one) => [sumOf(one), one]));
  return [...distinct.values()].toSorted((a, b) => sumOf(a) - sumOf(b));
}
