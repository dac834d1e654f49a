/** The decisions of which a Multi-Paxos node writes a note. */
import type { NoteKinds } from '../../sim/engine/index.ts';

export const noteKinds = {
  'reject-ballot': 'An acceptor refuses a ballot, because it has promised a higher one.',
  'stale-leader': 'A node refuses a heartbeat, because it has seen a higher ballot.',
  preempted: 'A proposer gives up its ballot, because it learns of a higher one.',
  'election-failed': 'A proposer times out with too few promises.',
  adopt: 'A new leader proposes a value that a promise has reported.',
  'fill-gap': 'A new leader proposes a no-op in a slot for which it has no value.',
  duplicate: 'A leader does not apply a request, because the session has it.',
  'catch-up': 'A learner fetches chosen values that it has missed.',
  'install-snapshot': "A learner replaces its state with another's snapshot.",
  'leader-stuck': 'A leader steps down, because it cannot fetch compacted slots.',
  'lease-respected':
    'A node makes no promise and starts no ballot, because of a lease. Needs `options.reads`.',
  'lease-read': 'A leader answers a read under its lease. Needs `options.reads`.',
  'local-read':
    'A leader answers a read without checking that it still leads. Needs `options.reads`.',
  reconfigure: 'A leader learns that a new set of acceptors is chosen.',
  'change-in-progress': 'A leader refuses a change of acceptors, because the last is not in force.',
  'change-refused':
    'A leader refuses a change that would leave no acceptors, no proposer, or the same acceptors.',
  'change-skipped': 'A leader skips a chosen change of acceptors, because it would undo another.',
  'leader-removed': 'A leader steps down, because it is no longer a proposer.',
} satisfies NoteKinds;

export type MultiPaxosNoteKind = keyof typeof noteKinds;
