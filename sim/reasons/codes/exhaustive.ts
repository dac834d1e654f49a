/** What an exhaustive search could not tell apart. */
import type { Row } from '../row.ts';

export const exhaustiveRows = {
  'monitor-without-hash': {
    message: [
      'the monitor of {invariants} has no `hash`, so an exhaustive search ignores what it',
      'remembers, and may miss a violation; give a monitor of your own a `hash` of its memory,',
      'or `hash: () => 0` if it has none,',
      'or write `skip: [{invariants}]` and use the default search',
    ],
    grade: 'if-asked',
  },
} as const satisfies Record<string, Row>;
