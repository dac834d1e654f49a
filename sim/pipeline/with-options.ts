/** Writes options into a scenario, so that worker threads and saved failures have them too. */
import { dirname, resolve } from 'node:path';
import { draftOf, readSubject, withFields, type Subject } from '../load/run/index.ts';
import { Draft, isServer, nodeKindOf, programsIn, setting, type Edit } from '../scenario/index.ts';
import { takesBin, type ProgramConfig, type ProgramsConfig } from '../scenario/index.ts';
import { attempts, UsageError } from '../support/io/index.ts';
import { withFaultModel } from './find/fault-model.ts';
import type { TestOptions } from './options.ts';
import { checkStrategy } from './find/strategies.ts';

/** What precedes the name of an option in a message. */
type Prefix = '' | '--';

/**
 * Applies the options that are keys of a scenario, and checks that `strategy` fits the result.
 * Throws one `UsageError` with all problems.
 */
export function withOptions(written: Subject, options: TestOptions, prefix: Prefix = ''): Subject {
  const { machine, faults, bounds, skip = [], strict, strategy } = options;
  const problems: string[] = [];
  const attempt = attempts(problems);
  let subject = written;
  const set = (key: string, value: unknown): void => {
    const draft = draftOf(subject).with(setting({ [key]: value }));
    const read = readSubject(draft, subject.file, subject.catalogue);
    if (read.ok) subject = withFields(subject, read.open);
    else problems.push(...read.problems.map(({ message }) => `${prefix}${key}: ${message}`));
  };
  if (machine !== undefined) {
    if (nodeKindOf(subject).machine !== undefined) set('machine', machine);
    else problems.push(`${prefix}machine: applies to programs only, and ${subject.file} has none`);
  }
  if (skip.length > 0) set('skip', [...new Set([...(subject.scenario.skip ?? []), ...skip])]);
  if (bounds !== undefined) set('bounds', { ...subject.scenario.bounds, ...bounds });
  if (strict !== undefined) set('strict', strict);
  if (faults !== undefined) {
    subject = attempt(() => withFaultModel(subject, faults, `${prefix}faults`)) ?? subject;
  }
  if (strategy !== undefined) attempt(() => checkStrategy(subject, strategy, `${prefix}strategy`));
  if (problems.length > 0) throw new UsageError(problems.join('\n'));
  return subject;
}

/** Applies `bin`. It edits the text, because opening a scenario already starts its servers. */
export function withBins(text: string, bin: readonly string[] = [], prefix: Prefix = ''): string {
  if (bin.length === 0) return text;
  const draft = Draft.of(text);
  const section = programsIn(text);
  const isBroken = section === null && draft.at('programs') !== undefined;
  // Opening the scenario reports its own mistakes, with their places.
  if (isBroken || draft.source('').problems.length > 0) return text;
  const programs = draft.at('programs') === undefined ? {} : (section?.programs ?? {});
  return draft.with(bin.flatMap((given) => binEdits(given, programs, prefix))).text;
}

function binEdits(given: string, programs: ProgramsConfig, prefix: Prefix): Edit[] {
  const namesOf = (isWanted: (program: ProgramConfig) => boolean): string[] =>
    Object.entries(programs).flatMap(([name, program]) => (isWanted(program) ? name : []));
  const all = namesOf(takesBin);
  if (all.length === 0)
    throw new UsageError(`${prefix}bin: \`programs\` has no real server and no executable`);
  const [only = ''] = [namesOf(isServer), all].find(({ length }) => length === 1) ?? [];
  const [, name = only, path = given] = /^([\w.-]+)=(.*)$/s.exec(given) ?? [];
  const program = programs[name];
  if (program === undefined || !all.includes(name) || path === '') {
    const forms = all.map((one) => `${one}=<path>`).join(' or ');
    throw new UsageError(`${prefix}bin: expected ${forms}, found "${given}"`);
  }
  if (isServer(program)) {
    const value = path.includes('/') ? resolve(path) : path;
    return [{ path: ['programs', name, 'options', 'bin'], value }];
  }
  // The other build must find the same files.
  return [
    { path: ['programs', name, 'run'], value: resolve(path) },
    { path: ['programs', name, 'cwd'], value: program.cwd ?? dirname(program.run) },
  ];
}
