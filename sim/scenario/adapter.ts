/** What a workload over an adapter means for the rest of its scenario. */
import { coerceSpelling } from './check/coerce.ts';
import type { Located } from './check/issues.ts';
import { CLIENT } from './phases.ts';
import { adapterWorkload, type AdapterWorkload } from './schema/adapter.ts';
import { isServer, programConfig, programs as programsSchema } from './schema/programs.ts';
import type { ProgramsConfig } from './schema/programs.ts';
import { hint } from './suggest.ts';

type Data = Record<string, unknown>;

/** Where a loaded scenario has this section. Its `workload` is always that of a protocol. */
export const ADAPTER_WORKLOAD = 'adapter_workload';

/** The limit of a program's `count`. */
const MOST_CLIENTS = 100;

/** Moves the section to its own key, and adds what it implies. Other data is returned unchanged. */
export function withAdapter(data: Data): Data {
  const { workload, ...rest } = data;
  const isMapping = typeof workload === 'object' && workload !== null;
  if (!isMapping || !('adapter' in workload || 'kind' in workload)) return data;
  coerceSpelling(adapterWorkload, workload);
  const moved = { strict: true, quiet: '1s', ...rest, [ADAPTER_WORKLOAD]: workload };
  const config = adapterWorkload.safeParse(workload).data;
  const programs = programsSchema.safeParse(data['programs']).data;
  if (config === undefined || programs === undefined) return moved;
  return { ...moved, programs: withAdapterClients(data['programs'] as ProgramsConfig, config) };
}

/** Adds the clients' machines, and puts the database under test. Defaults may still be missing. */
export function withAdapterClients(
  programs: ProgramsConfig,
  config: AdapterWorkload,
): ProgramsConfig {
  const name = databaseOf(programs, config);
  const database = programs[name ?? ''];
  if (name === undefined || database === undefined || CLIENT in programs) return programs;
  const count = Math.min(MOST_CLIENTS, (database.count ?? 1) * config.clients);
  return {
    ...programs,
    [name]: isServer(database) ? { under_test: true, ...database } : database,
    [CLIENT]: programConfig.parse({ run: CLIENT, count, env: config.env, args: config.args }),
  };
}

function candidatesIn(programs: ProgramsConfig): string[] {
  return Object.entries(programs)
    .filter(([, { run, ready }]) => run !== CLIENT && ready !== 'exit')
    .map(([name]) => name);
}

/** The program to which the clients connect, if that is clear. */
export function databaseOf(
  programs: ProgramsConfig,
  { program }: AdapterWorkload,
): string | undefined {
  const names = candidatesIn(programs);
  if (program !== undefined) return names.find((name) => name === program);
  return names.length === 1 ? names[0] : undefined;
}

const CONFLICTS = {
  client: 'the workload has its own clients',
  maelstrom: 'remove one of them',
  consistency_requirement: 'the kind of the workload decides what must hold',
  random_faults: 'name the kinds instead, as in faults: [crash, partition]',
};

export function adapterProblems(
  raw: Data,
  programs: ProgramsConfig | undefined,
  config: AdapterWorkload | undefined,
): Located[] {
  if (config === undefined || programs === undefined) return [];
  const problems: Located[] = [];
  const refuse = (path: Located['path'], message: string): void => {
    problems.push({ path, at: 'key', message });
  };
  for (const [key, remedy] of Object.entries(CONFLICTS)) {
    if (raw[key] !== undefined) refuse([key], `${key} cannot be used with an adapter: ${remedy}`);
  }
  const { kind, program, cas, consistency, commands, requests = [] } = config;
  const names = candidatesIn(programs);
  if (program !== undefined && !names.includes(program)) {
    const advice = hint(program, names, 'there are');
    refuse(['workload', 'program'], `there is no program "${program}"${advice}`);
  } else if (databaseOf(programs, config) === undefined) {
    refuse(['workload'], `add \`program\` to say which is the database: ${names.join(', ')}`);
  } else if (programs[CLIENT]?.run !== CLIENT) {
    refuse(['programs', CLIENT], "the workload's clients have this name: rename the program");
  }
  if (cas !== undefined && kind !== 'register') {
    refuse(['workload', 'cas'], 'cas applies to the kind register only: remove it');
  }
  if (consistency !== undefined && kind !== 'list-append') {
    const remedy = 'for a store that is not linearizable, use the kind set';
    refuse(['workload', 'consistency'], `only list-append has levels; ${remedy}`);
  }
  if (commands.includes('join') && !commands.includes('leave')) {
    refuse(['workload', 'commands'], 'join brings back a node that has left: add leave');
  }
  for (const [i, { client }] of requests.entries()) {
    if (client <= (programs[CLIENT]?.count ?? Infinity)) continue;
    refuse(['workload', 'requests', i, 'client'], `there is no client ${client}: raise clients`);
  }
  return problems;
}
