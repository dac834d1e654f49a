/** Fills the `programs` of a scenario from the Compose file that it names. */
import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Step } from '../../programs/compose/index.ts';
import {
  composeIn,
  Draft,
  isCommand,
  programsIn,
  schemaPathOf,
  setting,
  setupProgram,
} from '../../scenario/index.ts';
import type { Problem, ProgramsSection } from '../../scenario/index.ts';

/**
 * Returns the scenario text with a program for each service, or the problems in the Compose files.
 */
export async function withServices(text: string, file: string): Promise<string | Problem[]> {
  const section = composeIn(text, file);
  if (section === null) return text;
  const { ComposeError, fillPrograms } = await import('../../programs/compose/index.ts');
  try {
    const { programs } = fillPrograms(section.compose, section.programs, dirname(file));
    if (isDeepStrictEqual(programs, section.programs)) return text;
    const draft = Draft.of(text);
    const all = Object.keys(programs).flatMap((id) => setting(programs[id] ?? {}, 'programs', id));
    return draft.with(all.filter(({ path }) => draft.at(...path) === undefined)).text;
  } catch (error) {
    if (!(error instanceof ComposeError)) throw error;
    return error.problems.map(section.problem);
  }
}

/**
 * The paths in a scenario that are relative to it: Compose files, working directories and schemas.
 */
export function projectPathsIn({ compose, programs }: ProgramsSection) {
  const folders = Object.entries(programs).map(([name, { run, cwd, start }]) => ({
    path: ['programs', name, 'cwd'],
    // With Compose, a command without `cwd` runs in its container.
    value: cwd ?? (start || (isCommand(run) && compose === undefined) ? '.' : undefined),
  }));
  const files =
    typeof compose === 'object'
      ? (['file', 'env_file'] as const).map((key) => ({
          path: ['compose', key],
          value: compose[key],
        }))
      : [{ path: ['compose'], value: compose }];
  const executables = Object.entries((typeof compose === 'object' && compose.executables) || {})
    .filter(([, value]) => value.startsWith('.'))
    .map(([name, value]) => ({ path: ['compose', 'executables', name], value }));
  const schemas = Object.entries(programs).map(([name, program]) => ({
    path: ['programs', name, 'options', 'schema'],
    value: schemaPathOf(program),
  }));
  return [...folders, ...files, ...executables, ...schemas].flatMap(({ path, value }) =>
    value ? [{ path, value }] : [],
  );
}

/** A setup command that has no container and no `cwd` runs in the folder of its scenario. */
export function movedSetup(section: ProgramsSection | null, moved: (path: string) => string) {
  const { setup = '', programs = {}, compose } = section ?? {};
  if (!isCommand(setup) || compose !== undefined) return [];
  const { like = '', config } = setupProgram(programs, setup);
  // Moving a scenario gives each command program a `cwd`, which the setup then inherits.
  if (config.cwd !== undefined || isCommand(programs[like]?.run ?? '')) return [];
  const [, folder = '.', command = setup] = /^cd '([^']*)' && ([^]*)/.exec(setup) ?? [];
  const value = moved(folder) === './' ? command : `cd '${moved(folder)}' && ${command}`;
  return value === setup ? [] : [{ path: ['setup'], value }];
}

/**
 * The processes that a scenario's commands would start, also that of `setup`. Finding them runs no
 * code, and learns the secrets of their env files.
 */
export async function commandStepsIn(text: string, file: string): Promise<Step[]> {
  const filled = await withServices(text, file);
  const section = typeof filled === 'string' ? programsIn(filled) : null;
  if (section === null) return [];
  const { ComposeError, stepsIn, resolvePrograms } =
    await import('../../programs/compose/index.ts');
  const setup = section.setup ? setupProgram(section.programs, section.setup) : undefined;
  const programs = { ...section.programs, ...(setup && { [setup.name]: setup.config }) };
  try {
    return stepsIn(resolvePrograms(programs, section.compose, dirname(file), setup));
  } catch (error) {
    // Such a scenario cannot be opened, so none of its code runs.
    if (error instanceof ComposeError) return [];
    throw error;
  }
}

/** The entry files and preloads of those processes, without installed commands. */
export async function commandFilesIn(text: string, file: string): Promise<string[]> {
  const steps = await commandStepsIn(text, file);
  return steps.flatMap((step) => (step.isInstalled ? [] : [...step.preloads, step.file]));
}
