/** A range takes its client sessions with it. This invariant sees owners as nodes. */
import type {
  Finding,
  Invariant,
  Monitor,
  NodeView,
  WorldView,
} from '../../../../sim/engine/index.ts';
import type { Held, RangeState } from '../../ranges/state.ts';

export const sessionsMove: Invariant = {
  id: 'partitioning/sessions-move',
  title: "a range's next owner recognizes every retry that its last owner would",
  source: 'MIT 6.5840, lab 5; Raft dissertation, §6.3',
  create: () => monitor,
};

/** O(ranges of this owner) unless one is incoming. Stateless. */
const monitor: Monitor = {
  afterEvent(world: WorldView, node: number): Finding | null {
    const receiver = world.nodes[node] as NodeView;
    for (const copy of (receiver.state as RangeState).held) {
      if (copy.phase !== 'incoming') continue;
      for (const { id, state } of world.nodes) {
        const original = (state as RangeState).held.find(({ start }) => start === copy.start);
        const request = original?.epoch === copy.epoch - 1 ? forgotten(original, copy) : null;
        if (request === null) continue;
        const range = `[${copy.start}.. @${copy.epoch}`;
        const message = `${receiver.id} has ${range} without ${id}'s answer to ${request}`;
        return { message, facts: [] };
      }
    }
    return null;
  },
  fork: () => monitor,
};

/** A request that only the range being moved remembers, such as `c1/3`. */
function forgotten(original: Held, copy: Held): string | null {
  if (original.change?.kind !== 'move') return null;
  const known = new Map(copy.machine.snapshot().sessions.map((one) => [one.client, one.sequence]));
  const { sessions } = original.machine.snapshot();
  // A repeated read does no harm.
  const lost = sessions.find(
    ({ client, sequence, operation }) => operation !== 'get' && known.get(client) !== sequence,
  );
  return lost === undefined ? null : `${lost.client}/${lost.sequence}`;
}
