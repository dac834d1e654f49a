/** The codes about a Maelstrom test whose faults have tested nothing. */
import type { Row } from '../row.ts';

export const maelstromRows = {
  'unanswered-after-fault': {
    message: [
      'no request was answered from the first fault on, so the faults tested nothing;',
      'raise the time limit',
    ],
    grade: 'untested',
    mayBeBadLuck: true,
  },
} as const satisfies Record<string, Row>;
