/** `search`: the command of that name as one line of a test. */
import { dirname, relative, resolve } from 'node:path';
import { callerOf } from '../simulate/caller.ts';

/** The budget of a search; each field is the flag of `schism search` with the same name. */
export interface SearchOptions {
  /** How many runs at most. Default 20,000; with `time`, no limit. */
  readonly runs?: number;
  /** How long at most, such as `30s`; what is found then depends on the machine. */
  readonly time?: string;
  /** Overrides the seed of the scenario. */
  readonly seed?: number | string;
  /** Worker threads; the result is the same for any number. Default 1. */
  readonly jobs?: number;
  /** Where trace, scenario and page of a violation go. Default `out/`. */
  readonly out?: string;
}

/** A search that ended as its scenario expects. */
export interface Searched {
  readonly seed: string;
  readonly runs: number;
  readonly events: number;
  /** The violation that the scenario expects; null where it expects none. */
  readonly found: {
    readonly invariant: string;
    readonly message: string;
    readonly trace: string | null;
  } | null;
}

/**
 * Plays many schedules of a scenario file, which is named relative to the calling file. Rejects
 * unless the scenario's `expect` is met: with the story of the shrunk run, its replay command and
 * its page.
 */
export async function search(scenario: string, options: SearchOptions = {}): Promise<Searched> {
  const file = relative('.', resolve(dirname(callerOf(search) ?? '.'), scenario));
  // Loaded only now: whoever imports the package for something else does not wait for it.
  const { searched } = await import('./searched.ts');
  const result = await searched(file, options);
  if (typeof result === 'string') throw new Error(result);
  return result;
}
