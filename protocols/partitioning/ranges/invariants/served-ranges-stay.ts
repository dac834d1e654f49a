/** A served range never reverts to an older state. */
import type { Finding, Invariant, Monitor, WorldView } from '../../../../sim/engine/index.ts';
import type { MachineSnapshot } from '../../../common/index.ts';
import { stateOf } from './nodes.ts';

export const servedRangesStay: Invariant = {
  id: 'partitioning/served-ranges-stay',
  title: 'a served range never reverts to an older state',
  source: 'cockroachdb/cockroach#7600, #1644',
  create: () => new ServedRangesStay(new Map()),
};

/** A range as it was last served. A crash may lose unwritten state, which no client has seen. */
interface Served {
  readonly incarnation: number;
  readonly epoch: number;
  readonly content: MachineSnapshot;
}

/** O(ranges of this node), plus the sessions of a range that has changed. */
class ServedRangesStay implements Monitor {
  isVacuous = true;
  /** By node and range start. */
  private readonly seen: Map<string, Served>;

  constructor(seen: Map<string, Served>) {
    this.seen = seen;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const incarnation = world.nodes[node]?.incarnation ?? 0;
    for (const { start, epoch, phase, machine } of stateOf(world, node)?.held ?? []) {
      if (phase !== 'serving') continue;
      const key = `${node}/${start}`;
      const content = machine.snapshot();
      const known = this.seen.get(key);
      this.seen.set(key, { incarnation, epoch, content });
      this.isVacuous &&= content.sessions.length === 0;
      if (known?.epoch !== epoch || known.incarnation !== incarnation) continue;
      if (!hasReverted(known.content, content)) continue;
      const name = world.nodeIds[node] ?? '';
      const message = `${name} serves [${start}.. @${epoch} as it was before its last answers`;
      return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
    }
    return null;
  }

  fork(): ServedRangesStay {
    const copy = new ServedRangesStay(new Map(this.seen));
    copy.isVacuous = this.isVacuous;
    return copy;
  }
}

/** Compares the progress of the client sessions that have not expired by now. */
function hasReverted(before: MachineSnapshot, now: MachineSnapshot): boolean {
  if (before === now) return false;
  const isLive = ({ stampMs }: { readonly stampMs: number }): boolean =>
    stampMs + now.options.dedupWindowMs > now.clockMs;
  const answeredIn = ({ sessions }: MachineSnapshot): number =>
    sessions.filter(isLive).reduce((sum, { sequence }) => sum + sequence + 1, 0);
  return answeredIn(now) < answeredIn(before);
}
