/** What each of PBFT's notes claims. */
import { isDeepStrictEqual } from 'node:util';
import { digestOf, digestOfState, nullDigest } from '../../protocols/pbft/digest.ts';
import { batchText } from '../../protocols/pbft/holdings.ts';
import type { PbftMessage } from '../../protocols/pbft/messages.ts';
import type { PbftNoteKind } from '../../protocols/pbft/note-kinds.ts';
import { primaryOf, slotAt, type PbftState } from '../../protocols/pbft/state.ts';
import { requestIn, type Claims, type Evidence } from './audit.ts';

type Seen = Evidence<PbftState, PbftMessage>;

/** The input has left nothing behind. Entering a view also handles earlier PrePrepares. */
function discards({ text, before, after }: Seen): boolean {
  if (text.includes('PrePrepare') && after.isActive && !before.isActive) return true;
  const fields = [
    'view',
    'isActive',
    'lastExecuted',
    'waiting',
    'viewChanges',
    'checkpointVotes',
  ] as const;
  return (
    fields.every((field) => isDeepStrictEqual(before[field], after[field])) &&
    after.slots.list.every((slot) => isDeepStrictEqual(slot, before.slots.get(slot.sequence)))
  );
}

const asks = ({ numbers: [view], before, after }: Seen): boolean =>
  after.view === view && before.view < view;

const holds = ({ text, numbers: [sequence], after }: Seen): boolean =>
  text.includes(`accepted ${batchText(slotAt(after, sequence).batch)} there`);

/** The digest that the new view has at the last sequence number of the text. */
function ordered({ numbers, after }: Seen): string | undefined {
  return after.newView?.prePrepares.find(({ sequence }) => sequence === numbers.at(-2))?.digest;
}

export const pbftClaims: Claims<PbftNoteKind, PbftState, PbftMessage> = {
  'bad-signature': discards,
  'not-primary': (seen) =>
    discards(seen) && seen.names[0] !== primaryOf(seen.after, seen.numbers[0]),
  'wrong-digest': (seen) =>
    discards(seen) && !('batch' in seen.input && digestOf(seen.input.batch) === seen.input.digest),
  'unsigned-request': discards,
  'above-watermark': (seen) => discards(seen) && seen.numbers[0] > seen.numbers[1],
  'second-order': holds,
  'other-digest'(seen) {
    const {
      input,
      names: [voter],
      numbers: [sequence],
    } = seen;
    const { prePrepare, prepares, commits } = slotAt(seen.after, sequence);
    const votes =
      input.type === 'Prepare' || input.type === 'Commit' ? [input] : [...prepares, ...commits];
    return (
      holds(seen) &&
      votes.some(({ replica, digest }) => replica === voter && digest !== prePrepare?.digest)
    );
  },
  duplicate: ({ text, after }) => after.machine.answered(requestIn(text)) !== null,
  'unordered-read': ({ after }) => after.options.readOnly === true,
  tentative: ({ numbers: [sequence], after }) =>
    after.tentative?.sequence === sequence && slotAt(after, sequence).isPrepared,
  rollback: ({ numbers: [sequence], before, after }) =>
    before.tentative?.sequence === sequence &&
    after.machine.hash(0) === before.tentative.before.hash(0),
  'view-timeout': (seen) => asks(seen) && seen.before.isActive && seen.before.waiting.length > 0,
  'new-view-timeout': (seen) => asks(seen) && !seen.before.isActive,
  'join-view-change': (seen) => asks(seen) && seen.input.type === 'ViewChange',
  'join-for-client': (seen) =>
    asks(seen) && seen.before.viewChanges.some(({ view }) => view > seen.before.view),
  'bad-view-change': discards,
  'bad-new-view': discards,
  'carry-over': (seen) => (ordered(seen) ?? nullDigest) !== nullDigest,
  'fill-gap': (seen) => ordered(seen) === nullDigest,
  'state-transfer'({ text, input, numbers: [from, to], before, after }) {
    const isMatch = input.type === 'State' && digestOfState(input.snapshot) === after.stable.digest;
    return (
      before.lastExecuted === from &&
      after.lastExecuted >= to &&
      (isMatch || after.stable.sequence > to || text.includes('matches no'))
    );
  },
  'bad-state': discards,
  'fetch-batch': ({ numbers: [sequence], before, after }) =>
    slotAt(before, sequence).batch === null &&
    (after.lastExecuted >= sequence || slotAt(after, sequence).batch !== null),
};
