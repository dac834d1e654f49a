/**
 * The plans of an attack. Each lets two quorums decide one after the other, so that safety rests
 * on what they share: an attacker, or a node that has restarted or gets old messages.
 */
import { shuffled } from '../../faults/index.ts';
import type { SearchContext } from '../search-strategy.ts';
import { observationOf } from '../observation.ts';
import type { Driver } from './driver.ts';
import { Attackers } from './attackers.ts';
import { COUNTS, PERCENT } from './odds.ts';
import { Stage } from './stage.ts';
import { leftOf } from '../../engine/index.ts';

export class Attack {
  /** The last quorum has accepted a lie and decided nothing. */
  hasStalled = false;
  private readonly driver: Driver;
  private readonly context: SearchContext;
  private readonly attackers: Attackers | null;
  private readonly all: readonly number[];
  private crashes: number;

  constructor(driver: Driver, context: SearchContext) {
    const { nodes, correctNodes } = driver.world;
    const mayLie = correctNodes.length < nodes.length && context.scope.lies > 0;
    this.driver = driver;
    this.context = context;
    this.attackers = mayLie ? new Attackers(driver) : null;
    this.all = [...nodes.keys()];
    const hasRestarts = driver.percent(mayLie ? PERCENT.restartsBesideLies : PERCENT.restarts);
    this.crashes = hasRestarts ? context.scope.crashes : 0;
  }

  play(): void {
    const { driver, attackers } = this;
    // A world that continues another run has its history already.
    const isNew = driver.world.eventIndex < 0;
    if (isNew) this.warmUp();
    else this.takeOver();
    if (isNew && attackers?.leadAClass() && driver.percent(PERCENT.twoProposals)) {
      return this.twoProposals(attackers);
    }
    const rivals = attackers === null ? PERCENT.rivalLeaders : PERCENT.rivalLeadersBesideLies;
    if (driver.percent(rivals)) this.rivalLeaders();
    else this.loneDecisions();
  }

  /**
   * Messages that the other run has delayed mostly stay so, because they would repair the error.
   */
  private takeOver(): void {
    const { driver, attackers } = this;
    const since = driver.world.eventIndex - driver.oneOf(COUNTS.recentEvents);
    driver.holdAll();
    driver.fresh.push(...driver.held.filter(({ cause }) => cause >= since));
    if (attackers !== null) attackers.hasLied = true;
  }

  /**
   * Without faults: fills the log, which gives the attackers material, and moves the leadership.
   */
  private warmUp(): void {
    const { driver, all } = this;
    const { world } = driver;
    const stage = this.stageOf(all);
    if (stage.leader() < 0) stage.changeLeader();
    const rounds = driver.percent(PERCENT.filledLog) ? driver.oneOf(COUNTS.earlierRounds) : 0;
    const isClass = this.attackers?.faceAClass === true;
    for (let left = rounds; left > 0; left--) stage.serve();
    if (isClass && rounds === 0 && driver.percent(PERCENT.earlierValue)) stage.serve();
    const wantsAttacker = this.attackers !== null && driver.percent(PERCENT.attackerLeadsFirst);
    const changes = wantsAttacker ? all.length : driver.oneOf([0, driver.below(all.length)]);
    for (let i = 0; i < changes; i++) {
      const old = stage.leader();
      if (wantsAttacker && world.isByzantine(old)) return;
      // The log stays short, and the new leader's first proposal falls into the next stage.
      const stale = new Set([null, world.nodeIds[old]]);
      stage.isOver = () => all.every((node) => !stale.has(observationOf(world, node)?.leader));
      stage.changeLeader();
      // Some classes return to their first leader after each decision.
      if (isClass && stage.leader() === old) return;
    }
  }

  /** One correct node decides alone. The next quorum avoids it, and mostly gets a new leader. */
  private loneDecisions(): void {
    const { driver, attackers, all } = this;
    const hasTwins = driver.percent(PERCENT.twins);
    const stages = driver.oneOf(COUNTS.stages);
    for (let i = 0; i < stages && !driver.isOver; i++) {
      if (hasTwins) attackers?.switchTwins();
      const leader = i === 0 ? this.stageOf(all).leader() : -1;
      const side = driver.percent(PERCENT.wholeCluster) ? all : this.quorum(leader);
      const outside = all.filter((node) => !side.includes(node));
      attackers?.turnTo(
        driver.oneOf(i === 0 ? [[], outside, outside, all] : [side, side, side, all]),
      );
      const stage = this.stageOf(side);
      if (i > 0) this.restartSome(side);
      if (driver.world.isByzantine(leader) && driver.percent(PERCENT.secondRequest))
        stage.ask([leader]);
      const isCut = i < stages - 1 && stages > 2 && driver.percent(PERCENT.cutShort);
      const withLeader = i === 0 ? 0 : PERCENT.leaderChange;
      const changesLeader = driver.percent(stage.leader() < 0 ? PERCENT.election : withLeader);
      this.decide(
        stage,
        changesLeader,
        isCut ? driver.below(2 * all.length * all.length) : Infinity,
      );
    }
  }

