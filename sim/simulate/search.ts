/** `search`: the command of that name as one line of a test. */
import { dirname, relative, resolve } from 'node:path';
import { callerOf } from './caller.ts';
import { inMainRealm } from './main-realm.ts';
import type { Searched, SearchOptions } from './searched.ts';

/**
 * Plays many schedules of a scenario file, which is named relative to the calling file. Rejects
 * unless the scenario's `expect` is met: with the story of the shrunk run, its replay command and
 * its page.
 */
export async function search(scenario: string, options: SearchOptions = {}): Promise<Searched> {
  const file = relative('.', resolve(dirname(callerOf(search) ?? '.'), scenario));
  // Loaded only now: whoever imports the package for something else does not wait for it.
  const { searched } = inMainRealm('./searched.js', await import('./searched.ts'));
  return searched(file, options);
}
