/** Test clusters of any protocol in the catalogue, with defaults for all settings. */
import { historyInvariants } from '../../../invariants/history/monitor.ts';
import { defaultClient } from '../../../protocols/common/client.ts';
import {
  defaultNetwork,
  timed,
  World,
  type Director,
  type Invariant,
  type NetworkConfig,
} from '../../../sim/engine/index.ts';
import { performFault } from '../../../sim/faults/kinds/table.ts';
import { Recorder } from '../../../sim/history/recorder.ts';
import { createWorkload, type WorkloadConfig } from '../../../sim/history/workload.ts';
import { catalogue } from '../../../sim/load/registry/catalogue.ts';
import { defaultClientOptions, defaultWorkload } from '../workloads.ts';

export interface EntryWorld {
  readonly protocol: string;
  readonly seed?: string;
  readonly nodes?: number;
  readonly clients?: number;
  readonly workload?: Partial<WorkloadConfig>;
  readonly mutants?: readonly string[];
  /** As a scenario writes them. */
  readonly options?: Readonly<Record<string, unknown>>;
  readonly network?: Partial<NetworkConfig>;
  readonly diskSyncUs?: number;
  /** The ids of the history invariants to check. Default: linearizability. */
  readonly history?: readonly string[];
  readonly invariants?: readonly Invariant[];
  readonly director?: Director | null;
}

/** As in a scenario, a mutant must show its damage, so early warnings are off. */
export function checkedWith(mutants: readonly string[], all: readonly Invariant[]): Invariant[] {
  return all.filter(({ isEarlyWarning }) => mutants.length === 0 || isEarlyWarning !== true);
}

export function entryWorld(wanted: EntryWorld): World {
  const { clients = 0, nodes = 3, mutants = [], network = {}, diskSyncUs = 500 } = wanted;
  const entry = catalogue.protocols.get(wanted.protocol);
  if (entry === undefined) throw new Error(`there is no protocol ${wanted.protocol}`);
  const { history = ['history/linearizable'], workload = {} } = wanted;
  const facts = {
    nodes,
    latencyMs: (network.latencyUs ?? defaultNetwork.latencyUs) / 1000,
    syncMs: diskSyncUs / 1000,
    failureTolerance: 0,
    byzantine: false,
    deduplicate: true,
    dedupWindowMs: 300_000,
  };
  const options = entry.options(wanted.options ?? {}, facts, mutants);
  const protocol = entry.create(mutants);
  return new World(
    {
      seed: wanted.seed ?? '1',
      protocol,
      options,
      nodes,
      clients:
        clients === 0
          ? null
          : {
              count: clients,
              protocol: entry.client?.(options, mutants) ?? protocol.client ?? defaultClient,
              options: {
                ...defaultClientOptions,
                requestTimeoutMs: 300,
                requestsMayDuplicate: true,
              },
              workload: createWorkload({ ...defaultWorkload, ...workload, clients }),
              history: new Recorder(),
            },
      network: { ...defaultNetwork, ...network },
      disk: { syncUs: diskSyncUs },
      invariants:
        wanted.invariants ??
        checkedWith(mutants, entry.invariants).concat(
          historyInvariants.filter(({ id }) => history.includes(id)),
        ),
      performFault,
      director: wanted.director ?? null,
      initialDurable: null,
      careful: true,
    },
    timed,
  );
}