  /**
   * The leader proposes one value to a quorum, and its twin another, which the other nodes get
   * first. Both come from its own code, because a class rejects most proposals that are forged.
   */
  private twoProposals(attackers: Attackers): void {
    const { driver, all } = this;
    const side = this.quorum(-1);
    attackers.switchTwins();
    attackers.urge(side);
    this.decide(this.stageOf(side), false, Infinity);
    attackers.switchTwins();
    attackers.urge(all);
    // A node may count the votes for the first value, from before or after its own, as support.
    const stage = this.stageOf(all);
    driver.fresh.push(...driver.held.filter(({ from }) => !attackers.nodes.includes(from)));
    if (driver.percent(PERCENT.votesFirst)) stage.deliver();
    const votes = driver.fresh.splice(0);
    stage.ask([stage.leader()]);
    driver.fresh.push(...votes);
    stage.deliver();
  }

  /** A leader is elected but not heard. Its voters go back to the one before it, and then to it. */
  private rivalLeaders(): void {
    const { driver, attackers, all } = this;
    const elect = (without: number): number => {
      const stage = this.stageOf(all.filter((node) => node !== without));
      stage.mutes = () => true;
      stage.changeLeader();
      return stage.leader();
    };
    const follow = (leader: number, rival: number): void => {
      const side = this.quorum(leader, rival);
      attackers?.turnTo(side);
      this.restartSome(side);
      driver.fresh.push(...driver.held.filter(({ from }) => from === leader));
      this.decide(this.stageOf(side), false, Infinity);
    };
    const older = driver.percent(PERCENT.bothUnheard) ? elect(-1) : this.stageOf(all).leader();
    const newer = elect(older);
    follow(older, newer);
    follow(newer, -1);
  }

  /** Serves clients until a correct node is ahead of all earlier decisions, or for `events`. */
  private decide(stage: Stage, changesLeader: boolean, events: number): void {
    const { driver, attackers } = this;
    const { world } = driver;
    const correct = world.correctNodes.map(({ index }) => index);
    const before = correct.map((node) => driver.decidedBy(node));
    const most = Math.max(...before);
    const lastEvent = world.eventIndex + events;
    const hasDecided = (): boolean => correct.some((node) => driver.decidedBy(node) > most);
    stage.isOver = () => world.eventIndex > lastEvent || hasDecided();
    if (driver.percent(PERCENT.lateMessages)) stage.release();
    if (changesLeader && attackers !== null && driver.percent(PERCENT.attackerLeadsNext))
      this.installAttacker(stage);
    else if (changesLeader) stage.changeLeader();
    stage.deliver();
    for (let left = 2; left > 0 && !stage.isOver(); left--) {
      if (driver.percent(PERCENT.unpromptedLie)) attackers?.volunteer();
      stage.serve();
      if (!stage.isOver() && driver.percent(PERCENT.timer)) stage.fire(driver.oneOf(stage.side));
    }
    if (hasDecided()) attackers?.contest();
    const isStill = correct.every((node, i) => driver.decidedBy(node) === before[i]);
    this.hasStalled = isStill && attackers?.hasLied === true;
    driver.holdAll();
  }

  /** Replaces each correct leader before it is heard. */
  private installAttacker(stage: Stage): void {
    const { world } = this.driver;
    stage.mutes = (node) => !world.isByzantine(node);
    for (let left = this.all.length; left > 0; left--) {
      stage.changeLeader();
      if (world.isByzantine(stage.leader())) break;
    }
    stage.mutes = () => false;
  }

  /** The attackers and `leader`, and mostly the correct nodes that have decided least. */
  private quorum(leader: number, rival = -1): number[] {
    const { driver, all, context } = this;
    const isAimed = driver.percent(PERCENT.laggingQuorum);
    const rank = (node: number): number => {
      if (driver.world.isByzantine(node) || node === leader) return -1;
      return isAimed ? driver.decidedBy(node) : 0;
    };
    return shuffled(all.length, (bound) => driver.below(bound))
      .filter((node) => node !== rival)
      .toSorted((a, b) => rank(a) - rank(b))
      .slice(0, context.quorum);
  }

  private restartSome(side: readonly number[]): void {
    const { driver } = this;
    for (const { id, index, status } of driver.world.correctNodes) {
      // A node that stays down is no more than a node outside the quorum.
      if (leftOf(driver.world, 'restarts') === 0) break;
      const crashes =
        this.crashes > 0 && side.includes(index) && driver.percent(PERCENT.restartOfMember);
      if (crashes) driver.inject({ kind: 'crash', nodes: [id] });
      if (crashes || status === 'down') driver.inject({ kind: 'restart', nodes: [id] });
      this.crashes -= Number(crashes);
    }
    // A node that asks its peers at once would learn again what it has forgotten.
    driver.holdAll();
  }

  private stageOf(side: readonly number[]): Stage {
    return new Stage(this.driver, this.attackers, this.context.scope, side);
  }
}
