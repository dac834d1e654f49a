/** Where the files of a property go. */
import { testNameOf, type Place } from '../../pipeline/index.ts';
import type { Recording } from '../../play/index.ts';
import { runningTest } from '../../support/io/index.ts';
import { runIdOf } from '../../trace/index.ts';

/** The runs that each test of this process has saved. A test may have several properties. */
const savedRuns = new Map<string, (string | null)[]>();

/** A property has no name. Unless the runner names its test, it replaces only the very same run. */
export function propertyPlace(
  { out, seed }: { readonly out: string; readonly seed: number | string },
  { trace }: Recording,
  details: { readonly seed: number },
): Place {
  const test = runningTest(details);
  const name = `${testNameOf(test?.file ?? process.argv[1] ?? 'property')}-${seed}`;
  const run = runIdOf(trace);
  const key = JSON.stringify([test, name, out]);
  const runs = savedRuns.get(key) ?? [];
  if (!runs.includes(run)) runs.push(run);
  savedRuns.set(key, runs);
  return {
    name,
    out,
    owner: {
      command: 'property',
      seed: String(details.seed),
      file: test?.file,
      options: test === null ? run : [test.names, runs.indexOf(run)],
      hasMade: (saved) => runIdOf(saved) === run,
    },
  };
}
