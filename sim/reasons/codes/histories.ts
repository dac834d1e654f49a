/** The codes about what a valid history leaves in doubt. */
import type { Row } from '../row.ts';

export const historyRows = {
  'history-read-without-value': {
    message: [
      'a read returned null or nothing, and the history is invalid if that means an empty counter',
      'or set; return 0 or [] for a missing one, and let a read that has failed throw',
    ],
    grade: 'untested',
  },
} as const satisfies Record<string, Row>;
