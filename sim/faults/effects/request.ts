/** A scripted client request. */
import { EventKind, signAs, type Request, type World } from '../../engine/index.ts';
import type { RequestFault } from '../fault.ts';
import { resolveNodes } from '../nodes.ts';
import type { Performed } from '../performed.ts';

/** No client has this name, so only monitors, observers and the history see its responses. */
const CLIENT = 'script';

/** The request is the node's next event. */
export function performRequest(world: World, fault: RequestFault): Performed {
  const [node] = resolveNodes(world, [fault.node]);
  if (node === undefined) return { done: { ...fault, skipped: 'no such node' }, undo: null };
  // A node would take a request for a repeat if its number did not grow.
  const sequence = Math.max(fault.sequence ?? world.eventIndex, world.lastScripted + 1);
  world.lastScripted = sequence;
  const { command } = fault;
  const request: Request = { client: CLIENT, sequence, command, attempt: 1 };
  if (fault.isInHistory === true) Object.assign(request, { isInHistory: true });
  if (world.protocol.signsRequests === true) {
    const content = { client: CLIENT, sequence, command };
    const signature = signAs(world, CLIENT, content);
    world.adversary?.signed(signature, content);
    Object.assign(request, { signature });
  }
  world.schedule.add(EventKind.request, world.now, node, -1, request, '', '', world.eventIndex);
  return { done: { ...fault, node: world.nodeIds[node] }, undo: null };
}
