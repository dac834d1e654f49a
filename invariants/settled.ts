/** Eventual properties, which must hold after a period without activity or faults. */
import type { Finding, Monitor, WorldView } from '../sim/engine/index.ts';
import { isSplit } from './history/index.ts';

export interface Settling {
  /** A number that changes whenever the node starts something new. It must be O(1). */
  activity(state: object): number;
  /** The time after the last activity and the last fault at which the property must hold. */
  settleMs(options: unknown): number;
  /** Called once, at the end of the run, if all nodes are up. A partition excuses a finding. */
  judge(world: WorldView): Finding | null;
}

/** O(1) after an event. */
export class Settled implements Monitor {
  judged = false;
  /** Until a node starts something, there is nothing to settle. */
  isVacuous = true;
  private readonly settling: Settling;
  /** The time of the last activity, in microseconds, and each node's last `activity`. */
  private activeAt = 0;
  private seen = new Map<number, number>();

  constructor(settling: Settling) {
    this.settling = settling;
  }

  afterEvent(world: WorldView, node: number): null {
    const state = world.nodes[node]?.state ?? null;
    if (state === null) return null;
    const activity = this.settling.activity(state);
    if (this.seen.get(node) === activity) return null;
    if (this.seen.has(node)) this.isVacuous = false;
    this.seen.set(node, activity);
    this.activeAt = world.now;
    return null;
  }

  atStop(world: WorldView): Finding | null {
    const since = Math.max(this.activeAt, world.lastFaultAt);
    const settleUs =
      this.settling.settleMs(world.options) * 1000 * (world.network?.lossFactor ?? 1);
    const isQuiet = world.faultsPending === 0 && world.now >= since + settleUs;
    if (!isQuiet || world.nodes.some(({ status }) => status !== 'up')) return null;
    const finding = this.settling.judge(world);
    if (finding !== null && isSplit(world)) return null;
    this.judged = true;
    return finding;
  }

  fork(): Settled {
    const copy = new Settled(this.settling);
    copy.judged = this.judged;
    copy.isVacuous = this.isVacuous;
    copy.activeAt = this.activeAt;
    copy.seen = new Map(this.seen);
    return copy;
  }
}
