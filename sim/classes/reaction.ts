/** How a node has reacted to its last message, as far as that shows outside the class. */
import { exactText } from '../engine/index.ts';
import type { Inputs } from './inputs.ts';
import type { Envelope } from './messages.ts';
import { idleSigner } from './probe.ts';
import { takeInput } from './supervise.ts';

export function hasReacted({ last, outputs }: Inputs): boolean {
  const hasActed = outputs.some(({ kind }) => !['print', 'fact', 'work'].includes(kind));
  return hasActed || last?.seen !== last?.before?.seen;
}

/** Rebuilds the node to give it `other` instead, so it first asks whether the node has changed. */
export function reactsAlike(inputs: Inputs, other: Envelope): boolean {
  const { last } = inputs;
  if (last?.input.kind !== 'message' || last.seen === last.before?.seen) return false;
  const copy = inputs.fork();
  copy.last = last.before;
  const { wall, steady } = last;
  const input = { ...last.input, envelope: other };
  takeInput({ inputs: copy, input, wall, steady, signer: idleSigner });
  return copy.failure === null && reactionOf(copy) === reactionOf(inputs);
}

/** Only the types of the messages count, because these may quote the message itself. */
function reactionOf({ last, outputs }: Inputs): string {
  const sent = outputs.flatMap((one) => (one.kind === 'send' ? [one.to, one.envelope.type] : []));
  return exactText([last?.seen ?? null, sent]);
}
