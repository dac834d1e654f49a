/**
 * The requests of a run. They are generated in advance, so that a shrink can remove any of them.
 */
import { clientName, mix, mixString, valueOf } from '../../engine/index.ts';
import type { MaelstromConfig, MaelstromOperation, PlannedRequests } from '../../scenario/index.ts';
import { formatDuration } from '../../support/values/index.ts';
import { workloads } from './workloads/index.ts';

/** On average one request in this many closely follows the previous one. */
const ONE_IN_A_BURST = 3;

/** In order of time; the final reads are not among them. */
export function plannedOperations(config: MaelstromConfig, seed: string): MaelstromOperation[] {
  if (config.operations !== undefined) return config.operations.toSorted((a, b) => a.at - b.at);
  const stream = mixString(0x6f_7073, seed);
  let draws = 0;
  const draw = (bound: number) => valueOf(mix(stream, draws++), bound);
  const next = workloads[config.workload].requests(config, draw);
  const { rate, time_limit: limitUs, concurrency: clients = config.node_count } = config;
  const gapUs = Math.ceil(Math.min(1_000_000 / rate, limitUs, 1e9));
  const burstUs = Math.ceil(Math.min(gapUs, 2 * latencyUs(config)));
  const operations: MaelstromOperation[] = [];
  let [at, client] = [0, 0];
  for (let i = 0; i < Math.floor((rate * limitUs) / 1_000_000); i++) {
    // Evenly spread requests would hardly ever overlap, and races would go unseen.
    const isBurst = i > 0 && draw(ONE_IN_A_BURST) === 0;
    at = isBurst
      ? at + draw(burstUs)
      : Math.max(at, Math.floor((i * 1_000_000) / rate) + draw(gapUs));
    client = (client + (isBurst ? 1 + draw(Math.max(1, clients - 1)) : draw(clients))) % clients;
    operations.push({ at, client: clientName(client), body: next() });
  }
  return operations;
}

export function plannedRequests(config: MaelstromConfig): PlannedRequests<MaelstromOperation> {
  return {
    of: (scenario, seed) => plannedOperations(scenario.maelstrom ?? config, seed),
    only: (scenario, operations) => ({
      scenario: { ...scenario, maelstrom: { ...config, operations } },
      edit: {
        path: ['maelstrom', 'operations'],
        value: operations.map((one) => ({ ...one, at: formatDuration(one.at) })),
      },
    }),
  };
}

/** Without any latency, nodes that answer each other for ever would stop virtual time. */
export function latencyUs({ latency }: MaelstromConfig): number {
  return Math.max(500, Math.round(latency * 1000));
}
