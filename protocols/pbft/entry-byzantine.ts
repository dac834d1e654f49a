/** Well-formed, correctly signed messages that a Byzantine PBFT replica can send. */
import { digestOf } from './digest.ts';
import {
  checkpointPayload,
  newViewPayload,
  orderPayload,
  viewChangePayload,
  votePayload,
  type NewView,
  type OrderHeader,
  type PbftMessage,
  type PrePrepare,
  type ViewChange,
  type Vote,
} from './messages.ts';
import type { AnyMessage, Plain } from '../../sim/engine/index.ts';
import type { OwnLieContext, OwnLies } from '../../sim/faults/index.ts';

/**
 * The variants are: a different or empty batch for a sequence number (§4.2), a vote for a different
 * digest, a VIEW-CHANGE that hides certificates, shows an older one or invents a checkpoint (§4.4),
 * and a NEW-VIEW that omits or empties sequence numbers.
 */
export const pbftLies: OwnLies = (anyMessage, context) => {
  // The engine passes back a message that this protocol sent.
  const message = anyMessage as unknown as PbftMessage;
  switch (message.type) {
    case 'PrePrepare':
      return otherBatches(message, context);
    case 'Prepare':
    case 'Commit':
      return otherVotes(message, context);
    case 'Checkpoint': {
      const { signature: _signature, ...content } = { ...message, digest: flipped(message.digest) };
      return signed(content, checkpointPayload(content), context);
    }
    case 'ViewChange':
      return otherViewChanges(message, context);
    case 'NewView':
      return otherNewViews(message, context);
    default:
      return [];
  }
};

function otherBatches(message: PrePrepare, context: OwnLieContext): readonly AnyMessage[] {
  const known = context.seen('PrePrepare') as unknown as readonly PrePrepare[];
  const batches = [[], ...known.map(({ batch }) => batch)];
  return batches.flatMap((batch) => {
    const { signature: _signature, ...content } = { ...message, batch, digest: digestOf(batch) };
    if (content.digest === message.digest) return [];
    return signed(content, orderPayload(content), context);
  });
}

/** Votes for the other digests that were proposed at this sequence number. */
function otherVotes(message: Vote, context: OwnLieContext): readonly AnyMessage[] {
  const known = context.seen('PrePrepare') as unknown as readonly PrePrepare[];
  return known.flatMap(({ sequence, digest }) => {
    if (sequence !== message.sequence || digest === message.digest) return [];
    const { signature: _signature, ...content } = { ...message, digest };
    return signed(content, votePayload(content), context);
  });
}

function otherViewChanges(message: ViewChange, context: OwnLieContext): readonly AnyMessage[] {
  const older = context.seen('ViewChange') as unknown as readonly ViewChange[];
  const parts: readonly Partial<ViewChange>[] = [
    { prepared: [] },
    { prepared: message.prepared.slice(0, -1) },
    { prepared: message.prepared.slice(1) },
    { stable: 0, proof: [] },
    ...selfCertified(message, context),
    ...older.map(({ stable, proof, prepared }) => ({ stable, proof, prepared })),
  ];
  return parts.flatMap((part) => {
    const { signature: _signature, ...content } = { ...message, ...part };
    // Without certificates there is nothing to hide, and the truth would use up a lie.
    const isEmpty = content.prepared.length + message.prepared.length === 0;
    if (isEmpty && content.stable === message.stable) return [];
    return signed(content, viewChangePayload(content), context);
  });
}

/** Claims a checkpoint above all that is prepared, with its own vote in place of every other. */
function selfCertified(
  { stable, prepared }: ViewChange,
  { sign, self, nodes }: OwnLieContext,
): readonly Partial<ViewChange>[] {
  const sequence = (prepared.at(-1)?.prePrepare.sequence ?? stable) + 1;
  const vote = { type: 'Checkpoint' as const, sequence, digest: digestOf([]), replica: self };
  const signature = sign(self, checkpointPayload(vote));
  if (signature === null) return [];
  return [{ stable: sequence, proof: nodes.map(() => ({ ...vote, signature })), prepared: [] }];
}

function otherNewViews(message: NewView, context: OwnLieContext): readonly AnyMessage[] {
  const { prePrepares, viewChanges } = message;
  const emptied = prePrepares.flatMap(({ view, sequence, replica }): OrderHeader[] => {
    const order = { view, sequence, digest: digestOf([]), replica };
    const signature = context.sign(context.self, orderPayload(order));
    return signature === null ? [] : [{ ...order, signature }];
  });
  const parts: readonly Partial<NewView>[] = [
    { prePrepares: prePrepares.slice(0, -1) },
    { prePrepares: emptied },
    { viewChanges: viewChanges.slice(0, -1) },
  ];
  return parts.flatMap((part) => {
    const { signature: _signature, ...content } = { ...message, ...part };
    return signed(content, newViewPayload(content), context);
  });
}

/** Signs as the sender, because replicas reject any other signer. */
function signed(
  content: { readonly type: string },
  payload: Plain,
  { sign, self }: OwnLieContext,
): readonly AnyMessage[] {
  const signature = sign(self, payload);
  return signature === null ? [] : [{ ...content, signature } as AnyMessage];
}

function flipped(digest: string): string {
  return digest.endsWith('0') ? `${digest.slice(0, -1)}1` : `${digest.slice(0, -1)}0`;
}
