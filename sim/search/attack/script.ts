/**
 * A scripted run of a class: in each view, one phase of the decision reaches only some nodes. That
 * leaves votes, locks and lone decisions behind, so that a lie about them has its moment.
 */
import type { PendingEvent } from '../../engine/index.ts';
import type { Scope } from '../scope.ts';
import { observationOf } from '../strategies/liveness.ts';
import { Dice } from './dice.ts';
import type { Driver } from './driver.ts';
import { SCRIPT, type KindOfLies } from './odds.ts';
import { Stage, type Opponents } from './stage.ts';

export interface View {
  /** The phase that is cut, counted from the last one. Null for none. */
  readonly phase: number | null;
  /** The nodes that this phase still reaches. */
  readonly reaches: (typeof SCRIPT.reaches)[number];
  /** A correct node hears nothing in this view. */
  readonly isOneAway: boolean;
}

export interface Script {
  readonly seed: number;
  /** Rounds of requests before the first view, and whether one correct node misses them. */
  readonly earlierRounds: number;
  readonly hasLaggard: boolean;
  readonly views: readonly View[];
  /** The views end early, this many after the first in which an attacker leads. */
  readonly viewsAfterAttacker: number;
  /** In the end all nodes hear each other again, but the held messages stay held. */
  readonly catchesUp: boolean;
}

export interface Cast {
  readonly scope: Scope;
  readonly opponents: (Opponents & { turnTo(side: readonly number[]): void }) | null;
  /** The types of the messages that lead to a decision, in their order. */
  readonly phases: readonly unknown[];
  /** Added to the value of each request. */
  readonly firstValue?: number;
}

export function drawScript(dice: Dice, nodes: number, kind: KindOfLies): Script {
  const seeksAttacker = dice.percent(SCRIPT.attackerLeads[kind]);
  const length = seeksAttacker ? nodes + 1 : dice.oneOf(SCRIPT.views);
  const earlierRounds = dice.oneOf(SCRIPT.earlierRounds);
  const hasLaggard = earlierRounds > 0 && dice.percent(SCRIPT.laggard);
  const views = Array.from({ length: hasLaggard ? 1 : length }, (): View => ({
    phase: dice.oneOf(SCRIPT.phases),
    reaches: dice.oneOf(SCRIPT.reaches),
    isOneAway: dice.percent(SCRIPT.oneAway),
  }));
  if (dice.percent(SCRIPT.onlyLocks[kind])) {
    for (const [i, view] of views.entries()) views[i] = { ...view, phase: 0, reaches: 'none' };
  }
  if (views.length > 1 && !seeksAttacker && dice.percent(SCRIPT.attackersAlone[kind])) {
    views[0] = { phase: 1, reaches: 'attackers', isOneAway: false };
  }
  return {
    seed: dice.below(1 << 30),
    earlierRounds,
    hasLaggard,
    views,
    viewsAfterAttacker: seeksAttacker ? dice.oneOf(SCRIPT.viewsAfterAttacker) : Infinity,
    catchesUp: hasLaggard || dice.percent(SCRIPT.catchUp),
  };
}

/** Its draws do not depend on the opponents, so it can be played again without them. */
export function playScript(driver: Driver, script: Script, cast: Cast): void {
  const { world } = driver;
  const dice = new Dice(script.seed);
  const all = [...world.nodes.keys()];
  const correct = world.correctNodes.map(({ index }) => index);
  const stageOf = (side: readonly number[]): Stage => {
    const own = new Dice(dice.below(1 << 30));
    const stage = new Stage(driver, cast.opponents, cast.scope, side, own);
    stage.firstValue = cast.firstValue ?? 0;
    return stage;
  };
  const first = stageOf(all);
  if (first.leader() < 0) first.changeLeader();
  const backups = correct.filter((node) => node !== first.leader());
  const laggard = script.hasLaggard ? dice.oneOf(backups) : -1;
  const earlier = stageOf(all.filter((node) => node !== laggard));
  for (let left = script.earlierRounds; left > 0; left--) earlier.serve();
  driver.holdAll();

  let viewsLeft = Infinity;
  for (const [i, view] of script.views.entries()) {
    const away = i > 0 && view.isOneAway ? foremost(driver, correct, dice) : -1;
    const stage = stageOf(all.filter((node) => node !== away));
    stage.cuts = cutOf(driver, view, cast.phases, dice.oneOf(correct));
    cast.opponents?.turnTo(stage.side);
    if (i === 0) stage.serve();
    else stage.changeLeader();
    stage.deliver();
    if (world.isByzantine(stage.leader())) {
      viewsLeft = Math.min(viewsLeft, script.viewsAfterAttacker);
    }
    const isLast = viewsLeft-- === 0 || i === script.views.length - 1;
    // A node that has lost an earlier decision shows that only with another request.
    if (isLast && i > 0 && dice.percent(SCRIPT.furtherRequest)) stage.serve();
    driver.holdAll();
    if (isLast || driver.isOver) break;
  }

  if (!script.catchesUp) return;
  const last = stageOf(all);
  cast.opponents?.turnTo(all);
  last.ask(all);
  for (const node of [...all, ...all]) last.fire(node);
}

/** A correct node that has decided most, because it would tell the others. */
function foremost({ world }: Driver, correct: readonly number[], dice: Dice): number {
  const decidedBy = (node: number): number => observationOf(world, node)?.decided ?? 0;
  const most = Math.max(...correct.map(decidedBy));
  const turn = dice.below(correct.length);
  const ahead = correct.filter((node) => decidedBy(node) === most);
  return ahead[turn % ahead.length] ?? -1;
}

function cutOf(
  { world }: Driver,
  { phase, reaches }: View,
  phases: readonly unknown[],
  one: number,
): (event: PendingEvent) => boolean {
  if (phase === null || phases.length === 0) return () => false;
  const type = phases.at(-1 - (phase % phases.length));
  const isReached = {
    none: () => false,
    attackers: (node: number) => world.isByzantine(node),
    one: (node: number) => node === one,
    'one and attackers': (node: number) => node === one || world.isByzantine(node),
  }[reaches];
  return ({ payload, actor }) => (payload as { type?: unknown }).type === type && !isReached(actor);
}
