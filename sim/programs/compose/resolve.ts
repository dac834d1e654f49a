/** Applies `compose` and command lines to the programs of a test or a scenario. */
import { dirname, join, resolve } from 'node:path';
import { isMapping } from '../../engine/index.ts';
import { isFolder, passwordsIn, rememberSecrets, secretsAmong } from '../../support/io/index.ts';
import { rememberSettings } from '../../support/io/index.ts';
import { isCommand, isFilePath, schemaPathOf, type SetupProgram } from '../../scenario/index.ts';
import type { ComposeConfig, ProgramConfig, ProgramsConfig } from '../../scenario/index.ts';
import { readLaunch } from './command/launch.ts';
import type { Launch, Step } from './command/state.ts';
import { waitFile } from './command/waiting.ts';
import { joinWords } from './command/words.ts';
import type { Mount } from './container.ts';
import { executableStep } from './executable.ts';
import { readDotenv } from './file/env-file.ts';
import { merged } from './file/service.ts';
import { ComposeError, Findings, own, shown } from './findings.ts';
import { scriptsAt } from './image/sql-folder.ts';
import { initScriptOf, loginIn } from './image/init.ts';
import { schemaOf } from './image/sql.ts';
import { stopSignalOf, type ComposeProgram } from './program.ts';
import { readCompose } from './read.ts';

type Written = Readonly<Record<string, unknown>>;

/**
 * The programs as they are written, over the outlines of the Compose services. Variables and the
 * options of stand-ins are not copied, so that a saved scenario has no secrets.
 */
export function fillPrograms(config: ComposeConfig, written: Written, folder: string) {
  const compose = readCompose(config, folder, written);
  const names = new Set([...Object.keys(compose.programs), ...Object.keys(written)]);
  const entries = [...names].map((name) => {
    const [service, change = {}] = [own(compose.programs, name), own(written, name)];
    if (!isMapping(change)) return [name, change];
    const { run } = change;
    const isOutside = typeof run === 'string' && isCommand(run) && !service?.container;
    return [name, { ...service?.outline, ...(isOutside && { cwd: '.' }), ...change }];
  });
  return { programs: Object.fromEntries(entries) as Written, compose };
}

export interface Resolved {
  /** With the variables and options of the Compose file. */
  readonly programs: ProgramsConfig;
  /** The processes of each program that has a command line or a `cwd`. */
  readonly steps: ReadonlyMap<string, readonly Step[]>;
  /** The programs whose `localhost` is only their own container. */
  readonly containers: ReadonlySet<string>;
  readonly mounts: ReadonlyMap<string, readonly Mount[]>;
  /** The programs that are stopped by another signal than SIGTERM. */
  readonly stopSignals?: ReadonlyMap<string, string | undefined>;
  readonly notes: readonly string[];
}

/** Throws a `ComposeError` with all problems. */
export function resolvePrograms(
  given: ProgramsConfig,
  config: ComposeConfig | undefined,
  folder: string,
  setup?: Pick<SetupProgram, 'name' | 'like'>,
): Resolved {
  const { [setup?.name ?? '']: _, ...others } = given;
  const services = { ...(config && readCompose(config, folder, others).programs) };
  const model = own(services, setup?.like ?? '');
  if (setup !== undefined && model !== undefined) services[setup.name] = model;
  const found = new Findings();
  const programs: Record<string, ProgramConfig> = {};
  const launches = new Map<string, Launch>();
  for (const [name, written] of Object.entries(given)) {
    const service = own(services, name);
    const isSame = service?.outline.run === written.run;
    const options = { ...(isSame && service.options), ...written.options };
    // A schema that the test gives replaces the container's init scripts.
    if (written.options['schema']) delete options['init'];
    const path = schemaPathOf({ run: written.run, options });
    if (path !== null) {
      const scripts = scriptsAt(resolve(folder, path), `programs.${name}.options.schema`, found);
      const read = schemaOf(scripts, { user: '', database: '' }, found);
      Object.assign(options, merged(options, { schema: '', ...read }));
    }
    const program = { ...written, env: { ...service?.env, ...written.env }, options };
    programs[name] = program;
    const launch = launchOf(name, program, service, folder, found);
    if (launch !== null) launches.set(name, launch);
  }
  applySql(launches, programs, found);
  const hosts = Object.entries(programs).flatMap(([name, one]) => [name, ...(one.hosts ?? [])]);
  // A wait for a service that is left out would never end.
  const isThere = (target: string) => {
    const [host = '', port] = target.split(':');
    const exists = port === undefined || hosts.some((one) => one.split(':')[0] === host);
    if (!exists) found.notes.add(`the wait for ${target} is skipped, since it is no program`);
    return exists;
  };
  const waitless = (step: Step) =>
    step.file === waitFile
      ? { ...step, args: step.args.filter(isThere), cwd: dirname(waitFile) }
      : step;
  const steps = new Map([...launches].map(([name, launch]) => [name, launch.steps.map(waitless)]));
  const all = [...steps.values()].flat();
  // Many services load this file themselves.
  const loaded = all.map(({ cwd }) => readDotenv(join(cwd, '.env')));
  const variables = [...found.variables, ...loaded.flatMap((env) => Object.entries(env))];
  rememberSecrets(secretsAmong(variables, Object.keys(programs)));
  rememberSecrets(all.flatMap(({ env }) => Object.values(env).flatMap(passwordsIn)));
  for (const { env, options } of Object.values(programs)) {
    rememberSettings(Object.entries({ ...options, ...env }), hosts);
  }
  if (found.problems.size > 0) throw new ComposeError([...found.problems]);
  const containers = Object.keys(services).filter(
    (name) => programs[name]?.hosts?.includes('localhost') !== true,
  );
  const mounts = new Map(
    Object.entries(services).map(([name, { container }]) => [name, container?.mounts ?? []]),
  );
  const stopSignals = new Map(
    [...launches].map(([name, one]) => [name, stopSignalOf(own(services, name)?.container, one)]),
  );
  return {
    programs,
    steps,
    containers: new Set(containers),
    mounts,
    stopSignals,
    notes: [...found.notes],
  };
}

