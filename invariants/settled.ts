/** Eventual properties: what must be true once nobody has done or broken anything for a while. */
import type { Finding, Monitor, WorldView } from '../sim/engine/index.ts';

export interface Settling {
  /** Differs from before when the node with this state has begun something new; O(1). */
  activity(state: object): number;
  /** So long after the last activity and the last fault it is judged. */
  settleMs(options: unknown): number;
  /** Asked once, at the end, when all nodes are up. */
  judge(world: WorldView): Finding | null;
}

/** O(1) after an event. */
export class Settled implements Monitor {
  judged = false;
  private readonly settling: Settling;
  /** When a node last began something, in microseconds; and each node's activity then. */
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
    this.judged = true;
    return this.settling.judge(world);
  }

  fork(): Settled {
    const copy = new Settled(this.settling);
    copy.judged = this.judged;
    copy.activeAt = this.activeAt;
    copy.seen = new Map(this.seen);
    return copy;
  }
}
