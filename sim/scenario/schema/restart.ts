/** The value of a program's `restart`: its supervisor, and the exits that this excuses. */
import { z } from 'zod';
import { duration } from '../../support/values/index.ts';

const supervisor = z.strictObject({
  after: duration.describe('The delay after which it is restarted.'),
  only: z
    .literal('start', {
      error: "expected 'start'; to excuse an exit after a fault too, write restart: '1s'",
    })
    .describe('Only a failed start is excused. An error after that fails the test.'),
  min_uptime: duration
    .optional()
    .describe('A program that never listens has started after this time without faults: 1s.'),
});

/** Read it with `supervisorOf`. */
export const restart = z.union([duration, supervisor], {
  error: "expected a duration such as '1s', or { after: '1s', only: 'start' }",
});

type Supervisor = z.output<typeof supervisor>;

/** Reads either form of `restart`. It has no fields if the program has no supervisor. */
export function supervisorOf(program: {
  readonly restart?: number | Supervisor | undefined;
}): Partial<Supervisor> {
  const { restart: given } = program;
  return typeof given === 'number' ? { after: given } : (given ?? {});
}
