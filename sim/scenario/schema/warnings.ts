/** The warnings about a step of the code under test. Each comes with its run. */
import { z } from 'zod';

export const STEP_WARNINGS: readonly string[] = [
  'malformed-reply',
  'raft-commit-on-minority',
  'raft-entry-lost',
  'raft-old-term-committed',
  'raft-other-shape',
  'raft-term-lost',
  'raft-vote-changed',
  'raft-votes-missing',
  'report-unread',
  'unhandled-exception',
  'violated-beyond-bounds',
  'violated-while-node-down',
];

export const stopAtWarning = z
  .string()
  .refine(
    (id) => STEP_WARNINGS.some((code) => id === code || id.startsWith(`${code}: `)),
    `expected one of ${STEP_WARNINGS.join(', ')}`,
  )
  .describe('Written with the run of a warning: the run fails at the warning with this code.');
