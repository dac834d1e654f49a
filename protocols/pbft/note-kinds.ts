/** The decisions of which a PBFT replica writes a note. */
import type { NoteKinds } from '../../sim/engine/index.ts';

export const noteKinds = {
  'bad-signature': 'A replica discards a message whose signature is wrong.',
  'not-primary': 'A replica discards a PrePrepare or NewView that names a backup as its author.',
  'wrong-digest': 'A replica discards requests that do not match their digest.',
  'unsigned-request': 'A replica discards a request that it cannot attribute to the client.',
  'above-watermark': 'A replica discards a PrePrepare above its high watermark.',
  'second-order': 'A replica refuses a second PrePrepare for one view and sequence number.',
  'other-digest': 'A replica does not count a Prepare or Commit for another request.',
  duplicate: 'A replica does not execute a request that was ordered again.',
  'unordered-read':
    'A replica answers a read-only request without ordering it. Needs `options.read_only`.',
  tentative: 'A replica executes a batch before it has committed it. Needs `options.tentative`.',
  rollback: 'A replica undoes a batch that the new view does not order. Needs `options.tentative`.',
  'view-timeout': 'A replica asks for the next view, because a request has waited too long.',
  'new-view-timeout': 'A replica asks for the next view, because the last one has not begun.',
  'join-view-change': 'A replica asks for a later view, because others have.',
  'join-for-client':
    'A replica follows one that has left the view, because a client lacks its reply. Needs ' +
    '`options.read_only`.',
  'bad-view-change': 'A replica discards a ViewChange whose proof is not valid.',
  'bad-new-view': 'A replica discards a NewView that does not follow from its ViewChanges.',
  'carry-over': 'A new primary orders again what was prepared in earlier views.',
  'fill-gap': 'A new primary orders null requests.',
  'state-transfer': 'A replica replaces its state with a fetched checkpoint.',
  'bad-state': 'A replica discards a fetched state that matches no certified digest.',
  'fetch-batch': 'A replica obtains requests of which it knew only the digest.',
} satisfies NoteKinds;

export type PbftNoteKind = keyof typeof noteKinds;
