/** The start and the end of each operation in conflict, for clients that are programs. */
import type { World } from '../../engine/index.ts';
import type { StoryOperation } from '../../trace/index.ts';
import { adapterDriverOf } from './history.ts';
import type { Timeline } from './timeline.ts';

export function addOperationLines(
  world: World,
  timeline: Timeline,
  operations: readonly StoryOperation[],
): void {
  const clients = adapterDriverOf(world)?.clients ?? [];
  for (const { client, request, result, start, end } of operations) {
    // Concurrent operations of one program have clients such as `shop/2`.
    const node = world.nodeIds.indexOf(client.replace(/[ /].*/, ''));
    // The requests and replies of Maelstrom's clients are messages, and have their lines.
    if (node < 0) continue;
    const host = clients.find(({ name }) => name === client)?.host;
    const begins = `${client} begins ${request}${host === undefined ? '' : ` at ${host}`}`;
    const outcome = end === null ? `; its outcome stays ${result}` : '';
    timeline.addOperation(start.event, node, begins + outcome);
    if (end !== null)
      timeline.addOperation(end.event, node, `${client} ends ${request}: ${result}`);
  }
}
