/** `search`: the `schism search` command as a function for tests. */
import { dirname, relative, resolve } from 'node:path';
import { callerOf } from './caller.ts';
import { inMainRealm } from './main-realm.ts';
import type { Searched, SearchOptions } from './searched.ts';

/**
 * Runs many schedules of a scenario file, whose path is relative to the calling file. Rejects
 * unless the scenario's `expect` is met. The error has the story of the shrunk run, its replay
 * command and the path of its HTML report.
 */
export async function search(scenario: string, options: SearchOptions = {}): Promise<Searched> {
  const folder = dirname(callerOf(search) ?? '.');
  const file = relative('.', resolve(folder, scenario));
  // Loaded lazily, so that other uses of the package do not pay for it.
  const { searched } = inMainRealm('./searched.js', await import('./searched.ts'));
  return searched(file, options, folder);
}
