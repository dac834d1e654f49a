/**
 * Names the files of a run, for every entry point. Only the test that has saved a failure replaces
 * it, unless the user names that very file. Any other run gets a number: `raft-3-2.msgpack`.
 */
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { mayViolate, wantsViolation } from '../../evidence/index.ts';
import { expectationOf, type Scenario } from '../../scenario/index.ts';
import { isFolder, relativePath, withFileBytes } from '../../support/io/index.ts';
import { hasViolation, readEnds, textHash } from '../../trace/index.ts';
import type { SavedBy, TraceEnds } from '../../trace/index.ts';
import { editedBeside, sourceOf } from './edits.ts';

/** A test. It stays the same one when its scenario or its code is edited. */
export interface Owner {
  /** What takes `seed`, such as `run` or `search`. */
  readonly command?: string | undefined;
  readonly seed?: string | undefined;
  /** The scenario, test file or trace that it reads. */
  readonly file?: string | undefined;
  readonly source?: SavedBy['source'];
  /** Whatever else tells it from other tests, as plain data. */
  readonly options: unknown;
  /** Says which violations it expects. */
  readonly scenario?: Scenario | undefined;
  /** Recognizes its own trace among those that record no test, as up to version 0.10.0. */
  readonly hasMade?: (trace: TraceEnds) => boolean;
}

export interface Place {
  /** The base name of the files, used if `out` is a folder. */
  readonly name: string;
  /** The folder or trace file that the user gave. Default: the folder `out`. */
  readonly out: string | undefined;
  /** For a further run of the same test, such as `.told`. */
  readonly suffix?: string;
  /** Without one, no failure in a folder is replaced. */
  readonly owner?: Owner | undefined;
}

/** With another value of one of these, a command tests something else. `input` is that of `-`. */
const DEFINING = [
  'set',
  'faults',
  'bounds',
  'machine',
  'skip',
  'bin',
  'regressions',
  'input',
] as const;

type Asked = Pick<Owner, 'scenario'> & {
  readonly [name in (typeof DEFINING)[number] | 'strategy']?: unknown;
};

/** Where the files of a command on a scenario file go. */
export function placeOf(
  file: string,
  seed: string,
  out: string | undefined,
  asked: Asked = {},
  command: 'run' | 'search' = 'search',
): Place & { readonly owner: Owner } {
  const given = { ...asked, input: file === '-' ? asked.input : undefined };
  const values = DEFINING.map((name) => [given[name] ?? []].flat());
  const options = [asked.strategy ?? 'portfolio', ...values];
  const owner = { command, seed, file, source: sourceOf(file), options, scenario: asked.scenario };
  return { name: `${baseNameOf(file)}-${seed}`, out, owner };
}

/** The owner of what `action` makes of a trace. The seed of that trace still finds the failure. */
export function derivedOwner(action: string, file: string, { footer }: TraceEnds): Owner {
  const { command, seed, source } = footer?.savedBy ?? {};
  return { command, seed, source, file, options: action };
}

export function baseNameOf(file: string): string {
  return file === '-' ? 'stdin' : basename(file).replace(/\.ya?ml$/i, '');
}

export function safeName(name: string): string {
  return name.replaceAll(/[^\p{L}\p{M}\p{N}_.-]+/gu, '-');
}

/** The place of a further run of the same test. */
export function beside(place: Place, suffix: string): Place {
  return { ...place, suffix: `${place.suffix ?? ''}.${suffix}` };
}

/** The trace that the user has named, or null if `out` is a folder. */
export function namedFile({ out }: Place): string | null {
  return out === undefined || /[/\\]$/.test(out) || isFolder(out) ? null : out;
}

export function folderOf(place: Place): string {
  const named = namedFile(place);
  return named === null ? (place.out ?? 'out') : dirname(named);
}

/** The path of the files without their endings. It is certain only under the folder's lock. */
export function stemOf(place: Place): string {
  const { suffix = '' } = place;
  const named = namedFile(place);
  if (named !== null) return named.replace(/\.msgpack$/, '') + suffix;
  const isUsable = (stem: string): boolean => !isTaken(stem) || isOwn(stem, place);
  for (let n = 1; ; n++) {
    const stem = numbered(place, n);
    if (isUsable(stem) && (suffix === '' || isUsable(stem + suffix))) return stem + suffix;
  }
}

/** For a run without a verdict, which replaces not even a failure of its own test. */
export function spare(place: Place): Place {
  return { ...place, owner: undefined };
}

function numbered(place: Place, n: number): string {
  return join(folderOf(place), safeName(place.name) + (n === 1 ? '' : `-${n}`));
}

/** Any run may replace a plain pass. A scenario is that of a finding, or else the user's own. */
function isTaken(stem: string): boolean {
  if (existsSync(`${stem}.yaml`)) return true;
  const footer = savedTrace(`${stem}.msgpack`)?.footer;
  return footer ? hasViolation(footer) : existsSync(`${stem}.msgpack`);
}

/** Whether the test of `place` has saved the files with this stem, and they are unedited. */
export function isOwn(stem: string, place: Place): boolean {
  const saved = savedTrace(`${stem}.msgpack`);
  if (saved === null || place.owner === undefined) return false;
  if (editedBeside(`${stem}.msgpack`, saved) !== null) return false;
  const test = saved.footer?.savedBy?.test;
  if (test !== undefined) return test === stampOf(place).test || isExpectedByBoth(saved, place);
  return place.owner.hasMade?.(saved) ?? false;
}

/** An expected violation is a pass, so the same test with other flags may replace it. */
function isExpectedByBoth({ footer }: TraceEnds, place: Place): boolean {
  const scenario = place.owner?.scenario;
  const { violation, savedBy } = footer ?? {};
  if (!scenario || !violation || savedBy?.expecting !== stampOf(place).expecting) return false;
  return mayViolate(expectationOf(scenario), violation.invariant);
}

/** Null if the file is missing, or is no trace. */
export function savedTrace(path: string): TraceEnds | null {
  return withFileBytes(path, readEnds);
}

/** What a trace records of its test. Paths and options are hashed, because traces are shared. */
export function stampOf(place: Place): SavedBy {
  if (place.owner === undefined) return {};
  const { command, seed, file, source, options, scenario } = place.owner;
  const shown = command === undefined || seed === undefined ? {} : { command, seed };
  if (namedFile(place) !== null) return shown;
  // This path stays the same if the project moves, or the command starts in another folder.
  const path = file === undefined ? '' : relativePath(real(folderOf(place)), real(file));
  const hashWith = (rest: unknown): string => textHash(JSON.stringify([command, seed, path, rest]));
  const expects = scenario !== undefined && wantsViolation(expectationOf(scenario));
  return {
    ...shown,
    file: textHash(path),
    test: hashWith(options),
    ...(expects && { expecting: hashWith(scenario.expect) }),
    ...(source && { source }),
  };
}

function real(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    return resolve(path);
  }
}

/** The failure that a search of this scenario with this seed has saved, with any options. */
export function searchedFailure(file: string, seed: string, folder: string): string | null {
  const place = placeOf(file, seed, `${folder}/`);
  for (let n = 1; ; n++) {
    const path = `${numbered(place, n)}.msgpack`;
    if (!existsSync(path)) return null;
    const { savedBy: by, search, violation } = savedTrace(path)?.footer ?? {};
    const isOfSearch =
      by === undefined
        ? search !== undefined && n === 1
        : by.command === 'search' && by.seed === seed && by.file === stampOf(place).file;
    if (violation && isOfSearch) return path;
  }
}
