/** Reads a Compose project into programs. It needs no Docker, and executes nothing. */
import { dirname, join, resolve } from 'node:path';
import { isMapping } from '../../engine/index.ts';
import {
  isFile,
  maskSecrets,
  passwordsIn,
  rememberSecrets,
  secretsAmong,
} from '../../support/io/index.ts';
import { hint, isCommand, isFilePath, type ComposeConfig } from '../../scenario/index.ts';
import { placeOf, type Context } from './container.ts';
import { missingEnvFile, readEnvFile } from './file/env-file.ts';
import { filesWith, projectName, readProject } from './file/project.ts';
import type { Service } from './file/service.ts';
import { ComposeError, Findings, own, shown } from './findings.ts';
import { refuseCluster } from './image/real-servers.ts';
import { ownProgramOf, programOf, type ComposeProgram, type LeftOut } from './program.ts';

export interface Compose {
  readonly programs: Readonly<Record<string, ComposeProgram>>;
  readonly leftOut: readonly LeftOut[];
  /** What is skipped or done differently than in a container. */
  readonly notes: readonly string[];
  /** `maskSecrets` hides these from now on. */
  readonly secrets: readonly string[];
  /** The one message about all of this; the notes follow on lines of their own. */
  readonly summary: string;
}

/**
 * Paths start at `folder`. A service that has a `run` in `changed` is kept whatever its image and
 * command are. Throws a `ComposeError` with all problems.
 */
export function readCompose(
  config: ComposeConfig,
  folder = '.',
  changed: Readonly<Record<string, unknown>> = {},
): Compose {
  const {
    file,
    profiles,
    without = [],
    executables = {},
    env_file: envFile,
  } = typeof config === 'string' ? { file: config } : config;
  const found = new Findings();
  const given = [file].flat().map((one) => resolve(folder, one));
  const [named = ''] = given;
  const envPath = envFile === undefined ? join(dirname(named), '.env') : resolve(folder, envFile);
  const read = readEnvFile(envPath, {}, found);
  if (read === null && envFile !== undefined) found.problem('compose', missingEnvFile(envPath));
  const files = typeof file === 'string' ? filesWith(named, read ?? {}) : given;
  const [first = ''] = files;
  const variables = { PWD: dirname(named), ...read };
  const env = { ...variables, COMPOSE_PROJECT_NAME: projectName(files, variables) };
  const context = { ...readProject(files, env, found), folder: dirname(first), found };
  const { services } = context;
  const names = [...services.keys()];
  if (names.length + found.problems.size === 0) found.problem(shown(first), 'it has no services');
  for (const name of without.filter((one) => !services.has(one))) {
    found.problem('compose.without', `there is no service "${name}"${hint(name, names)}`);
  }
  for (const [name, path] of Object.entries(executables)) {
    const place = `compose.executables.${name}`;
    if (!services.has(name))
      found.problem(place, `there is no service "${name}"${hint(name, names)}`);
    if (!isFile(resolve(folder, path)))
      found.problem(place, `there is no file ${shown(resolve(folder, path))}: build it first`);
  }
  const active = activeIn(context, profiles ?? own(env, 'COMPOSE_PROFILES')?.split(',') ?? []);
  const kept = new Map<string, ComposeProgram>();
  const leftOut: LeftOut[] = [];
  const runOf = (change: unknown) => (isMapping(change) ? change['run'] : undefined);
  // A command beside the services already runs the project's code.
  const runsBeside = Object.entries(changed).some(
    ([name, change]) => !services.has(name) && isCommand(String(runOf(change))),
  );
  const broken = new Map<string, string>();
  for (const [name, service] of services) {
    const change = own(changed, name);
    const executable = own(executables, name);
    const before = found.problems.size;
    const one = without.includes(name)
      ? { name, reason: 'by `without`' }
      : active.has(name) || (change ?? executable) !== undefined
        ? ((runsBeside || executable
            ? null
            : ownProgramOf(name, service, context, runOf(change))) ??
          programOf(name, service, context, runOf(change), executable))
        : { name, reason: `the profile ${service.profiles?.join(' or ')} is off` };
    if ('reason' in one) leftOut.push(one);
    else kept.set(name, one);
    const problem = [...found.problems][before];
    if (problem !== undefined) broken.set(name, problem);
  }
  refuseReplicaSets(kept, context);
  const mistakes = found.problems.size;
  const programs = inOrder(kept, leftOut, context, broken);
  const values = Object.values(programs).flatMap((one) => Object.values(one.env));
  const secrets = [...secretsAmong(found.variables, names), ...values.flatMap(passwordsIn)];
  rememberSecrets(secrets);
  if (found.problems.size > 0) {
    const problems = [...found.problems].map((one) => maskSecrets(one, []));
    const needed = Object.entries(programs).flatMap(([name, { outline }]) =>
      broken.has(name) ? [] : (outline.after ?? []),
    );
    throw new ComposeError(
      problems,
      mistakes === 0 && problems.every((one) => UNSUPPORTED.test(one)),
      new Map([...broken].filter(([name]) => !needed.includes(name))),
    );
  }
  const notes = [...found.notes, ...sharedVolumeNotes(kept, context)];
  const summary = [`${shown(first)}: ${describe(programs, leftOut)}`, ...notes].join('\n  ');
  return { programs, leftOut, notes, secrets, summary };
}

