/**
 * One turn: some nodes, mostly a quorum, get an opening and then hear each other wave by wave. A
 * wave is all that the one before has sent. The last wave reaches only some nodes, which leaves a
 * vote, a lock or a decision that the others lack.
 */
import { ChoiceClass, type PendingEvent } from '../../engine/index.ts';
import { liesAbout } from '../../faults/index.ts';
import { observationOf } from '../observation.ts';
import type { Moves, Steps } from './moves.ts';
import { drawTimeout, release, request, restart, timeOut, timeOutOthers } from './openings.ts';
import { timerLike, timersAt, type Side, type Timeout } from './openings.ts';
import type { Style } from './style.ts';

/** Probabilities in percent. */
const HALF = 50;
const TIMELINE_FAULT = 30;
const KEEPS_FIRST_MESSAGES = 90;
const WITH_BYZANTINE = 80;

export class Turn {
  private readonly moves: Moves;
  private readonly style: Style;
  private side: Side;
  private readonly firstEvent: number;
  private readonly endsAtProgress: boolean;
  /** The timeout at one node that has opened the turn, until its messages are delivered. */
  private loneTimeout: Timeout | null = null;

  constructor(moves: Moves, style: Style, quorum: number) {
    this.moves = moves;
    this.style = style;
    this.side = this.drawSide(quorum);
    this.firstEvent = moves.world.eventIndex + 1;
    this.endsAtProgress = moves.percent(style.endsAtProgress);
  }

  /** `previous`: the index of the first event of the turn before, or null in the first turn. */
  *play(previous: number | null): Steps {
    const { moves, style } = this;
    const { wave } = moves;
    yield* moves.collect();
    const held = wave.splice(0);
    if (moves.percent(previous === null ? KEEPS_FIRST_MESSAGES : style.resume)) {
      for (const event of held) if (event.cause >= (previous ?? -1)) wave.push(event);
    }
    const goesOn = wave.length > 0;
    if (goesOn && previous !== null && moves.percent(HALF))
      this.side = this.sideOf(moves.world.nodes.length);
    yield* this.prepare();
    if (!goesOn) yield* this.open();
    if (moves.percent(style.race)) yield* this.open();
    yield* this.deliverWaves();
  }

  private *deliverWaves(): Steps {
    const { moves, style } = this;
    const { wave } = moves;
    let left = moves.below(style.waves + 1);
    while (left >= 0) {
      const { side, loneTimeout } = this;
      this.loneTimeout = null;
      if (wave.length === 0 && loneTimeout === null) {
        yield* this.whenQuiet();
        if (wave.length === 0) return;
      }
      if (!(yield* this.deliverWave(left > 0 ? side : this.lastReceivers()))) return;
      // One timeout starts an election, but no node answers it where a view change needs many.
      if (loneTimeout !== null && wave.length === 0 && left > 0) {
        yield* timeOutOthers(moves, loneTimeout, side);
        continue;
      }
      if (moves.percent(style.join)) this.side = this.sideOf(moves.world.nodes.length);
      left--;
    }
  }

  private lastReceivers(): readonly number[] {
    const { moves, side } = this;
    const count = side.length > 2 && moves.percent(HALF) ? 1 : moves.below(side.length);
    return moves.shuffle(side).slice(0, count);
  }

  private drawSide(quorum: number): Side {
    const { moves, style } = this;
    const { nodes, correctNodes } = moves.world;
    // The correct nodes must be a quorum, and most Byzantine protocols have no smaller one.
    const needsMore = correctNodes.length < nodes.length && moves.percent(HALF);
    let size = needsMore ? Math.max(quorum, correctNodes.length) : quorum;
    if (moves.percent(style.anyNumber)) size = 1 + moves.below(nodes.length);
    else if (moves.percent(style.everyone)) size = nodes.length;
    return this.sideOf(size);
  }

  /** Safety rests on the nodes that two quorums share, so these are mostly the Byzantine ones. */
  private sideOf(size: number): Side {
    const { moves } = this;
    const { world } = moves;
    const nodes = moves.shuffle([...world.nodes.keys()]);
    if (moves.percent(WITH_BYZANTINE)) {
      nodes.sort((a, b) => Number(world.isByzantine(b)) - Number(world.isByzantine(a)));
    }
    const [first = 0, ...others] = moves.shuffle(nodes.slice(0, size));
    return [first, ...others];
  }

