/** What a client signs (§4.1), said once more so that no error of the protocol hides here. */
import { merged, type Signature, type WorldView } from '../../../sim/engine/index.ts';
import type { SignedRequest } from '../messages.ts';

/** By a signature, or by the code for at least one replica (§5.2). */
export function isClients(world: WorldView, request: SignedRequest): boolean {
  const { client, sequence, command, signature } = request;
  const content = { client, sequence, command };
  if (typeof signature.tag === 'number') return world.isSigned(signature as Signature, content);
  return Object.entries(signature).some(([receiver, code]) =>
    world.isSigned(code as Signature, merged(content, { receiver })),
  );
}
