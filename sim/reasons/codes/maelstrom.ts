/** The codes about a Maelstrom test whose faults have tested nothing. */
import type { Row } from '../row.ts';

export const maelstromRows = {
  'flag-mistyped': {
    message: [
      '{argument} has a wrong dash, so it went to the node and had no effect on the test;',
      'type it again with plain hyphens',
    ],
    grade: 'thin',
  },
  'unanswered-after-fault': {
    message: [
      'no request was answered from the first fault on, so the faults tested nothing;',
      'raise the time limit',
    ],
    grade: 'thin',
  },
} as const satisfies Record<string, Row>;
