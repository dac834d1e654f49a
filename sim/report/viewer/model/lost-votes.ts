/** A trace has no payload for a message that never arrives, so its sender's log must tell. */
import { nodesOf, type SceneMessage } from './scene.ts';
import type { Run } from './sentences.ts';

/** These are sent in the step that changes the entry which they are about. */
const ABOUT_AN_ENTRY = new Set([
  'pbft PrePrepare',
  'pbft Prepare',
  'pbft Commit',
  'multi-paxos Accept',
  'multi-paxos Accepted',
]);

/** Adds the value, if the step that sent the message changed exactly one entry. */
export function withLostValue({ store, states }: Run, message: SceneMessage): SceneMessage {
  const { type, from, leaves, details, carries } = message;
  const { protocol, nodes } = store.header;
  if (details !== '' || carries !== '' || !ABOUT_AN_ENTRY.has(`${protocol} ${type}`))
    return message;
  const cellsAt = (step: number) => nodesOf(store.panel, nodes, states.at(step)).nodes[from]?.cells;
  const before = cellsAt(leaves - 1);
  const [changed, ...others] = [...(cellsAt(leaves)?.values() ?? [])].filter(
    (cell) => JSON.stringify(cell) !== JSON.stringify(before?.get(cell.at)),
  );
  return changed === undefined || others.length > 0
    ? message
    : { ...message, carries: changed.text };
}
