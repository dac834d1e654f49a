/** Saves the failure of a `simulate` test, and words the error that the test fails with. */
import { readFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { plainStyle, table, UsageError, writeWhole } from '../../support/io/index.ts';
import { conditionsText, save, stemOf, type Place, type Shortest } from '../../pipeline/index.ts';
import type { Saved } from '../../pipeline/index.ts';
import { rulesModule } from '../../programs/cluster/index.ts';
import { causeText, keptText, shrinkText } from '../../report/index.ts';
import { changed, type Subject } from '../../load/run/index.ts';
import { filesNamedIn, type Edit } from '../../scenario/index.ts';
import type { CheckedOptions } from './options.ts';

/** A time that is clearly more than the test had. */
const moreSeconds = (timeMs: number | null) => 30 * Math.max(1, Math.ceil((timeMs ?? 0) / 10_000));

export function moreTimeText(timeMs: number | null): string {
  const seconds = moreSeconds(timeMs);
  const timeout = `test(name, fn, ${seconds + 10}_000)`;
  return `For more, set time: '${seconds}s', and raise the timeout of the test: ${timeout}`;
}

interface Test {
  readonly options: CheckedOptions;
  readonly caller: string | null;
  readonly runSeed: number;
}

export interface Reported {
  readonly shortest: Shortest;
  readonly saved: Saved;
  /** With this seed, the first run of the test fails. */
  readonly runSeed: number;
  /** The test's `time`; null for the default. */
  readonly timeMs: number | null;
  /** Why files could not be written. */
  readonly notes: readonly string[];
}

export async function saveFailure(shortest: Shortest, test: Test): Promise<Reported> {
  const { caller, runSeed } = test;
  const notes: string[] = [];
  const style = plainStyle(notes);
  const place = { name: fileNameOf(caller, runSeed), out: undefined };
  const subject = await namingTest(shortest.failure.subject, test, place);
  const failure = { ...shortest.failure, subject };
  const { anyOrder } = shortest;
  const told = anyOrder && {
    ...anyOrder,
    failure: {
      ...anyOrder.failure,
      subject: await namingTest(anyOrder.failure.subject, test, place),
    },
  };
  const saved = save(
    { ...shortest, failure, ...(told && { anyOrder: told }) },
    subject,
    place,
    style,
  );
  return { shortest: { ...shortest, failure }, saved, runSeed, timeMs: test.options.timeMs, notes };
}

export function failureText({ shortest, saved, runSeed, timeMs, notes }: Reported): string {
  const style = plainStyle();
  const message = [
    causeText(saved, style),
    shrinkText(saved),
    conditionsText(shortest),
    saved.shrunk?.isMinimal === false
      ? `  The shrink did not finish. ${moreTimeText(timeMs)}\n`
      : '',
    `\n${reproduceText(String(runSeed))}\n`,
    continueText(saved, runSeed, timeMs),
    saved.paths === null ? notes.join('') : keptText(saved.paths, style),
    saved.paths === null ? '' : neededText(shortest.failure.subject, saved.paths.trace),
  ];
  return message.join('').trimEnd();
}

/** Only the test can shrink a failure of `finally`. With the seed it begins at the failing run. */
function continueText({ shrunk, told, paths }: Saved, seed: number, timeMs: number | null): string {
  const isFinished = shrunk?.isMinimal !== false && told?.shrunk.isMinimal !== false;
  if (isFinished || paths?.unfinished !== undefined) return '';
  const time = `${moreSeconds(timeMs)}s`;
  const how =
    timeMs === null
      ? `SCHISM_SEED=${seed} SCHISM_TIME=${time} in the environment of the test`
      : `seed: ${seed}, time: '${time}' in the options of the test`;
  return table([['Continue ', how]]);
}

/** The copies of the test's rules and client, which must travel with the trace. */
function neededText({ text }: Subject, trace: string): string {
  const files = [...new Set(filesNamedIn(text).map((name) => relative('.', name)))];
  const beside = files.filter((file) => relative(dirname(trace), dirname(file)) === '');
  const what = `${beside.join(', ')} (keep with the trace and the scenario)`;
  return beside.length === 0 ? '' : table([['Needs', what]]);
}

export function reproduceText(seed: string): string {
  const how = `SCHISM_SEED=${seed} in the environment of the test, or seed: ${seed} in its options`;
  return table([['Reproduce', how]]).trimEnd();
}

/**
 * Adds the name of the test and a copy of its rules to the scenario, so that `run`, `replay` and
 * `shrink` check the same rules. The scenario lists the rules that cannot be copied.
 */
async function namingTest(subject: Subject, test: Test, place: Place): Promise<Subject> {
  const { always, eventually, describe } = test.options;
  const file = test.caller === null ? 'a test' : relative('.', test.caller).replaceAll('\\', '/');
  const path = `./${stemOf(place).replaceAll('\\', '/')}.rules.mjs`;
  const copy = await rulesModule({ always, eventually }, file, describe);
  const isWritten = copy.exported.length > 0 && tryToWrite(path, copy.text);
  const left = isWritten ? copy.left : Object.keys({ ...always, ...eventually });
  const rules = test.options.finally === undefined ? left : [...left, 'finally'];
  return changed(subject, [
    { path: ['test'], value: rules.length === 0 ? { file } : { file, rules } },
    ...(isWritten ? copy.exported : []).map((kind) => ({ path: [kind], value: path })),
    ...copyOfClient(subject, place),
  ]);
}

/** Copies a client function out of the cache, which is not shared along with the trace. */
function copyOfClient({ scenario: { client } }: Subject, place: Place): Edit[] {
  if (client === undefined || !client.includes('node_modules/.cache/')) return [];
  const path = `./${join(dirname(stemOf(place)), basename(client)).replaceAll('\\', '/')}`;
  return tryToWrite(path, readFileSync(client, 'utf8')) ? [{ path: ['client'], value: path }] : [];
}

function tryToWrite(path: string, text: string): boolean {
  try {
    writeWhole(path, text);
    return true;
  } catch (error) {
    if (error instanceof UsageError) return false;
    throw error;
  }
}

/** File names that this process has used, because two tests may fail with the same seed. */
const taken = new Set<string>();

export function fileNameOf(caller: string | null, seed: number): string {
  const test =
    caller === null ? 'programs' : basename(caller).replace(/(?:\.(?:test|spec))?\.\w+$/, '');
  const name = `${test}-${seed}`;
  for (let n = 1; ; n++) {
    const free = n === 1 ? name : `${name}-${n}`;
    if (taken.has(free)) continue;
    taken.add(free);
    return free;
  }
}
