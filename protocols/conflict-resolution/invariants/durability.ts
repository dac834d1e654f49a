/** What a replica could have told a client or a peer survives its crash. */
import { hasLostSyncedData } from '../../../invariants/index.ts';
import type { Finding, Invariant, Monitor, World } from '../../../sim/engine/index.ts';
import { found, missingIn, stateOf, type Before } from './replicas.ts';

export const durability: Invariant = {
  id: 'conflict-resolution/durability',
  correctOnly: true,
  title: 'a restarted replica has every update that it could have confirmed or passed on',
  source: 'Almeida, Shoker and Baquero 2018, §6 (the state is durable)',
  create: () => new Durability(),
};

/** O(1) after an event, and O(keys) after a restart. */
class Durability implements Monitor {
  isVacuous = true;
  /** By node: its items when it last held no message back for its disk. */
  private shown = new Map<number, Before>();

  afterEvent(world: World, node: number): Finding | null {
    const state = stateOf(world, node);
    const view = world.nodes[node];
    if (state === null || view === undefined) return null;
    const { incarnation, waitsForDisk, id } = view;
    const last = this.shown.get(node);
    const isSame = last?.incarnation === incarnation;
    if (isSame && (waitsForDisk || last.items.version === state.items.version)) return null;
    this.shown.set(node, { incarnation, items: state.items.fork() });
    this.isVacuous &&= state.items.entries().length === 0;
    if (isSame || last === undefined || hasLostSyncedData(world.struck, id)) return null;
    const lost = missingIn(state.items, last.items);
    if (lost === null) return null;
    return found(world, node, `restarts without updates of ${lost} that it had made visible`);
  }

  fork(): Durability {
    const copy = new Durability();
    copy.isVacuous = this.isVacuous;
    copy.shown = new Map(this.shown);
    return copy;
  }
}
