/**
 * Plays a row of reigns. In each, one candidate and a quorum of its own voters hear each other, and
 * all other messages are held.
 */
import { leftOf } from '../../engine/index.ts';
import { isNeededForRecovery } from '../../faults/index.ts';
import { Stage } from '../attack/stage.ts';
import { Elections } from './elections.ts';
import { deliver, holdAll } from './held.ts';
import { COUNTS, MOST, PERCENT } from './odds.ts';
import { Requests } from './requests.ts';
import type { Setting } from './setting.ts';
import { Sides } from './sides.ts';

interface Reign {
  readonly stage: Stage;
  /** The side of the stage, which grows after a change of members. */
  readonly side: number[];
  readonly leader: number;
}

export class Reigns {
  private readonly setting: Setting;
  private readonly sides: Sides;
  private readonly requests: Requests;
  private readonly elections: Elections;
  private crashesLeft: number;
  /** Until a node leads, the protocol may have no leaders, and so any candidate gets requests. */
  private hasHadLeader = false;

  constructor(setting: Setting) {
    this.setting = setting;
    this.sides = new Sides(setting);
    this.requests = new Requests(setting);
    this.elections = new Elections(setting, this.requests);
    this.crashesLeft = MOST.crashes * setting.scope.crashes;
  }

  play(): void {
    const { driver, cluster, style } = this.setting;
    for (let left = MOST.reigns; left > 0 && !driver.isOver; left--) {
      if (driver.percent(style.restart)) this.restart(driver.oneOf(cluster.all));
      this.reign();
      holdAll(driver);
    }
  }

  private reign(): void {
    const { driver, scope } = this.setting;
    const candidate = this.sides.candidate();
    const side = this.sides.sideOf(candidate);
    const stage = new Stage(driver, null, scope, side);
    stage.cuts = (event) => this.elections.forwardsRequest(event);
    const elected = this.leaderOf(stage, candidate);
    this.hasHadLeader ||= elected >= 0;
    const leader = this.hasHadLeader ? elected : candidate;
    if (leader < 0) return;
    this.serve({ stage, side, leader });
    this.sides.remember(side);
  }

  /** The sitting leader or a new one, or -1. */
  private leaderOf(stage: Stage, candidate: number): number {
    const { driver, cluster } = this.setting;
    const { rotatesLeaders } = cluster;
    const sitting = rotatesLeaders ? stage.leader() : candidate;
    const isDeposed =
      rotatesLeaders && cluster.latestEpochOf(stage.side) > cluster.epochOf(sitting);
    const share =
      rotatesLeaders && !this.sides.isFirst ? PERCENT.rotatingLeaderStays : PERCENT.leaderStays;
    const stays = cluster.leads(sitting) && !isDeposed && driver.percent(share);
    return stays ? sitting : this.elections.elect(stage, candidate);
  }

  private serve(reign: Reign): void {
    const { driver, cluster, style } = this.setting;
    const { rotatesLeaders } = cluster;
    const { stage, leader } = reign;
    const takesRequests = (): boolean => !this.hasHadLeader || cluster.leads(leader);
    if (rotatesLeaders && driver.percent(style.heartbeat / 2)) this.beat(reign);
    const unheard = style.unheard + (rotatesLeaders ? PERCENT.rotatingLeaderUnheard : 0);
    if (driver.percent(unheard)) return this.cutShort(stage);
    deliver(this.setting, stage);
    if (driver.percent(style.heartbeat)) this.beat(reign);
    const hasRounds = !rotatesLeaders || driver.percent(style.wholeRequests);
    const rounds = hasRounds ? driver.oneOf(COUNTS.rounds) : 0;
    for (let i = 0; i < rounds && takesRequests(); i++) {
      this.requests.round(stage, leader);
      deliver(this.setting, stage);
      if (driver.percent(PERCENT.newVoters)) this.admitNewVoters(reign);
    }
    if (!driver.percent(style.openEnd) || !takesRequests()) return;
    this.requests.round(stage, leader);
    this.cutShort(stage);
  }

  private admitNewVoters(reign: Reign): void {
    const voters = this.sides.missingVoters(reign.leader, reign.side);
    if (voters.length === 0) return;
    reign.side.push(...voters);
    this.beat(reign);
  }

  /** Fires the leader's next timer. Where leaders rotate, the others retransmit too. */
  private beat({ stage, side, leader }: Reign): void {
    const { driver, cluster } = this.setting;
    for (const node of cluster.rotatesLeaders ? side : [leader]) {
      driver.perform(driver.timersOf(node)[0]);
    }
    deliver(this.setting, stage);
  }

  /** Delivers nothing, a few messages, or all until one node alone has a vote or a decision. */
  private cutShort(stage: Stage): void {
    const { driver, cluster } = this.setting;
    const { world } = driver;
    const perNode = MOST.cutEvents[cluster.rotatesLeaders ? 'rotating' : 'elected'];
    const lastEvent = world.eventIndex + driver.below(perNode * stage.side.length);
    const decided = cluster.decided();
    const votes = cluster.votes();
    const atOnce = (): boolean => true;
    const isLate = (): boolean => world.eventIndex > lastEvent;
    const hasDecided = (): boolean => cluster.decided() > decided;
    const hasVoted = (): boolean =>
      hasDecided() || cluster.votes().some((one, i) => one !== votes[i]);
    stage.isOver = driver.oneOf(
      cluster.rotatesLeaders
        ? [hasVoted, hasVoted, isLate, hasDecided]
        : [atOnce, isLate, isLate, hasDecided],
    );
    deliver(this.setting, stage);
  }

  /** A node that stayed down would be no more than a node outside the quorum. */
  private restart(node: number): void {
    const { driver } = this.setting;
    const { world } = driver;
    const isAllowed = leftOf(world, 'crashes') > 0 && leftOf(world, 'restarts') > 0;
    if (!isAllowed || this.crashesLeft === 0 || world.isByzantine(node)) return;
    if (isNeededForRecovery(world, node)) return;
    this.crashesLeft--;
    const nodes = [world.nodeIds[node] as string];
    driver.inject({ kind: 'crash', nodes });
    driver.inject({ kind: 'restart', nodes });
  }
}
