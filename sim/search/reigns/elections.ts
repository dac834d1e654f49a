/** Gives the side of a reign a leader in a later epoch. */
import type { PendingEvent } from '../../engine/index.ts';
import type { Stage } from '../attack/stage.ts';
import { deliver, holdAll } from './held.ts';
import { MOST, PERCENT } from './odds.ts';
import type { Requests } from './requests.ts';
import type { Setting } from './setting.ts';

export class Elections {
  private readonly setting: Setting;
  private readonly requests: Requests;
  private readonly hasSeparateRequests: boolean;
  /** The types of the messages that pass a request on, if requests must stay separate. */
  private readonly forwarding = new Set<unknown>();

  constructor(setting: Setting, requests: Requests) {
    this.setting = setting;
    this.requests = requests;
    // Other protocols need not recognize a request that several nodes have got.
    this.hasSeparateRequests =
      !setting.cluster.hasLargeQuorums || setting.driver.percent(PERCENT.separateRequests);
  }

  /** Whether a message must be held, so that each leader has other requests to propose. */
  forwardsRequest(event: PendingEvent): boolean {
    return this.forwarding.has(typeOf(event));
  }

  /** Returns the leader, or -1. The messages that it sends as leader are not delivered yet. */
  elect(stage: Stage, candidate: number): number {
    const { cluster } = this.setting;
    const epoch = cluster.latestEpochOf(stage.side);
    const leader = (): number =>
      stage.side.find((node) => cluster.leads(node) && cluster.epochOf(node) > epoch) ?? -1;
    stage.isOver = () => leader() >= 0;
    if (cluster.rotatesLeaders) this.changeViews(stage, epoch);
    else this.campaign(stage, candidate, epoch);
    stage.isOver = () => false;
    return !cluster.rotatesLeaders && cluster.leads(candidate) ? candidate : leader();
  }

  private campaign(stage: Stage, candidate: number, epoch: number): void {
    const { driver, cluster } = this.setting;
    if (cluster.leads(candidate)) {
      // The answers to its heartbeat depose it, if its side knows a later epoch.
      driver.perform(driver.timersOf(candidate)[0]);
      deliver(this.setting, stage);
    }
    if (cluster.leads(candidate)) return;
    this.timeOut(candidate, epoch, MOST.ticks);
    deliver(this.setting, stage);
  }

  /** The whole side gives up one view after another, until a node of it leads. */
  private changeViews(stage: Stage, first: number): void {
    const { driver, cluster } = this.setting;
    const { side } = stage;
    for (let view = first; view < first + cluster.all.length; view++) {
      if (stage.isOver() || driver.isOver) return;
      for (const node of side) this.timeOut(node, view, MOST.firstTicks);
      const idle = side.filter((node) => cluster.epochOf(node) <= view && !cluster.leads(node));
      const sent = driver.fresh.splice(0).filter(({ from }) => !idle.includes(from));
      if (view === first && idle.length > 0) this.keepWaiting(stage, idle);
      driver.fresh.push(...sent);
      for (const node of idle) this.timeOut(node, view, MOST.ticks);
      deliver(this.setting, stage);
      if (cluster.latestEpochOf(side) <= view) return;
    }
  }

  /** Some protocols suspect a leader only while a request waits. */
  private keepWaiting(stage: Stage, nodes: readonly number[]): void {
    const { driver } = this.setting;
    if (this.hasSeparateRequests) {
      for (const node of nodes) this.requests.share(stage, [node]);
      for (const event of driver.fresh) this.forwarding.add(typeOf(event));
    } else this.requests.share(stage, nodes);
    holdAll(driver);
  }

  /** Fires the node's last timer until it is past `epoch`, at most `ticks` times. */
  private timeOut(node: number, epoch: number, ticks: number): void {
    const { driver, cluster } = this.setting;
    const { length } = driver.fresh;
    for (let tick = 0; tick < ticks && cluster.epochOf(node) <= epoch && !driver.isOver; tick++) {
      const timer = driver.timersOf(node).at(-1);
      if (timer === undefined) return;
      // Each tick may send the same messages again, so only those of the last one arrive.
      driver.held.push(...driver.fresh.splice(length));
      const before = cluster.epochOf(node);
      driver.perform(timer);
      // A pre-vote raises no epoch until it is answered.
      const isAsking = cluster.epochOf(node) === before && driver.fresh.length > length;
      if (isAsking && tick >= MOST.firstTicks && !cluster.rotatesLeaders) return;
    }
  }
}

function typeOf({ payload }: PendingEvent): unknown {
  return (payload as { readonly type?: unknown }).type;
}
