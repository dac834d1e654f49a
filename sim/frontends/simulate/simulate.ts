/** `simulate`: runs the user's programs under faults, from a test. */
import { printedMessage } from '../../support/io/index.ts';
import { callerOf } from './caller.ts';
import type { Simulate } from './signatures.ts';
// Loaded with the test file, so that loading does not count towards the test's timeout.
import { simulated, type Simulated } from './simulated.ts';
import { SimulationError } from './error.ts';
import { inMainRealm } from './main-realm.ts';

const work = inMainRealm('./simulated.js', { simulated });
const errors = inMainRealm('./error.js', { SimulationError });

/**
 * Runs the programs many times, with different faults at different times, until a rule is violated
 * or all are done. On a violation it rejects with the story of the shrunk run, its seed, and the
 * paths of its trace and HTML report in the folder `out`.
 */
export const simulate: Simulate = async (options: unknown): Promise<Simulated> => {
  const caller = callerOf(simulate);
  const asked: { stack?: string } = {};
  Error.captureStackTrace(asked, simulate);
  try {
    return await work.simulated(options, caller);
  } catch (error) {
    if (error instanceof errors.SimulationError) {
      // Make the stack point to the line of the test.
      const calls = (asked.stack ?? '').split('\n').filter((line) => /^ +at /.test(line));
      error.stack = [`Error: ${printedMessage(error)}`, ...calls].join('\n');
    }
    throw error;
  }
};
