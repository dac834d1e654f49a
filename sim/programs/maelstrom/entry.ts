/** Turns a Maelstrom test into a catalogue entry: programs, with clients and a network. */
import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { check, ConsistencyError } from '../../../invariants/history/index.ts';
import type { ClientProtocol, NetworkConfig, WorldConfig } from '../../engine/index.ts';
import { Recorder } from '../../history/index.ts';
import { BundleError, programsEntry, type Cluster } from '../cluster/index.ts';
import { drawNemesis, maelstromServices, serversOf } from '../../scenario/index.ts';
import type { MaelstromConfig, NodeKind, ProtocolEntry } from '../../scenario/index.ts';
import { clientProtocol, loadOf } from './clients.ts';
import { invariantsFor } from './invariants.ts';
import { latencyUs, plannedRequests } from './plan.ts';
import { maelstromProtocol, readOutput } from './protocol.ts';
import { workloads } from './workloads/index.ts';

/** Throws a `BundleError` if the node or the test is invalid. */
export async function maelstromEntry(
  config: MaelstromConfig,
  cluster: Cluster,
): Promise<ProtocolEntry> {
  const problems = problemsOf(config, cluster.folder);
  if (problems.length > 0) throw new BundleError(problems.join('\n'));
  const ending = import.meta.url.endsWith('.ts') ? 'ts' : 'js';
  const service = new URL(`../stand-ins/maelstrom/main.${ending}`, import.meta.url);
  const plain = { count: 1, env: {}, args: [], options: {}, next: [] };
  const entry = await programsEntry({
    ...cluster,
    programs: {
      node: { ...plain, run: config.bin, args: config.args },
      service: { ...plain, run: fileURLToPath(service) },
    },
    arrange: (specs) => {
      const [node, one] = specs as [(typeof specs)[0], (typeof specs)[0]];
      const versions = one.versions.map((ready) => ({ ...ready, isStandIn: true as const }));
      return [
        ...serversOf(config).map((id, i) => ({ ...node, id, pid: pidOf(i), pipe: readOutput })),
        ...maelstromServices.map((id) => ({ ...one, id, versions, pipe: readOutput })),
      ];
    },
  });
  const protocol = maelstromProtocol(entry.create([]), config);
  return {
    ...entry,
    nodeKind: {
      ...(entry.nodeKind as NodeKind),
      drawFaults: (model, draw) => drawNemesis(model, config, draw),
      requests: plannedRequests(config),
    },
    create: () => protocol,
    invariants: [...entry.invariants, ...invariantsFor(config)],
    // A shrink changes the operations of the scenario, and keeps this entry.
    configure: (world, scenario) => withClients(world, scenario.maelstrom ?? config),
  };
}

/** Maelstrom's nodes share a machine. The gap leaves room for threads, and varies the low bits. */
const pidOf = (node: number): number => 1000 + 101 * node;

function withClients(world: WorldConfig, config: MaelstromConfig): WorldConfig {
  const count = world.clients?.count ?? 0;
  const clients = {
    count,
    protocol: clientProtocol(config) as ClientProtocol,
    options: null,
    workload: loadOf(config, count, world.seed),
    history: world.clients?.history ?? new Recorder(),
  };
  return { ...world, clients, services: maelstromServices, network: networkOf(world, config) };
}

/** As in Maelstrom, --latency is between nodes, and clients are next to them. */
const CLIENT_LATENCY_US = 50;
const shapes = { constant: 'fixed', uniform: 'uniform', exponential: 'exponential' } as const;

function networkOf(world: WorldConfig, config: MaelstromConfig) {
  const { network, nodes, clients } = world;
  const shape = shapes[config.latency_dist];
  const medianUs = Math.round(latencyUs(config) * (shape === 'exponential' ? Math.LN2 : 1));
  // The nodes keep their regions, which faults can name. The clients get one more.
  const stated = network.regions?.slice(0, nodes) ?? [];
  const ofClients = Math.max(0, ...stated) + 1;
  const regions = Array.from({ length: nodes + (clients?.count ?? 0) }, (_, i) =>
    i < nodes ? (stated[i] ?? 0) : ofClients,
  );
  const all = Array.from({ length: ofClients + 1 }, (_, region) => region);
  const regionLatencyUs = all.map((from) =>
    all.map((to) => (from === ofClients || to === ofClients ? CLIENT_LATENCY_US : medianUs)),
  );
  const own = { latencyUs: medianUs, shape, spread: 1000, regions, regionLatencyUs };
  return { ...network, ...own } satisfies NetworkConfig;
}

/** The problems of a test that its schema cannot detect. */
export function problemsOf(config: MaelstromConfig, folder: string): string[] {
  const { workload, rate, time_limit: limitUs, operations = [] } = config;
  const path = resolve(folder, config.bin);
  const isFile = existsSync(path) && statSync(path).isFile();
  const problems = isFile ? [] : [`there is no file ${config.bin}`];
  if (workload === 'txn-list-append' || workload === 'txn-rw-register') {
    const model = workload === 'txn-list-append' ? 'list-append' : 'rw-register';
    for (const consistency of config.consistency_models) {
      try {
        check([], model, { consistency });
      } catch (error) {
        if (!(error instanceof ConsistencyError)) throw error;
        problems.push(`the consistency model ${error.message}`);
      }
    }
  }
  if (rate * limitUs > MOST_REQUESTS * 1e6) {
    problems.push(`more than ${MOST_REQUESTS} requests: lower the rate or the time limit`);
  }
  const { requestShapes } = workloads[workload];
  for (const [i, { body }] of operations.entries()) {
    if (requestShapes.safeParse(body).success) continue;
    problems.push(`operation ${i + 1} is not a ${workload} request: ${JSON.stringify(body)}`);
  }
  return problems;
}

const MOST_REQUESTS = 1_000_000;
