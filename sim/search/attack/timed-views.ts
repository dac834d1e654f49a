/**
 * A run of a class in which timers fire in the order of time, whenever the network is quiet. So a
 * view may take several timeouts, with votes between them. Calm views come first, then views that
 * go wrong, and then calm ones again, in which a deceived node can decide.
 */
import { leftOf, type PendingEvent, type World } from '../../engine/index.ts';
import { flattened, type Part } from '../../faults/index.ts';
import { scaledLength } from '../run-length.ts';
import type { SearchContext } from '../search-strategy.ts';
import { Dice } from './dice.ts';
import { Driver } from './driver.ts';
import { TIMED, type KindOfCut } from './odds.ts';
import { placeIn, profileOf, type Profile } from './profile.ts';
import type { ScriptedOpponents } from './script.ts';
import { Stage } from './stage.ts';
import { authorOf, CUTS, UNCUT, type ViewCut, type ViewFacts } from './view-cuts.ts';

export interface TimedPlan {
  readonly seed: number;
  readonly calmBefore: number;
  /** The views that go wrong. Only in these do the attackers lie. */
  readonly rough: readonly KindOfCut[];
  readonly calmAfter: number;
  /** A node misses the first calm views. */
  readonly hasLaggard: boolean;
  /** No node can pass its requests on. */
  readonly hasSeparateRequests: boolean;
  /** The percentages of rough views that begin with held messages, and of pauses with a restart. */
  readonly late: number;
  readonly restarts: number;
}

interface TimedCast {
  readonly context: SearchContext;
  readonly profile: Profile;
  readonly opponents: ScriptedOpponents | null;
  /** Added to the value of each request. */
  readonly firstValue?: number;
}

const HORIZONS_WITHOUT_LIES = 2;

/** A plan without views, on which others are built. */
export const EMPTY_PLAN: TimedPlan = {
  seed: 0,
  calmBefore: 0,
  rough: [],
  calmAfter: 0,
  hasLaggard: false,
  hasSeparateRequests: false,
  late: 0,
  restarts: 0,
};

/** Whether this run gets timed views. It draws nothing for a class that needs none. */
export function drawsTimedViews(dice: Dice, profile: Profile): boolean {
  // All messages would seem to be of one view.
  if (profile.placeNames.length === 0) return false;
  if (profile.isChain) return dice.percent(TIMED.share.chain);
  return profile.proposesFromTimer && dice.percent(TIMED.share.timedProposal);
}

/** Plays a run without lies in timed views, if the class has views and the draw calls for it. */
export function playedInTime(
  context: SearchContext,
  number: number,
  world: World,
  hasCalmEnd: boolean,
): boolean {
  const { isClass, epochName } = world.protocol;
  if (isClass !== true || epochName !== 'view' || world.eventIndex >= 0) return false;
  const profile = profileOf(context);
  const { events, isLong } = lengthOf(context, number, HORIZONS_WITHOUT_LIES);
  const driver = new Driver(world, context.seedOf(number) + 1, events);
  if (!drawsTimedViews(driver, profile)) return false;
  const plan = { ...drawPlan(driver, profile, isLong), ...(!hasCalmEnd && { calmAfter: 0 }) };
  driver.during(() => playTimedViews(driver, plan, { context, profile, opponents: null }));
  return true;
}

