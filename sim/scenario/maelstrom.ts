/** What a `maelstrom` section means for the rest of its scenario: nodes, clients, time, faults. */
import { entriesOf, pick, withinLimits } from '../faults/index.ts';
import type { Draw, FaultModel, FaultName, TimedFault } from '../faults/index.ts';
import { formatDuration } from '../support/values/index.ts';
import type { Located } from './check/issues.ts';
import { isFaultModel } from './fault-model.ts';
import { maelstromConfig, maelstromServices, type MaelstromConfig } from './schema/maelstrom.ts';
import type { ProgramsConfig } from './schema/programs.ts';
import type { Scenario } from './schema/scenario.ts';
import { setting, type Edit } from './write/edit.ts';

/** From the end of requests and faults to the final reads, as in Maelstrom. */
export const RECOVERY_US = 10_000_000;
export const CLIENT_TIMEOUT_US = 5_000_000;

const withFinalReads: readonly string[] = [
  'broadcast',
  'g-set',
  'g-counter',
  'pn-counter',
  'kafka',
];

/** The `run` of a Maelstrom service. */
const SERVICE = 'service';

type Data = Record<string, unknown>;

export function serversOf({ node_count: count }: MaelstromConfig): string[] {
  return Array.from({ length: count }, (_, i) => `n${i}`);
}

/** Every node has a client, for its final read. */
function clientCount({ concurrency = 0, node_count: nodes }: MaelstromConfig): number {
  return Math.max(concurrency, nodes);
}

/** Adds the sections that a `maelstrom` section implies. Other data is returned unchanged. */
export function withMaelstrom(data: Data): Data {
  if (data['maelstrom'] === undefined) return data;
  const { data: config } = maelstromConfig.safeParse(data['maelstrom']);
  if (config === undefined) return { programs: {}, ...data };
  const recoveryUs = withFinalReads.includes(config.workload) ? RECOVERY_US : 0;
  const waitUs = recoveryUs > 0 || config.availability ? CLIENT_TIMEOUT_US : 1_000_000;
  return {
    duration: formatDuration(config.time_limit + recoveryUs + waitUs),
    ...(isFaultModel(data['faults']) ? {} : { allowed_faults: {} }),
    ...sectionsOf(config),
    ...data,
  };
}

function sectionsOf(config: MaelstromConfig): Data {
  const programs = [
    ...serversOf(config).map((id) => [id, { run: config.bin }] as const),
    ...maelstromServices.map((id) => [id, { run: SERVICE }] as const),
  ];
  return { programs: Object.fromEntries(programs), workload: { clients: clientCount(config) } };
}

const replaced = {
  programs: 'the node is maelstrom.bin',
  workload: 'the clients are those of maelstrom.workload',
  network_assumptions: 'use maelstrom.latency, and faults',
  consistency_requirement: 'it follows from the workload or from maelstrom.consistency_models',
  random_faults: 'name the kinds under faults: [partition]',
  retry: 'its clients never retry',
  setup: 'its nodes start empty',
  quiet: 'the requests end at maelstrom.time_limit',
};

/** The sections that a shrink must not write, because they follow from another one. */
export function impliedSections({ maelstrom, adapter_workload }: Scenario): string[] {
  if (adapter_workload) return ['workload'];
  return maelstrom ? ['workload', 'network_assumptions'] : [];
}

/** The smallest first. Only nodes that learn their peers from `init` work in any number. */
export function smallerClusters(scenario: Scenario): { edits: Edit[]; gone: string[] }[] {
  const config = scenario.maelstrom;
  // A smaller cluster is less available under the same faults, although the node is correct.
  if (!config || config.availability !== undefined) return [];
  // The requests are drawn for the clients, which stay.
  const { node_count: count, concurrency = count } = config;
  return Array.from({ length: count - 1 }, (_, i) => ({
    edits: setting({ node_count: i + 1, concurrency }, 'maelstrom'),
    gone: serversOf(config).slice(i + 1),
  }));
}

/** Reports sections that conflict with `maelstrom`, and clients that do not exist. */
export function maelstromProblems(raw: Data, config: MaelstromConfig | undefined): Located[] {
  if (config === undefined) return [];
  const implied = sectionsOf(config);
  const sections = Object.entries(replaced).flatMap(([key, remedy]): Located[] =>
    JSON.stringify(raw[key]) === JSON.stringify(implied[key])
      ? []
      : [
          {
            path: [key],
            at: 'key',
            message: `${key} cannot be combined with maelstrom: ${remedy}`,
          },
        ],
  );
  const clients = (config.operations ?? []).flatMap(({ client }, i): Located[] => {
    if (Number(client.slice(1)) <= clientCount(config)) return [];
    const message = `there is no client ${client}: raise concurrency`;
    return [{ path: ['maelstrom', 'operations', i, 'client'], at: 'value', message }];
  });
  return [...sections, ...clients];
}

/** Faults never hit Maelstrom's services, because nodes may assume that they are reliable. */
export function withoutServices(model: FaultModel, programs: ProgramsConfig = {}): FaultModel {
  const entries = Object.entries(model).map(
    ([kind, hosts]) => [kind, hosts.filter((id) => programs[id]?.run !== SERVICE)] as const,
  );
  return Object.fromEntries(entries.filter(([, hosts]) => hosts.length > 0));
}

/** Alternates faults and quiet periods. There is at least one fault; all end by the time limit. */
export function drawNemesis(model: FaultModel, config: MaelstromConfig, draw: Draw): TimedFault[] {
  const kinds = Object.keys(model) as FaultName[];
  const limitMs = Math.floor(config.time_limit / 1000);
  const spanMs = Math.ceil(Math.min(config.nemesis_interval / 500, limitMs / 2));
  const gapMs = () => 1 + draw(Math.max(1, spanMs));
  const faults: TimedFault[] = [];
  for (let atMs = gapMs(); kinds.length > 0 && atMs < limitMs; atMs += gapMs()) {
    const kind = pick(draw, kinds);
    const forMs = Math.min(gapMs(), limitMs - atMs);
    const draft = { kind, who: draw(0x10_0000), atUs: atMs * 1000, forUs: forMs * 1000 };
    faults.push(...entriesOf(draft, model[kind] ?? [], serversOf(config)));
    atMs += forMs;
  }
  return withinLimits(faults);
}
