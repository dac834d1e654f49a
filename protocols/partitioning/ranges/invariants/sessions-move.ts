/** A range takes its client sessions with it. */
import { Stateless } from '../../../../invariants/index.ts';
import type { Finding, Invariant, WorldView } from '../../../../sim/engine/index.ts';
import type { Held } from '../state.ts';
import { stateOf } from './nodes.ts';

export const sessionsMove: Invariant = {
  id: 'partitioning/sessions-move',
  title: "a range's next owner recognizes every retry that its last owner would",
  source: 'MIT 6.5840, lab 5; Raft dissertation, §6.3',
  create: () =>
    new Stateless({
      hasSubject: (world, node) => incomingAt(world, node).length > 0,
      check: lostSession,
    }),
};

function incomingAt(world: WorldView, node: number): Held[] {
  return (stateOf(world, node)?.held ?? []).filter(({ phase }) => phase === 'incoming');
}

/** O(ranges of this owner) unless one is incoming. */
function lostSession(world: WorldView, node: number): Finding | null {
  for (const copy of incomingAt(world, node)) {
    for (const { id, index } of world.nodes) {
      const original = stateOf(world, index)?.held.find(({ start }) => start === copy.start);
      const request = original?.epoch === copy.epoch - 1 ? forgotten(original, copy) : null;
      if (request === null) continue;
      const range = `[${copy.start}.. @${copy.epoch}`;
      const message = `${world.nodeIds[node]} has ${range} without ${id}'s answer to ${request}`;
      return { message, facts: [] };
    }
  }
  return null;
}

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
