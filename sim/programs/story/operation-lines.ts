/** The start and the end of each operation in conflict, for clients that are programs. */
import type { ShownOperation, World } from '../../engine/index.ts';
import { adapterDriverOf, requestOf } from './history.ts';
import type { Timeline } from './timeline.ts';

export function addOperationLines(
  world: World,
  timeline: Timeline,
  operations: readonly ShownOperation[],
): void {
  const clients = adapterDriverOf(world)?.clients ?? [];
  for (const operation of operations) {
    const { client, text, completedAt, invokeEvent = 0, completeEvent = 0 } = operation;
    // Concurrent operations of one program have clients such as `shop/2`.
    const node = world.nodeIds.indexOf(client.replace(/[ /].*/, ''));
    // The requests and replies of Maelstrom's clients are messages, and have their lines.
    if (node < 0) continue;
    const host = clients.find(({ name }) => name === client)?.host;
    const where = host === undefined ? '' : ` at ${host}`;
    const begins = `${client} begins ${requestOf(operation)}${where}`;
    const outcome = completedAt === null ? ', and never learns the outcome' : '';
    timeline.addOperation(invokeEvent, node, begins + outcome);
    if (completedAt !== null) timeline.addOperation(completeEvent, node, `${client} ends ${text}`);
  }
}
