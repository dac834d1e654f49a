/**
 * One turn: the Byzantine nodes and a side of correct nodes, together mostly a quorum, hear each
 * other wave by wave. A wave is all that the one before has sent. The last wave reaches only some
 * nodes.
 */
import type { AnyMessage } from '../../engine/index.ts';
import type { LightWorld, Timer } from '../light/index.ts';
import type { Dice } from '../attack/dice.ts';
import type { LieFinder, Lie } from './lie-finder.ts';
import type { Position, Sent } from './position.ts';
import { answerClients, ask } from './requests.ts';
import { EPOCH_STEPS, FOLLOW_UP, PERCENT, RARE_EFFECT, type Style } from './style.ts';

/** A node that is behind times out at most this often to catch up. */
const MOST_TIMEOUTS = 8;
/** Old messages are more welcome to a quiet side, whose turn would otherwise end. */
const QUIET_RELEASE_FACTOR = 2;

export class Turn {
  private readonly position: Position;
  private readonly world: LightWorld;
  private readonly dice: Dice;
  private readonly finder: LieFinder;
  private readonly correct: readonly number[];
  /** The Byzantine nodes whose own code takes part. */
  private readonly running: readonly number[];
  /** The turn ends when a node has decided more than this. */
  private readonly mostDecided: number;
  private readonly earlierTimers: readonly (readonly Timer[])[];
  private side: readonly number[];
  private members: readonly number[];
  private style: Style;
  private wavesLeft: number;
  private isFollowingUp = false;
  private hasDecided = false;

  constructor(position: Position, finder: LieFinder, style: Style, quorum: number) {
    const { world } = position;
    const { dice } = position.knowledge;
    this.position = position;
    this.world = world;
    this.dice = dice;
    this.finder = finder;
    this.style = style;
    this.wavesLeft = dice.below(style.waves + 1);
    this.correct = world.correctNodes.map(({ index }) => index);
    this.running = dice.percent(style.mute) ? [] : world.origin.liars;
    this.side = this.drawSide(Math.max(1, quorum - world.origin.liars.length));
    this.members = [...this.side, ...this.running];
    this.earlierTimers = world.nodes.map(({ timers }) => timers.slice());
    this.mostDecided = dice.percent(style.endsAtDecision)
      ? Math.max(...this.correct.map((node) => position.decidedBy(node)))
      : Infinity;
  }

  play(): void {
    const { position, dice, style } = this;
    position.turns++;
    this.open();
    for (; this.wavesLeft >= 0 && !this.isOver; this.wavesLeft--) {
      const isLast = this.wavesLeft === 0;
      const receivers = isLast ? this.drawLastReceivers() : this.side;
      const wasQuiet = this.isQuiet;
      if (wasQuiet && !this.prompt(receivers)) break;
      if (!(wasQuiet && isLast)) this.deliverWave(receivers, isLast);
      if (!dice.percent(style.join)) continue;
      this.side = this.correct;
      this.members = [...this.side, ...this.running];
    }
    position.hold();
    answerClients(position);
    for (const node of this.running)
      if (dice.percent(PERCENT.snapshot)) position.takeSnapshot(node);
  }

  private get isOver(): boolean {
    return this.hasDecided || this.world.isOver;
  }

  private get isQuiet(): boolean {
    return this.position.wave.length === 0;
  }

  private drawSide(least: number): readonly number[] {
    const { position, dice, style, correct } = this;
    if (dice.percent(style.everyone)) return correct;
    const order = dice.inAnyOrder(correct);
    if (dice.percent(style.behind)) {
      order.sort((a, b) => position.decidedBy(a) - position.decidedBy(b));
    }
    const hasSpare = correct.length > least + 1 && dice.percent(PERCENT.spareNode);
    return order.slice(0, least + Number(hasSpare));
  }

  private drawLastReceivers(): number[] {
    const { dice, side } = this;
    const count = dice.percent(PERCENT.loneReceiver) ? 1 : dice.below(side.length + 1);
    return dice.inAnyOrder(side).slice(0, count);
  }

