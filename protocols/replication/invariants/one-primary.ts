/** A fencing token works only if a single node holds it. */
import { finish, mix } from '../../../sim/engine/index.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import { nodeIdOf } from '../../../invariants/index.ts';
import { stateOf } from './cluster.ts';

export const onePrimary: Invariant = {
  id: 'replication/one-primary-an-epoch',
  title: 'an epoch has at most one primary',
  source: 'Budhiraja et al. 1993, Pb1; Liskov and Cowling 2012, §4.2',
  create: () => new OnePrimary(new Map()),
};

interface Led {
  readonly node: number;
  readonly event: number;
}

/** O(1) after an event. */
class OnePrimary implements Monitor {
  private readonly byEpoch: Map<number, Led>;

  constructor(byEpoch: Map<number, Led>) {
    this.byEpoch = byEpoch;
  }

  get isVacuous(): boolean {
    return this.byEpoch.size === 0;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const state = stateOf(world, node);
    if (state?.role !== 'primary') return null;
    const { epoch } = state;
    const led = this.byEpoch.get(epoch);
    if (led === undefined) this.byEpoch.set(epoch, { node, event: world.eventIndex });
    if (led === undefined || led.node === node) return null;
    const facts = [led, { node, event: world.eventIndex }].map((one) => ({
      text: `${nodeIdOf(world, one.node)} is the primary of epoch ${epoch}`,
      node: nodeIdOf(world, one.node),
      event: one.event,
    }));
    const names = `${nodeIdOf(world, led.node)} and ${nodeIdOf(world, node)}`;
    return { message: `${names} are both the primary of epoch ${epoch}`, facts };
  }

  fork(): OnePrimary {
    return new OnePrimary(new Map(this.byEpoch));
  }

  hash(place: (node: number) => number = (node) => node): number {
    let sum = 0;
    for (const [epoch, { node }] of this.byEpoch) sum = (sum + mix(epoch, place(node))) | 0;
    return finish(sum);
  }
}
