/** The running nodes learn of every join and leave, also while other nodes stay down. */
import { isSplit } from '../../../../invariants/index.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../../../../sim/engine/index.ts';
import { longestUs } from './copies-agree.ts';
import { countRings, stateOf } from './nodes.ts';

/** With all nodes up, `copies-agree` compares the rings. */
export const ringsAgree: Invariant = {
  id: 'consistent-hashing/rings-agree',
  title: 'while nodes stay down, the others come to know the same ring',
  source: 'DeCandia et al. 2007, §4.8.1',
  needsEveryLink: true,
  kind: 'eventually',
  needsOnlyQuorum: true,
  deadlineMs: (_cluster, world) => (world ? Math.ceil(deadlineUs(world) / 1000) : 0),
  create: () => new RingsAgree(),
};

/** While an owner is down, only one round of gossip in this many may go to another node. */
const SLOWDOWN = 4;

function deadlineUs(world: WorldView): number {
  return SLOWDOWN * longestUs(world, world.protocol.settlesMs?.(world.options) ?? 0);
}

/** O(nodes) at the end. */
class RingsAgree implements Monitor {
  judged = false;

  afterEvent(): null {
    return null;
  }

  atStop(world: WorldView): Finding | null {
    const running = world.nodes.filter(({ status }) => status === 'up');
    const hasBoth = running.length > 1 && running.length < world.nodes.length;
    if (!hasBoth || world.faultsPending > 0 || isSplit(world)) return null;
    if (world.now < world.lastFaultAt + deadlineUs(world)) return null;
    this.judged = true;
    const rings = countRings(running.flatMap(({ index }) => stateOf(world, index) ?? []));
    const message = `the running nodes know ${rings} different rings`;
    return rings === 1 ? null : { message, facts: [{ text: message }] };
  }

  fork(): RingsAgree {
    return Object.assign(new RingsAgree(), this);
  }
}