/** The processes that the commands start, apart from Schism's own. */
export const stepsIn = ({ steps }: Resolved): Step[] =>
  [...steps.values()].flat().filter(({ file }) => file !== waitFile);

function launchOf(
  name: string,
  { run, args, env, cwd }: ProgramConfig,
  service: ComposeProgram | undefined,
  folder: string,
  found: Findings,
): Launch | null {
  const place = name === 'setup' ? name : `programs.${name}.run`;
  const outside = resolve(folder, cwd ?? '.');
  if (!isFolder(outside))
    found.problem(`programs.${name}.cwd`, `there is no folder ${shown(outside)}`);
  if (isFilePath(run) && service?.container && isFilePath(service.outline.run)) {
    const step = executableStep(resolve(folder, run), service.container, { env, args }, found);
    return { steps: [cwd === undefined ? step : { ...step, cwd: outside }], sql: [] };
  }
  if (isFilePath(run) && cwd !== undefined) {
    const step = { file: resolve(folder, run), args, env, preloads: [], cwd: outside };
    return { steps: [step], sql: [] };
  }
  if (!isCommand(run)) return null;
  const container = cwd === undefined ? service?.container : null;
  const start = container ? { ...container, env } : { env, cwd: outside };
  const command =
    container && run === service?.outline.run
      ? { ...container.command, value: [...container.command.value, ...args] }
      : { value: `${run} ${joinWords(args)}`, place };
  const before = found.problems.size;
  const launch = readLaunch(command, { ...start, isOwn: run !== service?.outline.run }, found);
  if (launch.frontEnd !== undefined) {
    found.problem(place, `${launch.frontEnd} is a server for development: run the built service`);
  } else if (launch.steps.length === 0 && launch.sql.length > 0) {
    launch.steps.push({ file: waitFile, args: [], env: {}, preloads: [], cwd: outside });
  } else if (launch.steps.length === 0 && found.problems.size === before) {
    found.problem(place, 'the command starts no Node program');
  }
  return launch;
}

/** SQL that a command would apply with a native tool becomes an init script of the database. */
function applySql(
  launches: ReadonlyMap<string, Launch>,
  programs: Record<string, ProgramConfig>,
  found: Findings,
): void {
  const servers = Object.entries(programs).filter(
    ([, { run, options }]) => run === 'postgres' && options['replica_of'] === undefined,
  );
  const applied = new Set<string>();
  for (const [user, { sql }] of launches) {
    for (const script of sql) {
      const host = /@([^:/@]+)[^@]*$/.exec(script.url ?? '')?.[1] ?? '';
      const named = servers.find(([name, { hosts }]) => name === host || hosts?.includes(host));
      const [name] = named ?? (servers.length === 1 ? servers[0] : undefined) ?? [];
      if (name === undefined) {
        const remedy = servers.length === 0 ? 'add one' : 'name its host in DATABASE_URL';
        found.problem(`programs.${user}.run`, `its SQL needs a Postgres program: ${remedy}`);
        continue;
      }
      const key = JSON.stringify([name, script.file, script.text]);
      if (applied.has(key)) continue;
      applied.add(key);
      const server = programs[name] as ProgramConfig;
      const init = [initScriptOf({ ...loginIn(script.url), ...script }, {}, found)];
      const before = (server.options['init'] ?? []) as readonly object[];
      programs[name] = { ...server, options: { ...server.options, init: [...before, ...init] } };
    }
  }
}
