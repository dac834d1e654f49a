/** All that stays the same in the runs of one workload. */
import { assert } from '../../../engine/index.ts';
import { CLIENT, databaseOf, hostNames, maelstromConfig } from '../../../scenario/index.ts';
import type { AdapterWorkload, MaelstromConfig, ProgramsConfig } from '../../../scenario/index.ts';
import type { AdapterSource } from '../../cluster/index.ts';
import { workloads } from '../workloads/index.ts';
import type { Workload } from '../workloads/workload.ts';
import { kinds, type Kind } from './kinds.ts';

export interface Test {
  readonly config: AdapterWorkload;
  readonly source: AdapterSource;
  readonly kind: Kind;
  /** Maelstrom's generator and checker, and their settings. */
  readonly workload: Workload;
  readonly settings: MaelstromConfig;
  /** The host names of the database, and those of the clients. */
  readonly hosts: readonly string[];
  readonly clients: readonly string[];
  /** The operations and commands that the adapter must have. */
  readonly needed: readonly string[];
}

/** Requests that are meant to race begin within two of these. */
const LATENCY_MS = 5;

export function testOf(
  config: AdapterWorkload,
  programs: ProgramsConfig,
  source: AdapterSource,
): Test {
  const hostsOf = (name = ''): string[] => hostNames({ [name]: programs[name] ?? {} });
  assert(config.kind !== 'replicas', 'replicas have a workload of their own');
  const kind = kinds[config.kind];
  const clients = hostsOf(CLIENT);
  const settings = maelstromConfig.parse({
    ...kind.settings,
    bin: config.adapter,
    concurrency: clients.length,
    rate: config.rate,
    latency: LATENCY_MS,
    ...(config.consistency !== undefined && { consistency_models: [config.consistency] }),
  });
  const operations = Object.keys(kind.results).filter(
    (type) => type !== 'cas' || config.cas !== false,
  );
  return {
    config,
    source,
    kind,
    workload: workloads[settings.workload],
    settings,
    hosts: hostsOf(databaseOf(programs, config)),
    clients,
    needed: [...operations, ...config.commands],
  };
}

/** The node to which a client connects. */
export function hostOf({ hosts, clients }: Test, client: string): string {
  return hosts[clients.indexOf(client) % hosts.length] as string;
}
