/** The value of `strict`, in a scenario and in the options of a test. */
import { z } from 'zod';

/** Stored scenarios and journals have the number of a release in place of `true`. */
export const strictValue = z.union([
  z.boolean(),
  z
    .string()
    .regex(/^\d+\.\d+\.\d+$/, 'expected true or false')
    .transform(() => true),
]);