export function drawPlan(driver: Driver, profile: Profile, isLong: boolean): TimedPlan {
  const { viewsPerDecision: depth, votesToLeave } = profile;
  const leaves = votesToLeave ? 'votes' : 'timeouts';
  const cuts = driver.oneOf<readonly KindOfCut[]>(TIMED.cuts[leaves]);
  const decisions = driver.oneOf(TIMED.earlierDecisions) + (isLong ? TIMED.ofLongRun : 0);
  // Each node leads a rough view, and so does each attacker.
  const length = driver.world.nodes.length + driver.below(2 * depth + 1);
  const isLone = depth === 1 && driver.percent(TIMED.loneDecision);
  const isHidden =
    driver.hasLyingClass && driver.percent(TIMED.hiddenQuorum[isLone ? 'votes' : leaves]);
  const first: KindOfCut[] = isHidden ? ['hidden quorum'] : [];
  if (isLone) first.push('lone decision');
  const cutOf = (view: number): KindOfCut =>
    first[view] ?? (isLone ? 'unheard leader' : driver.oneOf(cuts));
  return {
    seed: driver.below(1 << 30),
    calmBefore: decisions === 0 ? 0 : depth + decisions - 1,
    rough: Array.from({ length }, (_, view) => cutOf(view)),
    calmAfter: depth,
    hasLaggard: decisions > 0 && !isLone && driver.percent(TIMED.laggard),
    hasSeparateRequests: driver.percent(TIMED.separateRequests),
    late: driver.oneOf(TIMED.late),
    restarts: driver.oneOf(TIMED.restarts),
  };
}

/** The most events of a run, and whether it is one of the long ones. */
export function lengthOf(
  context: SearchContext,
  number: number,
  horizons: number,
): { readonly events: number; readonly isLong: boolean } {
  const usual = horizons * context.scope.horizon;
  const events = scaledLength(context, number, usual);
  return { events, isLong: events > usual };
}

/** Its draws do not depend on the opponents, so it can be played again without them. */
export function playTimedViews(driver: Driver, plan: TimedPlan, cast: TimedCast): void {
  new TimedViews(driver, plan, cast).play();
}

class TimedViews {
  private readonly driver: Driver;
  private readonly plan: TimedPlan;
  private readonly cast: TimedCast;
  private readonly dice: Dice;
  private readonly stage: Stage;
  /** By the place of their messages, in the order in which they have begun. */
  private readonly views = new Map<string, ViewCut>();
  /** How many of those views have been opened, and how many of the driver's truths read. */
  private opened = 0;
  private read = 0;
  /** This node hears nothing, and is not heard. */
  private away = -1;
  /** The timers of this view that have sent something. */
  private timeouts = 0;
  private crashes = 0;
  /** A node that has decided more than another cannot tell it. */
  private hidesDecisions = false;
  private readonly roles: Pick<ViewFacts, 'outsider' | 'heard'>;

  constructor(driver: Driver, plan: TimedPlan, cast: TimedCast) {
    const all = [...driver.world.nodes.keys()];
    this.driver = driver;
    this.plan = plan;
    this.cast = cast;
    this.dice = new Dice(plan.seed);
    const outsider = this.dice.oneOf(driver.world.correctNodes).index;
    const attackers = all.filter((node) => driver.world.isByzantine(node));
    this.roles = { outsider, heard: attackers.length > 0 ? attackers : [outsider] };
    this.stage = new Stage(driver, cast.opponents, cast.context.scope, all, new Dice(~plan.seed));
    this.stage.firstValue = cast.firstValue ?? 0;
    this.stage.cuts = (event) => this.holds(event);
    this.stage.pauses = () => this.hasNewView();
  }

  play(): void {
    const { driver, plan, stage, dice } = this;
    const length = plan.calmBefore + plan.rough.length + plan.calmAfter;
    if (plan.hasLaggard) this.away = dice.oneOf(driver.world.correctNodes).index;
    if (plan.hasSeparateRequests) for (const node of stage.side) this.ask(node);
    else stage.ask(stage.side);
    for (let rescues = 0; !driver.isOver && rescues <= TIMED.mostRescues;) {
      stage.deliver();
      if (this.views.size > length) return;
      if (this.opened < this.views.size) {
        this.open(this.opened++);
        rescues = 0;
      } else if (!this.passTime()) this.rescue(rescues++);
    }
  }

  /** Draws the cuts of the views that the latest messages begin. */
  private hasNewView(): boolean {
    const { driver, plan, views, stage } = this;
    const { context, profile } = this.cast;
    for (const { by, message } of driver.truths.slice(this.read)) {
      const place = placeIn(message, profile.placeNames);
      if (!profile.phases.includes(message['type']) || views.has(place)) continue;
      const kind = plan.rough[views.size - plan.calmBefore] ?? 'none';
      const dice = new Dice(plan.seed + views.size + 1);
      const first = driver.world.nodeIds.indexOf(by);
      const facts = { dice, nodes: stage.side, quorum: context.quorum, first };
      views.set(place, CUTS[kind]({ ...facts, ...this.roles, phases: profile.phases.length }));
    }
    this.read = driver.truths.length;
    return this.opened < views.size;
  }

