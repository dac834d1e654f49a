/** The Update Propagation Invariant: van Renesse and Schneider 2004, §2. */
import { placeIn } from '../../common/index.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { ChainState } from '../state.ts';
import { describeAt, isSameEntry } from '../../../invariants/index.ts';
import { stateOf } from './servers.ts';

export const updatePropagation: Invariant = {
  id: 'chain-replication/update-propagation',
  title: "each server's history is a prefix of its predecessor's history",
  source: 'van Renesse and Schneider 2004, §2',
  create: () => new UpdatePropagation(new Map()),
};

/**
 * How far a server's history has been compared with its predecessor's, and in which incarnations.
 */
interface Compared {
  readonly epoch: number;
  readonly lives: string;
  readonly lastIndex: number;
}

/** O(new updates) after an event; O(history) when the chain has changed, or a server restarted. */
class UpdatePropagation implements Monitor {
  isVacuous = true;
  private readonly compared: Map<number, Compared>;

  constructor(compared: Map<number, Compared>) {
    this.compared = compared;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const state = stateOf(world, node);
    if (state === null) return null;
    const { chain } = state.configuration;
    const place = placeIn(chain, state.self);
    if (place < 0) return null;
    const [before = '', after = ''] = [chain[place - 1], chain[place + 1]];
    return (
      this.comparePair(world, placeIn(world.nodeIds, before), node) ??
      this.comparePair(world, node, placeIn(world.nodeIds, after))
    );
  }

  fork(): UpdatePropagation {
    const copy = new UpdatePropagation(new Map(this.compared));
    copy.isVacuous = this.isVacuous;
    return copy;
  }

  private comparePair(world: WorldView, before: number, node: number): Finding | null {
    const [predecessor, state] = [stateOf(world, before), stateOf(world, node)];
    if (predecessor === null || state === null) return null;
    const { epoch } = state.configuration;
    // Skip a predecessor that has not learned of the new chain yet.
    if (predecessor.configuration.epoch !== epoch) return null;
    const { lastIndex } = state.log;
    this.isVacuous &&= lastIndex === 0;
    const lives = [before, node].map((one) => `${one}/${world.nodes[one]?.incarnation}`).join();
    const last = this.compared.get(node);
    const isSame = last?.epoch === epoch && last.lives === lives;
    this.compared.set(node, { epoch, lives, lastIndex });
    return compare(world, node, state, before, predecessor, isSame ? last.lastIndex + 1 : 1);
  }
}

function compare(
  world: WorldView,
  node: number,
  { log, configuration }: ChainState,
  before: number,
  predecessor: ChainState,
  from: number,
): Finding | null {
  for (let index = from; index <= log.lastIndex; index++) {
    const [own, theirs] = [log.at(index), predecessor.log.at(index)];
    if (isSameEntry(own, theirs)) continue;
    const [name = '', other = ''] = [world.nodeIds[node], world.nodeIds[before]];
    const has = `${name} has ${describeAt(index, own)}`;
    return {
      message: `${has}, but its predecessor ${other} in epoch ${configuration.epoch} does not`,
      facts: [
        { text: has, node: name, event: world.eventIndex },
        { text: `${other} has ${describeAt(index, theirs)}`, node: other },
      ],
    };
  }
  return null;
}