  /** Makes the first wave. */
  private open(): void {
    const { position, dice, style, side } = this;
    const isFirst = position.turns === 1;
    if (isFirst && dice.percent(PERCENT.silentStart)) position.hold();
    if (!isFirst && dice.percent(style.resume)) this.resume();
    for (const node of this.running) if (dice.percent(style.rewind)) this.rewind(node);
    if (dice.percent(style.restart)) position.restart(dice.oneOf(side));
    if (dice.percent(style.release)) this.release();
    if (this.isQuiet) this.mayAskLeaders();
    if (this.isQuiet && !(dice.percent(PERCENT.openingLie) && this.lieTo(side))) this.timeOut();
    if (this.isQuiet) this.resume();
  }

  /** Gets a quiet side going again within its epoch. Returns whether anything has happened. */
  private prompt(receivers: readonly number[]): boolean {
    const { dice, style } = this;
    if (dice.percent(style.lieWhenQuiet) && this.lieTo(receivers)) return true;
    this.mayAskLeaders();
    if (this.isQuiet) this.fireShortTimers();
    if (this.isQuiet && dice.percent(QUIET_RELEASE_FACTOR * style.release)) this.resume();
    return !this.isQuiet;
  }

  private deliverWave(receivers: readonly number[], isLast: boolean): void {
    const { position, dice, style, running, mostDecided } = this;
    const wave = dice.inAnyOrder(position.wave);
    position.wave = [];
    if (dice.percent(style.lieFirst)) this.lieTo(receivers);
    const replaced = dice.percent(style.lieInstead) ? this.replaceOne(wave, receivers) : null;
    for (const sent of wave) {
      const { from, to, message } = sent;
      const isHeard = this.members.includes(from) && message !== replaced;
      const isToSide = receivers.includes(to);
      const arrives = isHeard && (isToSide || (!isLast && running.includes(to)));
      if (this.isOver || !arrives || dice.percent(style.stray)) {
        position.held.push(sent);
        continue;
      }
      position.deliver(sent);
      if (isToSide && mostDecided < Infinity)
        this.hasDecided = position.decidedBy(to) > mostDecided;
    }
  }

  /** Lies in place of one message of a Byzantine node's own code. Returns that message, or null. */
  private replaceOne(wave: readonly Sent[], receivers: readonly number[]): AnyMessage | null {
    const truth = wave.find(({ from }) => this.world.isByzantine(from));
    if (truth === undefined) return null;
    const audience = receivers.filter((node) =>
      wave.some(({ to, message }) => to === node && message === truth.message),
    );
    return this.speak(truth.from, audience, truth.message) ? truth.message : null;
  }

  private lieTo(receivers: readonly number[]): boolean {
    const { dice } = this;
    return this.speak(dice.oneOf(this.world.origin.liars), dice.inAnyOrder(receivers));
  }

  private speak(from: number, receivers: readonly number[], truth?: AnyMessage): boolean {
    const { position, dice, finder } = this;
    const told: number[] = [];
    let lie: Lie | null = null;
    let last: Lie | null = null;
    for (const to of receivers) {
      if (this.world.isOver) break;
      if (lie === null || dice.percent(PERCENT.otherLie))
        lie = finder.find(position, from, to, truth);
      if (lie === null) continue;
      finder.tell(position, from, to, lie.message);
      told.push(to);
      last = lie;
    }
    if (last === null) return false;
    // The Byzantine nodes' own code then backs the lie, instead of voting for something else.
    for (const to of this.running) position.lie(from, to, last.message);
    if (this.mayFollowUp(last)) {
      for (const to of this.side)
        if (!told.includes(to)) finder.tell(position, from, to, last.message);
    }
    return true;
  }

  /** A lie with a rare effect does harm only if a quorum hears it, and goes on to decide. */
  private mayFollowUp({ effect }: Lie): boolean {
    const { position, dice, style } = this;
    if (this.isFollowingUp || position.knowledge.liesWith(effect) > RARE_EFFECT) return false;
    if (!dice.percent(PERCENT.followUp)) return false;
    this.isFollowingUp = true;
    this.style = { ...style, ...FOLLOW_UP };
    this.wavesLeft += FOLLOW_UP.waves;
    return true;
  }

