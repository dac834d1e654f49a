/** `simulate`: people's own programs under faults, as one line of a test. */
import { requestsText } from '../run/index.ts';
import { count } from '../story/index.ts';
import { callerOf } from './caller.ts';
import type { ComposeOptions } from './compose.ts';
import type { SimulateOptions } from './options.ts';
// Loaded with the test's file, not within the few seconds that a runner gives to the test.
import { simulated, type Simulated } from './simulated.ts';
import { SimulationError } from './error.ts';
import { inMainRealm } from './main-realm.ts';

const work = inMainRealm('./simulated.js', { simulated });
const errors = inMainRealm('./error.js', { SimulationError });

/**
 * Plays many runs of the programs, each with other faults at other times, until a rule is broken or
 * the time is over. Rejects with the story of the shortest run that was found, its seed, and where
 * its trace and its page are (in the folder `out`).
 */
export function simulate(options: ComposeOptions): Promise<Simulated>;
export function simulate<const Name extends string>(
  options: SimulateOptions<Name>,
): Promise<Simulated>;
export async function simulate(options: unknown): Promise<Simulated> {
  const caller = callerOf(simulate);
  const asked: { stack?: string } = {};
  Error.captureStackTrace(asked, simulate);
  try {
    const passed = await work.simulated(options, caller);
    const { runs, requests } = passed.covered;
    if (requests !== undefined) console.log(`${count(runs, 'run')}, ${requestsText(requests)}`);
    return passed;
  } catch (error) {
    if (error instanceof errors.SimulationError) {
      // It points to the line of the test.
      const calls = (asked.stack ?? '').split('\n').filter((line) => /^ +at /.test(line));
      error.stack = [`Error: ${error.message}`, ...calls].join('\n');
    }
    throw error;
  }
}
