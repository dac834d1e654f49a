/** Signatures and MACs. §2 assumes that they cannot be forged. */
import type {
  Authenticator,
  ClientEffects,
  NodeId,
  Plain,
  Signature,
} from '../../sim/engine/index.ts';
import {
  checkpointPayload,
  codePayload,
  newViewPayload,
  orderPayload,
  requestPayload,
  viewChangePayload,
  votePayload,
  type Assignment,
  type Checkpoint,
  type NewView,
  type OrderHeader,
  type PbftEffects,
  type SignedRequest,
  type ViewChange,
  type Vote,
} from './messages.ts';

type Verifier = Pick<PbftEffects, 'verify'>;

/** Whether `signer` made this signature over `payload`. */
function isSignedBy(
  signer: NodeId,
  signature: Signature,
  payload: Plain,
  effects: Verifier,
): boolean {
  return signature.signer === signer && effects.verify(signature, payload);
}

/** Verifies the client's signature, or its MAC for this replica (§5.2). */
export function isRequestSigned(
  request: SignedRequest,
  effects: Verifier & Pick<PbftEffects, 'self'>,
): boolean {
  const { client, signature } = request;
  if (isSignature(signature)) {
    return isSignedBy(client, signature, requestPayload(request), effects);
  }
  const code = signature[effects.self];
  if (code === undefined) return false;
  return isSignedBy(client, code, codePayload(request, effects.self), effects);
}

/** False for an authenticator. */
export function isSignature(signature: SignedRequest['signature']): signature is Signature {
  return typeof signature.tag === 'number';
}

/** §5.2: one MAC per replica. The client shares a secret with each. */
export function authenticate(
  request: Omit<SignedRequest, 'signature'>,
  effects: Pick<ClientEffects, 'nodes' | 'sign'>,
): Authenticator {
  const codeFor = (node: NodeId) => Object.freeze(effects.sign(codePayload(request, node)));
  return Object.freeze(Object.fromEntries(effects.nodes.map((node) => [node, codeFor(node)])));
}

export function isOrderSigned(order: OrderHeader, effects: Verifier): boolean {
  return isSignedBy(order.replica, order.signature, orderPayload(order), effects);
}

export function isVoteSigned(vote: Vote, effects: Verifier): boolean {
  return isSignedBy(vote.replica, vote.signature, votePayload(vote), effects);
}

export function isCheckpointSigned(message: Checkpoint, effects: Verifier): boolean {
  return isSignedBy(message.replica, message.signature, checkpointPayload(message), effects);
}

export function isViewChangeSigned(message: ViewChange, effects: Verifier): boolean {
  return isSignedBy(message.replica, message.signature, viewChangePayload(message), effects);
}

export function isNewViewSigned(message: NewView, effects: Verifier): boolean {
  return isSignedBy(message.replica, message.signature, newViewPayload(message), effects);
}

/** A pre-prepare header signed by this replica. */
export function signOrder({ view, sequence, digest }: Assignment, effects: PbftEffects) {
  const replica = effects.self;
  const signature = effects.sign(orderPayload({ view, sequence, digest, replica }));
  return { view, sequence, digest, replica, signature };
}

/** This replica's vote for what a pre-prepare assigns. */
export function signVote<Type extends Vote['type']>(
  type: Type,
  { view, sequence, digest }: Assignment,
  effects: PbftEffects,
) {
  const replica = effects.self;
  const signature = effects.sign(votePayload({ type, view, sequence, digest, replica }));
  return { type, view, sequence, digest, replica, signature };
}