  private *prepare(): Steps {
    const { moves, style } = this;
    const { world } = moves;
    for (const choiceClass of [ChoiceClass.heal, ChoiceClass.timeline]) {
      if (moves.percent(TIMELINE_FAULT)) yield* moves.take(moves.choicesOf(choiceClass)[0]);
    }
    for (const node of this.side) {
      const isDown = world.nodes[node]?.status === 'down';
      if (isDown && moves.percent(HALF)) yield* moves.injectAt(ChoiceClass.restart, node);
      if (world.isByzantine(node) && moves.percent(style.forget)) yield* moves.forget(node);
    }
  }

  private *open(): Steps {
    const { moves, style, side } = this;
    if (moves.percent(style.restart)) {
      yield* restart(moves, side);
      if (moves.wave.length > 0 && moves.percent(HALF)) return;
    }
    const before = moves.world.eventIndex;
    const isIdle = (): boolean => moves.world.eventIndex === before;
    if (moves.percent(style.release)) yield* release(moves, side);
    if (isIdle() && moves.percent(style.request / 2)) yield* request(moves, side);
    if (isIdle()) yield* this.timeOut();
    if (isIdle()) yield* request(moves, side);
    if (isIdle()) yield* release(moves, side);
  }

  private *timeOut(): Steps {
    const { moves, style, side } = this;
    const timeout = drawTimeout(moves, side);
    if (timeout === null) return;
    yield* timeOut(moves, timeout, timeout.model.actor);
    if (moves.percent(style.together)) yield* timeOutOthers(moves, timeout, side);
    else this.loneTimeout = timeout;
  }

  /** A protocol may wait for a request, or for a timer it has just set: a batch, a slow path. */
  private *whenQuiet(): Steps {
    const { moves, style, side } = this;
    if (moves.percent(style.request)) yield* request(moves, side);
    if (moves.wave.length > 0) return;
    const timers = timersAt(moves, side);
    const isImpatient = moves.percent(style.impatient);
    // A node's longest timer usually starts the next epoch, which is the job of the next turn.
    const isShort = ({ actor, name, at }: PendingEvent): boolean =>
      timers.some((other) => other.actor === actor && other.name !== name && other.at > at);
    const timer = timers.find(
      (one) => one.cause >= this.firstEvent && (isImpatient || isShort(one)),
    );
    if (timer === undefined) return;
    for (const node of moves.percent(HALF) ? side : [timer.actor]) {
      yield* moves.fire(timerLike(moves, timer, node));
    }
  }

  /** Returns whether the turn goes on. */
  private *deliverWave(receivers: readonly number[]): Steps<boolean> {
    const { moves, style } = this;
    const { world } = moves;
    const lie = moves.percent(style.lie) ? moves.below(liesAbout) : -1;
    const liesToAll = moves.percent(HALF);
    for (const event of moves.shuffle(moves.wave.splice(0))) {
      if (!this.passes(event, receivers)) {
        if (world.keepsOrder && moves.percent(style.lose)) yield* moves.lose(event);
        continue;
      }
      const before = this.progressOf(event.actor);
      const isAltered = lie >= 0 && world.isByzantine(event.from);
      if (isAltered && (liesToAll || moves.percent(HALF))) yield* moves.lieAbout(event, lie);
      if (moves.percent(style.duplicate)) yield* moves.duplicate(event);
      yield* moves.deliver(event);
      if (this.progressOf(event.actor) > before && moves.percent(HALF)) return false;
    }
    return true;
  }

  /** Clients belong to every side. */
  private passes({ from, actor }: PendingEvent, receivers: readonly number[]): boolean {
    const { moves, style, side } = this;
    const { nodes } = moves.world;
    const isHeard = nodes[from] === undefined || side.includes(from);
    const hears = nodes[actor] === undefined || receivers.includes(actor);
    return isHeard && hears && !moves.percent(style.stray);
  }

  private progressOf(node: number): number {
    const seen = this.endsAtProgress ? observationOf(this.moves.world, node) : null;
    return seen === null ? 0 : seen.decided + Number(seen.leads);
  }
}
