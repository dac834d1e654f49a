/** The codes about what a valid history leaves in doubt. */
import type { Row } from '../row.ts';

export const historyRows = {
  'eventual-updates-lost': {
    message: [
      'the final reads agree, but they lack updates that were confirmed;',
      'store each update before its confirmation, and keep it in every merge',
    ],
    grade: 'thin',
  },
  'history-read-without-value': {
    message: [
      'a read returned null or nothing, and the history is invalid if that means an empty counter',
      'or set; return 0 or [] for a missing one, and let a read that has failed throw',
    ],
    grade: 'untested',
  },
} as const satisfies Record<string, Row>;
