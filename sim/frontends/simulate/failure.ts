/** The error that a `simulate` test fails with, and the files that its trace needs. */
import { readFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { noteText, table, writtenPath, type Style } from '../../support/io/index.ts';
import { defaultPortfolio } from '../../search/index.ts';
import {
  failuresText,
  folderOf,
  moreTimeText,
  saveImported,
  testNameOf,
} from '../../pipeline/index.ts';
import type { Place, SavedFailure, TestResult } from '../../pipeline/index.ts';
import { rulesModule } from '../../programs/cluster/index.ts';
import { changed, type Subject } from '../../load/run/index.ts';
import type { Edit } from '../../scenario/index.ts';
import { runningTest } from '../../support/io/index.ts';
import type { CheckedOptions } from './read-options.ts';

interface Test {
  readonly options: CheckedOptions;
  readonly caller: string | null;
  readonly place: Place;
}

interface Circumstances extends Pick<TestResult, 'reached'> {
  /** The seed of the test's first run. */
  readonly seed: number;
  /** Why files could not be written. */
  readonly notes: readonly string[];
}

/** With this seed, the first run of the test fails. */
export function seedOfFailure({ found }: SavedFailure, firstSeed: number): number {
  // An extra run has no strategy and no seed of its own: only the whole search leads to it.
  return found?.strategy === defaultPortfolio.name ? firstSeed : firstSeed + (found?.run ?? 0);
}

export function failureText(
  failures: readonly SavedFailure[],
  circumstances: Circumstances,
  style: Style,
): string {
  const { seed, reached, notes } = circumstances;
  const saved = failures[0] as SavedFailure;
  const runSeed = seedOfFailure(saved, seed);
  const isCut = reached && [saved, saved.told].some((one) => one?.shrunk?.isMinimal === false);
  // Only the test can shrink a failure of `finally`. With the seed it begins at the failing run.
  const mustRerun = isCut && saved.paths?.unfinished === undefined;
  const rows = [
    // No seed of the test leads to the run of a regression file.
    saved.regressionFile === undefined && reproduceRow(String(runSeed)),
    mustRerun && ['Continue', `seed: ${runSeed} in the options of the test, with more time`],
  ].filter((row): row is [string, string] => Array.isArray(row));
  const remarks = isCut
    ? noteText(`The shrink ran out of time; ${moreTimeText(reached, 3)}`, style)
    : '';
  return failuresText(failures, style, { remarks, rows, notes, firstSeed: seed });
}

function reproduceRow(seed: string): [string, string] {
  return ['Reproduce', `SCHISM_SEED=${seed} or the option seed: ${seed}`];
}

export function reproduceText(seed: string): string {
  return table([reproduceRow(seed)]).trimEnd();
}

/**
 * Adds the name of the test and a copy of its rules to the scenario, so that `run`, `replay` and
 * `shrink` check the same rules. The scenario lists the rules that cannot be copied.
 */
export async function namingTest(subject: Subject, test: Test): Promise<Subject> {
  const { place } = test;
  const { always, eventually, describe } = test.options;
  const file = test.caller === null ? 'a test' : relative('.', test.caller).replaceAll('\\', '/');
  const copy = await rulesModule({ always, eventually }, file, describe);
  const path = copy.exported.length > 0 ? saveImported(copy.text, 'rules.mjs', place) : null;
  const left = path ? copy.left : Object.keys({ ...always, ...eventually });
  const rules = test.options.finally === undefined ? left : [...left, 'finally'];
  return changed(subject, [
    { path: ['test'], value: rules.length === 0 ? { file } : { file, rules } },
    ...(path ? copy.exported.map((kind) => ({ path: [kind], value: writtenPath('.', path) })) : []),
    ...copyOfClient(subject, place),
  ]);
}

/** Copies a client function out of the cache, which is not shared along with the trace. */
function copyOfClient({ scenario: { client } }: Subject, place: Place): Edit[] {
  if (client === undefined || !client.includes('node_modules/.cache/')) return [];
  const name = join(folderOf(place), basename(client, '.cjs'));
  const path = saveImported(readFileSync(client, 'utf8'), 'cjs', place, name);
  return path === null ? [] : [{ path: ['client'], value: writtenPath('.', path) }];
}

/** How often each test of this process has called `simulate`. */
const calls = new Map<string, number>();

/**
 * Where the files of this call go, by the seed of a run. Call it before the first `await`, while
 * the runner still knows the test. Without its name, the arguments of the process stand for it.
 */
export function placesOf(
  caller: string | null,
  given: unknown,
): (seed: number, out: string | undefined) => Place {
  const { file = caller ?? undefined, names = process.argv.slice(2) } = runningTest(given) ?? {};
  const key = JSON.stringify([file, names]);
  const call = (calls.get(key) ?? 0) + 1;
  calls.set(key, call);
  const name = caller === null ? 'programs' : testNameOf(caller);
  return (seed, out) => ({
    name: `${name}-${seed}`,
    out,
    owner: { command: 'test', seed: String(seed), file, options: [names, call] },
  });
}