  private open(index: number): void {
    const { driver, plan, stage, dice } = this;
    const isRough = plan.rough[index - plan.calmBefore] !== undefined;
    this.timeouts = 0;
    this.hidesDecisions = isRough && plan.rough.includes('lone decision');
    if (index >= plan.calmBefore) {
      const { leaves = -1 } = [...this.views.values()][index - 1] ?? {};
      const staysAway = isRough && index > plan.calmBefore && dice.percent(TIMED.staysAway);
      if (leaves >= 0 || !staysAway) this.away = leaves;
    }
    this.cast.opponents?.turnTo(isRough ? stage.side.filter((node) => node !== this.away) : []);
    if (isRough && dice.percent(plan.late)) {
      const node = dice.oneOf(stage.side);
      const held = driver.held.filter((one) => one.actor === node && driver.mayPerform(one));
      for (const event of held.slice(-TIMED.mostLate)) driver.perform(event);
    }
    this.ask(dice.oneOf(stage.side.filter((node) => node !== this.away)));
  }

  private ask(node: number): void {
    const { fresh, held } = this.driver;
    const { length } = fresh;
    this.stage.ask([node]);
    for (const event of this.plan.hasSeparateRequests ? fresh.splice(length) : []) {
      const isPhase = this.cast.profile.phases.includes((event.payload as Part)['type']);
      (isPhase ? fresh : held).push(event);
    }
  }

  /** False if the view seems never to end. */
  private passTime(): boolean {
    const { driver, stage, dice } = this;
    if (dice.percent(this.plan.restarts)) this.restart(dice.oneOf(driver.world.correctNodes).id);
    if (driver.fresh.length > 0) return true;
    if (!driver.expire(stage.side)) return false;
    if (driver.fresh.length > 0) this.timeouts++;
    return this.timeouts <= TIMED.timeoutsPerNode * stage.side.length;
  }

  /** The cuts have left no quorum. First those of the latest views end, and then all. */
  private rescue(earlier: number): void {
    const { driver, views, stage } = this;
    const { placeNames } = this.cast.profile;
    const latest = [...views.keys()].slice(earlier === 0 ? -2 : 0);
    const isDue = ({ payload }: PendingEvent): boolean =>
      earlier > 0 || latest.includes(placeIn(flattened(payload as Part), placeNames));
    for (const place of latest) views.set(place, UNCUT);
    this.away = -1;
    this.hidesDecisions &&= earlier === 0;
    this.timeouts = 0;
    const held = driver.held.splice(0).filter((one) => driver.mayPerform(one));
    for (const event of held) (isDue(event) ? driver.fresh : driver.held).push(event);
    if (earlier > 0) stage.ask(stage.side);
  }

  private restart(node: string): void {
    const { driver } = this;
    const isAllowed = leftOf(driver.world, 'crashes') > 0 && leftOf(driver.world, 'restarts') > 0;
    if (!isAllowed || this.crashes++ >= this.cast.context.scope.crashes) return;
    driver.inject({ kind: 'crash', nodes: [node] });
    driver.inject({ kind: 'restart', nodes: [node] });
  }

  private holds({ from, actor, payload }: PendingEvent): boolean {
    const { phases, placeNames } = this.cast.profile;
    if (from === this.away || actor === this.away) return true;
    const message = flattened(payload as Part);
    const phase = phases.indexOf(message['type']);
    const isNews = phase < 0 && this.hidesDecisions;
    if (isNews && this.driver.decidedBy(from) > this.driver.decidedBy(actor)) return true;
    const view = phase < 0 ? undefined : this.views.get(placeIn(message, placeNames));
    const author = authorOf(message, this.driver.world.nodeIds, from);
    return view?.holds(phase, author, actor) === true;
  }
}
