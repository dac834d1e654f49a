/** The section `known` of a scenario. */
import { z } from 'zod';
import { faultNames } from '../../faults/index.ts';

const text = z.string().regex(/\S/, { error: 'expected a text that is not empty' });

const NO_ENTRY = 'expected { invariant, key }, as the report of the failure prints it';

export const knownFailures = z
  .array(
    z.strictObject(
      {
        invariant: text.describe('The id of the invariant that the failure violates.'),
        key: text.optional().describe('The key of the failure, as its report prints it.'),
        message: text.optional().describe('A part of its message or, for a crash, of its stack.'),
        faults: z
          .array(z.enum(faultNames as readonly string[]))
          .min(1)
          .optional()
          .describe('It is accepted only after a fault of one of these kinds.'),
        note: z
          .string()
          .optional()
          .describe('Why it is accepted, such as a link to the bug report.'),
        continue: z
          .boolean()
          .optional()
          .describe('Whether the run goes on. Default: only after the named anomaly of a history.'),
      },
      { error: ({ code }) => (code === 'invalid_type' ? NO_ENTRY : undefined) },
    ),
  )
  .describe('Accepted failures. They are counted, but are not shrunk and fail no test.');
