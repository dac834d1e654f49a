/** Symbolic signatures: a tag that only the holder of the signer's secret can create. */
import { finish, hashPlain } from '../hash.ts';
import type { Plain, Signature } from '../protocol.ts';
import type { World } from '../world-interface.ts';

/** Signs as a node or a client. The caller must be entitled to the signer's secret. */
export function signAs(world: World, signer: string, payload: Plain): Signature {
  const secret = hashPlain(world.draws.streams.signatures, signer);
  return { signer, tag: finish(hashPlain(secret, payload, 0, true)) };
}

/** Returns a function that verifies a signature. Verifying needs no secret. */
export function signatureCheck(world: World): (signature: Signature, payload: Plain) => boolean {
  return (signature, payload) => isValid(world, signature, payload, false);
}

/** `byNode` is false for a monitor, which must leave the run as it is. */
export function isValid(
  world: World,
  signature: Signature,
  payload: Plain,
  byNode: boolean,
): boolean {
  const { tag } = signAs(world, signature.signer, payload);
  return world.adversary?.covers?.(signature, tag, byNode) === true || signature.tag === tag;
}
