/**
 * A scripted run of a class: in each view, one phase of the decision reaches only some nodes. That
 * leaves votes, locks and lone decisions behind, so that a lie about them has its moment.
 */
import type { PendingEvent } from '../../engine/index.ts';
import { typeOf } from '../../faults/index.ts';
import type { Scope } from '../scope.ts';
import { Dice } from './dice.ts';
import type { Driver } from './driver.ts';
import { MOST, SCRIPT, type KindOfLies } from './odds.ts';
import { Stage, type Opponents } from './stage.ts';

export interface View {
  /** The phase that is cut, counted from the last one. */
  readonly phase: number;
  /** The nodes that this phase still reaches. */
  readonly reaches: (typeof SCRIPT.reaches)[number];
  /** A correct node hears nothing in this view. */
  readonly isOneAway: boolean;
}

export interface Script {
  readonly seed: number;
  /** Rounds of requests before the first view. */
  readonly earlierRounds: number;
  /** A correct node misses those rounds. It then asks the attackers, or gets the rounds late. */
  readonly laggard: 'asks' | 'late' | null;
  readonly views: readonly View[];
  /** The views end early, this many after the first in which an attacker leads. */
  readonly viewsAfterAttacker: number;
  /** No phase is cut in the last view, so that a deceived node can decide. */
  readonly endsUncut: boolean;
}

export interface ScriptedOpponents extends Opponents {
  /** Before each view, with the nodes that hear each other in it. */
  turnTo(side: readonly number[]): void;
  /** When the last view has become quiet. */
  finish(): void;
}

export interface Cast {
  readonly scope: Scope;
  readonly opponents: ScriptedOpponents | null;
  /** The types of the messages that lead to a decision, in their order. */
  readonly phases: readonly unknown[];
  /** Added to the value of each request. */
  readonly firstValue?: number;
}

/** A script without views, on which others are built. */
export const EMPTY_SCRIPT: Script = {
  seed: 0,
  earlierRounds: 0,
  laggard: null,
  views: [],
  viewsAfterAttacker: Infinity,
  endsUncut: false,
};

/** A view in which this phase reaches no one. */
export const lost = (phase: number): View => ({ phase, reaches: 'none', isOneAway: false });

/** These rounds reach the first checkpoint of a small interval. */
export const LAGGARD_SCRIPT: Script = { ...EMPTY_SCRIPT, earlierRounds: 3, laggard: 'asks' };

export function drawScript(dice: Dice, nodes: number, lies: KindOfLies): Script {
  const seed = dice.below(1 << 30);
  // Forged proofs need the same moments as borrowed ones, and far views need none in particular.
  const kind = lies === 'forged' ? 'borrowed' : lies === 'far' ? 'repeated' : lies;
  if (kind === 'unsigned')
    return {
      ...EMPTY_SCRIPT,
      seed,
      views: [0, 0].map(lost).slice(dice.below(2)),
      endsUncut: true,
    };
  if (kind === 'repeated') {
    const reaches = dice.oneOf(['attackers', 'one and attackers'] as const);
    return { ...EMPTY_SCRIPT, seed, views: [{ phase: 1, reaches, isOneAway: false }] };
  }
  if (dice.percent(SCRIPT.laggard[kind])) return { ...LAGGARD_SCRIPT, seed };
  if (dice.percent(SCRIPT.lateRounds[kind])) {
    return { ...EMPTY_SCRIPT, seed, earlierRounds: dice.oneOf([1, 1, 3]), laggard: 'late' };
  }
  const seeksAttacker = dice.percent(SCRIPT.attackerLeads[kind]);
  const hasOnlyLocks = dice.percent(SCRIPT.onlyLocks[kind]);
  const length = seeksAttacker ? nodes + 1 : dice.oneOf(SCRIPT.views);
  const views = Array.from({ length }, (): View => ({
    phase: hasOnlyLocks ? 0 : dice.oneOf(SCRIPT.phases),
    reaches: hasOnlyLocks ? 'none' : dice.oneOf(SCRIPT.reaches),
    isOneAway: dice.percent(SCRIPT.oneAway),
  }));
  if (length > 1 && !seeksAttacker && dice.percent(SCRIPT.attackersAlone[kind])) {
    views[0] = { phase: 1, reaches: 'attackers', isOneAway: false };
  }
  const viewsAfterAttacker = Number(dice.percent(SCRIPT.viewAfterAttacker[kind]));
  return {
    seed,
    earlierRounds: dice.oneOf(SCRIPT.earlierRounds),
    laggard: null,
    views,
    viewsAfterAttacker: seeksAttacker ? viewsAfterAttacker : Infinity,
    endsUncut: !hasOnlyLocks,
  };
}

