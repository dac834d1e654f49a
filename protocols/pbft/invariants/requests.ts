/** Checks client signatures (§4.1) independently, so that a protocol bug cannot hide here. */
import { merged, type Signature, type WorldView } from '../../../sim/engine/index.ts';
import type { SignedRequest } from '../messages.ts';

/** Whether the client authenticated the request, by signature or by at least one MAC (§5.2). */
export function isFromClient(world: WorldView, request: SignedRequest): boolean {
  const { client, sequence, command, signature } = request;
  const content = { client, sequence, command };
  if (typeof signature.tag === 'number') return world.isSigned(signature as Signature, content);
  return Object.entries(signature).some(([receiver, code]) =>
    world.isSigned(code as Signature, merged(content, { receiver })),
  );
}
