/** Checks client signatures (§4.1) independently, so that a protocol bug cannot hide here. */
import { merged, type Signature, type WorldView } from '../../../sim/engine/index.ts';
import type { SignedRequest } from '../messages.ts';

/** §5.2: whether the request has an authenticator in place of a signature. */
export function hasMacs({ signature }: SignedRequest): boolean {
  return typeof signature.tag !== 'number';
}

/** Whether the client authenticated the request, by signature or by at least one MAC (§5.2). */
export function isFromClient(world: WorldView, request: SignedRequest): boolean {
  const { client, sequence, command, signature } = request;
  const content = { client, sequence, command };
  if (!hasMacs(request)) return world.isSigned(signature as Signature, content);
  return Object.entries(signature).some(([receiver, code]) =>
    world.isSigned(code as Signature, merged(content, { receiver })),
  );
}
