/** The codes about votes that `consensus/locks` has not judged. */
import type { Row } from '../row.ts';

export const lockRows = {
  'parents-incomplete': {
    message: [
      'in {runs} of the runs, consensus/locks could not tell whether a block extends the lock;',
      'let `parents` hold the block of each vote and lock, and their ancestors back to the last',
      'committed block; if it does, a replica has voted for a block with an unknown ancestor and',
      'no proof, so review its check of certificates;',
      'to go without, write `skip: [consensus/locks]`',
    ],
    grade: 'untested',
  },
  'locks-excused': {
    message: [
      'consensus/locks excused a vote against a lock in {runs} of the runs,',
      'because a fault had removed the lock from the disk,',
      'or a node had stopped before it could show its votes',
    ],
    grade: 'note',
  },
} as const satisfies Record<string, Row>;
