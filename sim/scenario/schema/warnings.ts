/** The warnings about a step of the code under test. Each comes with its run. */
import { z } from 'zod';
import { CODES, rowOf } from '../../reasons/index.ts';

const STEP_WARNINGS = CODES.filter((code) => rowOf(code).isAboutStep);

export const stopAtWarning = z
  .string()
  .refine(
    (id) => STEP_WARNINGS.some((code) => id === code || id.startsWith(`${code}: `)),
    `expected one of ${STEP_WARNINGS.join(', ')}`,
  )
  .describe('Written with the run of a warning: the run fails at the warning with this code.');