/** Only the shared name of their set shows that several `mongo` services belong together. */
function refuseReplicaSets(kept: ReadonlyMap<string, ComposeProgram>, context: Context): void {
  const sets = new Set<unknown>();
  for (const [name, { options }] of kept) {
    const place = placeOf(context.services.get(name) as Service, 'command');
    const set = options?.['replica_set'];
    if (sets.has(set)) refuseCluster({ name, place, found: context.found }, 'mongodb');
    if (set !== undefined) sets.add(set);
  }
}

/** Each simulated machine has a disk of its own, which a service that shares files will notice. */
function sharedVolumeNotes(kept: ReadonlyMap<string, ComposeProgram>, { services }: Context) {
  const users = new Map<string, string[]>();
  for (const [service, { outline, options }] of kept) {
    const copies = Array.from({ length: outline.count ?? 1 }, () => service);
    for (const { name, target } of services.get(service)?.volumes ?? []) {
      if (name === undefined || options !== null || target.endsWith('node_modules')) continue;
      users.set(name, [...(users.get(name) ?? []), ...copies]);
    }
  }
  return [...users]
    .filter(([, all]) => all.length > 1)
    .map(([name, all]) => `${[...new Set(all)].join(', ')}: the volume ${name} is not shared`);
}

const UNSUPPORTED = / is not supported: /;

function dependenciesOf(service: Service | undefined): [name: string, isRequired: boolean][] {
  const linked = (service?.links ?? []).map((link) => [link.replace(/:.*/, ''), null] as const);
  const all = { ...Object.fromEntries(linked), ...service?.depends_on };
  return Object.entries(all).map(([name, how]) => [name, how?.required !== false]);
}

/** The services without a profile or with an active one, and those that they need. */
function activeIn({ services }: Context, profiles: readonly string[]): Set<string> {
  const isOn = (profile: string) => profiles.some((one) => [profile, '*'].includes(one.trim()));
  const started = [...services].filter(
    ([, one]) => !one.profiles?.length || one.profiles.some(isOn),
  );
  const active = new Set(started.map(([name]) => name));
  for (const name of active) {
    for (const [other, isRequired] of dependenciesOf(services.get(name))) {
      if (isRequired) active.add(other);
    }
  }
  return active;
}

/** Adds `after`, and marks the jobs whose end another service waits for. */
function inOrder(
  kept: ReadonlyMap<string, ComposeProgram>,
  leftOut: readonly LeftOut[],
  { services, found }: Context,
  broken: Map<string, string>,
): Record<string, ComposeProgram> {
  const isJob = (name: string) =>
    [...services.values()].some(
      (one) => own(one.depends_on ?? {}, name)?.condition === 'service_completed_successfully',
    );
  const entries = [...kept].map(([name, program]) => {
    const service = services.get(name) as Service;
    const place = placeOf(service, 'depends_on');
    for (const [other, isRequired] of dependenciesOf(service)) {
      const { unsupported } = leftOut.find((one) => one.name === other) ?? {};
      if (isRequired && !services.has(other)) {
        const near = hint(other, [...services.keys()]);
        found.problem(place, `${name} depends on "${other}", which is no service${near}`);
      } else if (isRequired && unsupported !== undefined) {
        broken.set(name, `it depends on ${other}, and ${unsupported} is not supported`);
        found.problem(
          place,
          `${name} depends on ${other}, and ${unsupported} is not supported: give ${other} a ` +
            `\`run\` in \`programs\`, or set compose: { file, without: ['${other}'] }`,
        );
      }
    }
    // A service that is left out passes its own dependencies on.
    const needed = new Set(dependenciesOf(service).map(([other]) => other));
    for (const one of needed) {
      if (!kept.has(one)) for (const [next] of dependenciesOf(services.get(one))) needed.add(next);
    }
    const after = [...needed].filter((one) => kept.has(one));
    const outline = {
      ...program.outline,
      ...(after.length > 0 && { after }),
      ...(isJob(name) && program.options === null && { ready: 'exit' as const }),
    };
    return [name, { ...program, outline }] as const;
  });
  return Object.fromEntries(entries);
}

function describe(programs: Compose['programs'], leftOut: readonly LeftOut[]): string {
  const inWords = new Intl.ListFormat('en-GB');
  const list = (items: readonly string[], what: string) =>
    items.length === 0
      ? []
      : [`${inWords.format(items)} ${items.length === 1 ? 'is' : 'are'} ${what}`];
  const all = Object.entries(programs);
  const apps = all.filter(([, { options }]) => options === null);
  const standIns = all.filter(([, { options }]) => options !== null).map(([name]) => name);
  return [
    ...apps.map(([name, { launch, outline }]) =>
      launch === null && !isFilePath(outline.run)
        ? name
        : `${name} (${outline.run.replace(/^exec /, '').replaceAll(/\s+/g, ' ')})`,
    ),
    ...list(standIns, 'simulated'),
    ...list(
      leftOut.map(({ name, reason }) => `${name} (${reason})`),
      'left out',
    ),
  ].join('; ');
}