  private rewind(node: number): void {
    const { position, dice } = this;
    const snapshot = dice.anyOf(position.snapshots.filter((one) => one.node === node));
    if (snapshot === undefined || dice.percent(PERCENT.amnesia)) position.restart(node);
    else position.restore(snapshot);
    if (!dice.percent(PERCENT.rehear)) return;
    const turn = dice.anyOf(position.heardByLiars)?.turn;
    const again = position.heardByLiars.filter((sent) => sent.to === node && sent.turn === turn);
    for (const sent of new Set(again)) position.deliver(sent);
  }

  private mayAskLeaders(): void {
    if (this.world.left.requests === 0 || !this.dice.percent(PERCENT.request)) return;
    const { isLeaderless } = this.world.origin;
    const leaders = this.members.filter((node) => this.position.observe(node)?.leads === true);
    ask(
      this.position,
      leaders.length === 0 && isLeaderless ? [this.dice.oneOf(this.members)] : leaders,
    );
  }

  /** Takes the members to a later epoch. Only what their last timeouts send is heard. */
  private timeOut(): void {
    const { position, world, dice, side, members } = this;
    const goal = Math.max(...side.map((node) => position.epochOf(node))) + dice.oneOf(EPOCH_STEPS);
    const isAny = dice.percent(PERCENT.anyTimer);
    // Some protocols suspect a leader only while a request waits, and have just a heartbeat before.
    ask(
      position,
      members.filter((node) => world.node(node).timers.length <= 1),
    );
    for (const node of dice.percent(PERCENT.loneTimeout) ? [dice.oneOf(side)] : members) {
      const first = position.wave.length;
      let epoch = position.epochOf(node);
      for (let left = MOST_TIMEOUTS; left > 0 && epoch < goal; left--) {
        const { timers } = world.node(node);
        if (timers.length === 0) break;
        position.hold(first);
        position.fire(isAny ? dice.oneOf(timers) : this.longestOf(timers));
        const before = epoch;
        epoch = position.epochOf(node);
        if (epoch === before) break;
      }
    }
  }

  /** A timer that this turn has set, and that is not the node's longest, ends only a phase. */
  private fireShortTimers(): void {
    const isAny = this.dice.percent(PERCENT.anyTimer);
    for (const node of this.members) {
      const { timers } = this.world.node(node);
      const timer = timers.find(
        (one) =>
          !this.earlierTimers[node]?.includes(one) &&
          (isAny || one.name !== this.longestOf(timers).name),
      );
      if (timer !== undefined) this.position.fire(timer);
    }
  }

  private longestOf(timers: readonly Timer[]): Timer {
    const { durations } = this.position.knowledge;
    const durationOf = ({ name }: Timer): number => durations.get(name) ?? 0;
    return timers.reduce((best, one) => (durationOf(one) > durationOf(best) ? one : best));
  }

  /** Delivers a held message, and those that resemble it in one respect. */
  private release(): void {
    const { position, dice, side, members } = this;
    const model = dice.anyOf(position.held.filter(({ to }) => side.includes(to)));
    if (model === undefined) return;
    const isAlike = dice.oneOf<(sent: Sent) => boolean>([
      ({ turn, message }) => turn === model.turn && message.type === model.message.type,
      ({ to }) => to === model.to,
      ({ turn }) => turn <= model.turn,
      ({ turn }) => turn < position.turns - 1,
    ]);
    const late = position.takeHeld((sent) => members.includes(sent.to) && isAlike(sent));
    for (const sent of late) position.deliver(sent);
  }

  /** The latest turn that has left messages for the side goes on. */
  private resume(): void {
    const { position, side, members } = this;
    const last = position.held.findLast(
      ({ from, to }) => side.includes(to) && members.includes(from),
    );
    const late = position.takeHeld(({ turn, to }) => turn === last?.turn && members.includes(to));
    position.wave = position.wave.concat(late);
  }
}
