/** A client's request out of a script. */
import { EventKind, signAs, type Request, type World } from '../../engine/index.ts';
import type { RequestFault } from '../fault.ts';
import { resolveNodes } from '../nodes.ts';
import type { Performed } from '../performed.ts';

/** Who asks; there is no such client, so answers go nowhere and no history is kept. */
const CLIENT = 'script';

/** The request is the node's next event. */
export function performRequest(world: World, fault: RequestFault): Performed {
  const [node] = resolveNodes(world, [fault.node]);
  if (node === undefined) return { done: { ...fault, skipped: 'no such node' }, undo: null };
  // The number of this event: it grows from request to request.
  const { eventIndex: sequence } = world;
  const { command } = fault;
  const request: Request = { client: CLIENT, sequence, command, attempt: 1 };
  if (world.protocol.signsRequests === true) {
    const signature = signAs(world, CLIENT, { client: CLIENT, sequence, command });
    Object.assign(request, { signature });
  }
  world.schedule.add(EventKind.request, world.now, node, -1, request, '', '', sequence);
  return { done: { ...fault, node: world.nodeIds[node] }, undo: null };
}
