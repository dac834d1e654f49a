/** What a workload over an adapter means for the rest of its scenario. */
import { formatDuration } from '../support/values/index.ts';
import { coerceSpelling } from './check/coerce.ts';
import type { Located } from './check/issues.ts';
import type { PlannedRequests } from './node-kind.ts';
import { CLIENT } from './phases.ts';
import { adapterWorkload, hasReplicas } from './schema/adapter.ts';
import type { AdapterRequest, AdapterWorkload } from './schema/adapter.ts';
import { isServer, programConfig, programs as programsSchema } from './schema/programs.ts';
import { hostNames, type ProgramsConfig } from './schema/programs.ts';
import { hint } from './suggest.ts';

type Data = Record<string, unknown>;

/** Where a loaded scenario has this section. Its `workload` is always that of a protocol. */
export const ADAPTER_WORKLOAD = 'adapter_workload';

/** The programs of the kind `replicas`: those that edit, and the one that opens at the end. */
export const REPLICA = 'replica';
export const NEWCOMER = 'newcomer';
/** The key of one of its failures. */
export const HALF_OPEN = 'stuck on a half-open connection';

/** The limit of a program's `count`. */
const MOST_CLIENTS = 100;

/** Moves the section to its own key, and adds what it implies. Other data is returned unchanged. */
export function withAdapter(data: Data): Data {
  const { workload, ...rest } = data;
  const isMapping = typeof workload === 'object' && workload !== null;
  if (!isMapping || !('adapter' in workload || 'kind' in workload)) return data;
  coerceSpelling(adapterWorkload, workload);
  const moved = { quiet: '1s', ...rest, [ADAPTER_WORKLOAD]: workload };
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
  const name = databaseOf(programs, config) ?? '';
  const database = programs[name];
  if (database === undefined && !isPeerToPeer(programs, config)) return programs;
  const { clients, env, args } = config;
  const count = Math.min(MOST_CLIENTS, (database?.count ?? 1) * clients);
  const client = programConfig.parse({ run: CLIENT, count, env, args });
  const added = hasReplicas(config)
    ? { [REPLICA]: { ...client, run: REPLICA }, [NEWCOMER]: { ...client, count: 1 } }
    : { [CLIENT]: client };
  if (Object.keys(added).some((one) => one in programs)) return programs;
  const isTested = database !== undefined && isServer(database);
  return { ...programs, ...(isTested && { [name]: { under_test: true, ...database } }), ...added };
}

const isPeerToPeer = (programs: ProgramsConfig, config: AdapterWorkload): boolean =>
  hasReplicas(config) && candidatesIn(programs).length === 0;

const isAdded = ({ run }: { readonly run: string }): boolean => run === CLIENT || run === REPLICA;

function candidatesIn(programs: ProgramsConfig): string[] {
  return Object.entries(programs)
    .filter(([, one]) => !isAdded(one) && one.ready !== 'exit')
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

/** Lets a shrink list the requests that it keeps in the workload. */
export function plannedRequests(
  of: PlannedRequests<AdapterRequest>['of'],
): PlannedRequests<AdapterRequest> {
  return {
    of,
    only: (scenario, requests) => ({
      scenario: {
        ...scenario,
        adapter_workload: { ...(scenario.adapter_workload as AdapterWorkload), requests },
      },
      edit: {
        path: ['workload', 'requests'],
        value: requests.map((one) => ({ ...one, at: formatDuration(one.at) })),
      },
    }),
  };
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
  const nodes: unknown = Reflect.get(Object(raw['cluster_config']) as object, 'nodes');
  // A shrunk schedule may fail before the clients start, and so do without them.
  if (Number(nodes) < hostNames(programs).length && raw['schedule'] === undefined) {
    const remedy = 'remove nodes, and set `count` of the program';
    refuse(['cluster_config', 'nodes'], `this leaves out the workload's clients: ${remedy}`);
  }
  const { kind, program, cas, consistency, commands, requests = [] } = config;
  const isOfReplicas = hasReplicas(config);
  const names = candidatesIn(programs);
  if (program !== undefined && !names.includes(program)) {
    const advice = hint(program, names, 'there are');
    refuse(['workload', 'program'], `there is no program "${program}"${advice}`);
  } else if (databaseOf(programs, config) === undefined && !isPeerToPeer(programs, config)) {
    const role = isOfReplicas ? 'server of the replicas' : 'database';
    refuse(['workload'], `add \`program\` to say which is the ${role}: ${names.join(', ')}`);
  }
  for (const name of isOfReplicas ? [REPLICA, NEWCOMER] : [CLIENT]) {
    const own = programs[name];
    if (own === undefined || isAdded(own)) continue;
    refuse(['programs', name], "the workload's clients have this name: rename the program");
  }
  for (const key of ['durable', 'ordered', 'remove'] as const) {
    if (isOfReplicas || config[key] === undefined) continue;
    refuse(['workload', key], `${key} applies to the kind replicas only: remove it`);
  }
  if (isOfReplicas && commands.length > 0) {
    refuse(['workload', 'commands'], 'replicas have no commands: remove them');
  }
  if (config.durable === true && isPeerToPeer(programs, config)) {
    refuse(['workload', 'durable'], 'durable is about the server, and there is none: remove it');
  }
  if (cas !== undefined && kind !== 'register') {
    refuse(['workload', 'cas'], 'cas applies to the kind register only: remove it');
  }
  if (consistency !== undefined && kind !== 'list-append') {
    const remedy = isOfReplicas
      ? 'remove it'
      : 'for a store that is not linearizable, use the kind set';
    refuse(['workload', 'consistency'], `only list-append has levels; ${remedy}`);
  }
  if (commands.includes('join') && !commands.includes('leave')) {
    refuse(['workload', 'commands'], 'join brings back a node that has left: add leave');
  }
  for (const [i, { client }] of requests.entries()) {
    if (client <= (programs[isOfReplicas ? REPLICA : CLIENT]?.count ?? Infinity)) continue;
    refuse(['workload', 'requests', i, 'client'], `there is no client ${client}: raise clients`);
  }
  return problems;
}