/** Its draws do not depend on the opponents, so it can be played again without them. */
export function playScript(driver: Driver, script: Script, cast: Cast): void {
  const { world } = driver;
  const { opponents } = cast;
  const dice = new Dice(script.seed);
  const all = [...world.nodes.keys()];
  const correct = world.correctNodes.map(({ index }) => index);
  const stageOf = (side: readonly number[]): Stage => {
    const stage = new Stage(driver, opponents, cast.scope, side, new Dice(dice.below(1 << 30)));
    stage.firstValue = cast.firstValue ?? 0;
    return stage;
  };
  const first = stageOf(all);
  if (first.leader() < 0) first.changeLeader();
  const backups = correct.filter((node) => node !== first.leader());
  const laggard = script.laggard === null ? -1 : dice.oneOf(backups);
  const earlier = stageOf(all.filter((node) => node !== laggard));
  for (let left = script.earlierRounds; left > 0; left--) earlier.serve();
  driver.holdAll();

  if (script.laggard === 'asks') {
    const stage = stageOf(all.filter((node) => node === laggard || world.isByzantine(node)));
    opponents?.turnTo(stage.side);
    stage.ask(stage.side);
    for (let left = MOST.ticks; left > 0; left--) stage.fire(laggard);
  }
  if (script.laggard === 'late') {
    const stage = stageOf(all);
    stage.order = 'oldest';
    opponents?.turnTo([laggard]);
    driver.fresh.push(...votesFirst(driver, laggard, cast.phases));
    stage.deliver();
  }

  let last = script.views.length - 1;
  let away = -1;
  for (const [i, view] of script.views.entries()) {
    // A node that has missed a view cannot take the place of another in the next one.
    if (i === 0 || !view.isOneAway) away = -1;
    else if (away < 0) away = foremost(driver, correct, dice);
    const stage = stageOf(all.filter((node) => node !== away));
    // The leader of a view is known only once the view has begun.
    const lastView = (): number =>
      world.isByzantine(stage.leader()) ? Math.min(last, i + script.viewsAfterAttacker) : last;
    const cuts = cutOf(driver, view, cast.phases, dice.oneOf(correct));
    stage.cuts = (event) => cuts(event) && !(script.endsUncut && i === lastView());
    opponents?.turnTo(stage.side);
    const { length } = driver.truths;
    if (i === 0) stage.serve();
    else stage.changeLeader();
    stage.deliver();
    if (i > 0) stage.awaitProposal(length);
    last = lastView();
    if (i === last) {
      // A node that has lost an earlier decision shows that only with another request.
      if (i > 0 && dice.percent(SCRIPT.furtherRequest)) stage.serve();
      opponents?.finish();
      stage.deliver();
    }
    driver.holdAll();
    if (i === last || driver.isOver) return;
  }
}

/** The held messages for a node: true votes, then those of attackers, and then the proposals. */
function votesFirst(
  { world, held }: Driver,
  node: number,
  [proposal]: readonly unknown[],
): PendingEvent[] {
  const turnOf = (event: PendingEvent): number =>
    typeOf(event.payload) === proposal ? 2 : Number(world.isByzantine(event.from));
  return held.filter(({ actor }) => actor === node).toSorted((a, b) => turnOf(a) - turnOf(b));
}

/** A correct node that has decided most, because it would tell the others. */
function foremost(driver: Driver, correct: readonly number[], dice: Dice): number {
  const most = Math.max(...correct.map((node) => driver.decidedBy(node)));
  const place = dice.below(correct.length);
  const ahead = correct.filter((node) => driver.decidedBy(node) === most);
  return ahead[place % ahead.length] ?? -1;
}

function cutOf(
  { world }: Driver,
  { phase, reaches }: View,
  phases: readonly unknown[],
  one: number,
): (event: PendingEvent) => boolean {
  if (phases.length === 0) return () => false;
  const type = phases.at(-1 - (phase % phases.length));
  const isReached = {
    none: () => false,
    attackers: (node: number) => world.isByzantine(node),
    one: (node: number) => node === one,
    'all but one': (node: number) => node !== one,
    'one and attackers': (node: number) => node === one || world.isByzantine(node),
  }[reaches];
  return (event) => typeOf(event.payload) === type && !isReached(event.actor);
}
