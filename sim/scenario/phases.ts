/** The keys that divide a run of programs into phases: `setup`, `ready`, `client` and others. */
import { clientsAreServed } from '../progress/index.ts';
import type { Located } from './check/issues.ts';
import { clientCount, isCommand, isFilePath, isServer, programConfig } from './schema/programs.ts';
import type { ProgramConfig, ProgramsConfig } from './schema/programs.ts';
import { supervisorOf } from './schema/restart.ts';
import { hint } from './suggest.ts';

/** The `run` of the program that `withClients` adds. */
export const CLIENT = 'client';

type Ordered = Readonly<Record<string, Pick<ProgramConfig, 'ready' | 'after' | 'restart'>>>;

interface Keys {
  readonly programs?: Ordered | undefined;
  readonly setup?: unknown;
  readonly client?: unknown;
  readonly quiet?: unknown;
}

/** Without any of these keys or a real server, faults count from time 0, as in stored traces. */
export function hasPhases({ programs = {}, setup, client, quiet }: Keys): boolean {
  const own = Object.values(programs).flatMap((one) => [
    one.ready,
    one.after,
    supervisorOf(one).only,
  ]);
  const hasKey = [...own, setup, client, quiet].some((value) => value !== undefined);
  return hasKey || Object.values(programs).some(isServer);
}

/** Adds a program for the clients, so that their machines are ordinary nodes. */
export function withClients<Programs>(
  programs: Programs,
  { client, clients }: { readonly client?: unknown; readonly clients?: unknown },
): Programs {
  const isMapping = typeof programs === 'object' && programs !== null && !Array.isArray(programs);
  if (client === undefined || !isMapping) return programs;
  // A scenario may list that program itself, to give it variables.
  if (clients === undefined && Object.values(programs).some(isClient)) return programs;
  const count = clientCount.catch(2).parse(clients);
  return {
    ...programs,
    [freeName('client', programs)]: programConfig.parse({ run: CLIENT, count }),
  };
}

export function phaseProblems(
  raw: Readonly<Record<string, unknown>>,
  programs: Ordered,
): Located[] {
  const has = (key: string) => raw[key] !== undefined;
  const wrong = (key: string, message: string): Located[] =>
    has(key) ? [{ path: [key], at: 'key', message }] : [];
  if (!has('programs')) {
    const keys = ['setup', 'client', 'clients', 'load', 'calls', 'quiet', 'checks'];
    const checksClients = [raw['invariants']].flat().includes(clientsAreServed.id);
    const deadline = has('eventually') || checksClients ? [] : ['recovery_time'];
    return [...keys, 'kept_requests', ...deadline].flatMap((key) =>
      wrong(key, `\`${key}\` applies to programs only: remove it`),
    );
  }
  const hitsClients = 'random_faults would hit the clients: list kinds instead, faults: [crash]';
  return [
    ...(has('client')
      ? wrong('random_faults', hitsClients)
      : wrong('clients', 'the clients have nothing to run: add `client`')),
    ...orderProblems(programs),
  ];
}

function orderProblems(programs: Ordered): Located[] {
  const names = Object.keys(programs).filter((name) => !isClient(programs[name]));
  return Object.entries(programs).flatMap(([name, { after = [] }]) =>
    after.flatMap((other, i): Located[] => {
      const path = ['programs', name, 'after', i];
      if (!names.includes(other)) {
        const message = `there is no program "${other}"${hint(other, names, 'there are')}`;
        return [{ path, at: 'value', message }];
      }
      if (!awaitedBy(programs, other).has(name)) return [];
      const message = `${name} would wait for itself, and never start: remove ${other}`;
      return [{ path, at: 'value', message }];
    }),
  );
}

const isClient = (program: unknown) => Reflect.get(Object(program) as object, 'run') === CLIENT;

/** Returns a program and everything that it waits for, directly or indirectly. */
export function awaitedBy(programs: Ordered, name: string): Set<string> {
  const found = new Set([name]);
  for (const one of found) for (const other of programs[one]?.after ?? []) found.add(other);
  return found;
}

export interface SetupProgram {
  readonly name: string;
  /** The program whose environment, folder and container the setup inherits. */
  readonly like: string | undefined;
  readonly config: ProgramConfig;
}

/** The setup as a job on a machine like that of the first service. */
export function setupProgram(programs: ProgramsConfig, run: string): SetupProgram {
  const own = Object.entries(programs).filter(
    ([, one]) => (isFilePath(one.run) || isCommand(one.run)) && !isServer(one),
  );
  const [like, { env = {}, cwd, runtime } = {}] =
    own.find(([, { ready }]) => ready !== 'exit') ?? own[0] ?? [];
  const config = programConfig.parse({
    run,
    env,
    ready: 'exit',
    ...(cwd !== undefined && { cwd }),
    ...(runtime !== undefined && { runtime }),
  });
  return { name: freeName('setup', programs), like, config };
}

function freeName(name: string, programs: object): string {
  return Object.hasOwn(programs, name) ? freeName(`test-${name}`, programs) : name;
}

/** The file or folder that the `schema` of a Postgres names; null if it is SQL itself. */
export function schemaPathOf({
  run,
  options,
}: Pick<ProgramConfig, 'run' | 'options'>): string | null {
  const { schema } = options;
  const isPath = typeof schema === 'string' && isFilePath(schema) && !/[*\n]/.test(schema);
  return run === 'postgres' && isPath ? schema : null;
}
