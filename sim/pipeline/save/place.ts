/**
 * Names the files of a run, for every entry point. Only the test that has saved a failure replaces
 * it, unless the user names that very file. Any other run gets a number: `raft-3-2.msgpack`. So
 * does one whose files would take the place of the user's.
 */
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { mayViolate, wantsViolation } from '../../evidence/index.ts';
import { expectationOf, type Scenario } from '../../scenario/index.ts';
import { isFolder, relativePath } from '../../support/io/index.ts';
import { hasViolation, textHash } from '../../trace/index.ts';
import type { SavedBy, TraceEnds } from '../../trace/index.ts';
import { savedTrace, sourceOf, usersFileAt } from './edits.ts';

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
  /** The run is not shrunk yet, or was interrupted. It replaces no finished failure. */
  readonly isUnfinished?: true;
  /** Whether to write the HTML report. Default: true. */
  readonly hasPage?: boolean;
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

/** The file's name without `.test` or `.spec`, and without its ending. */
export function testNameOf(file: string): string {
  return basename(file).replace(/(?:\.(?:test|spec))?\.\w+$/, '');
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

/**
 * The path of the files without their endings. It is certain only under the folder's lock. `tell`
 * gets a line if a file of the user's has decided it.
 */
export function stemOf(place: Place, tell?: (line: string) => void): string {
  const { suffix = '' } = place;
  const named = namedFile(place)?.replace(/\.msgpack$/, '');
  for (let n = 1; ; n++) {
    const stem = named === undefined ? numbered(place, n) : named + (n === 1 ? '' : `-${n}`);
    if (named !== undefined && n === 1) {
      if (!losesFinished(tracePathOf(place, stem + suffix), place)) return stem + suffix;
      continue;
    }
    const stems = [...new Set([stem, stem + suffix])];
    const isFree = stems.every((one) => isUsable(one, place));
    if (!isFree && savedTrace(`${stem}.msgpack`) !== null) continue;
    const users = stems.map(usersFileAt).find((file) => file !== null);
    if (users !== undefined) tell?.(`${users} stays, because it may have edits of yours\n`);
    else if (isFree) return stem + suffix;
  }
}

/** `run` writes its trace under the very name that the user gives, even without the ending. */
function tracePathOf(place: Place, stem: string): string {
  return namedFile(place) === stem && !existsSync(`${stem}.msgpack`) ? stem : `${stem}.msgpack`;
}

/** For a run without a verdict, which replaces no failure at all. */
export function spare(place: Place): Place {
  return { ...unfinished(place), owner: undefined };
}

/** For a failure that is not shrunk to the end. */
export function unfinished(place: Place): Place {
  return { ...place, isUnfinished: true };
}

function losesFinished(path: string, { isUnfinished, owner }: Place): boolean {
  const footer = isUnfinished && savedTrace(path)?.footer;
  if (!footer || !hasViolation(footer)) return false;
  return owner === undefined || footer.savedBy?.isUnfinished !== true;
}

function isUsable(stem: string, place: Place): boolean {
  return !isTaken(stem) || (isOwn(stem, place) && !losesFinished(`${stem}.msgpack`, place));
}

function numbered(place: Place, n: number): string {
  return join(folderOf(place), safeName(place.name) + (n === 1 ? '' : `-${n}`));
}

/** Any run may replace a plain pass. A scenario is that of a finding or a witness. */
function isTaken(stem: string): boolean {
  if (existsSync(`${stem}.yaml`)) return true;
  const footer = savedTrace(`${stem}.msgpack`)?.footer;
  return footer ? hasViolation(footer) : existsSync(`${stem}.msgpack`);
}

/** Whether the test of `place` has saved the files with this stem. */
export function isOwn(stem: string, place: Place): boolean {
  const saved = savedTrace(`${stem}.msgpack`);
  if (saved === null || place.owner === undefined) return false;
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

/** What a trace records of its test. Paths and options are hashed, because traces are shared. */
export function stampOf(place: Place): SavedBy {
  return { ...ownerStampOf(place), ...(place.isUnfinished && { isUnfinished: true }) };
}

function ownerStampOf(place: Place): SavedBy {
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
