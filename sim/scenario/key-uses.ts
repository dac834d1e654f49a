/** For which kinds of nodes each key of a scenario has an effect. */
import type { FaultedNodes } from '../faults/index.ts';
import { MODULE_PATH } from '../support/values/index.ts';
import { mayLie } from './byzantine.ts';
import { CLIENT } from './phases.ts';
import { scenarioSchema, type Scenario } from './schema/scenario.ts';

const PROTOCOLS = ['built-in', 'module', 'class', 'compiled'] as const;
const PROCESSES = ['programs', 'adapter', 'maelstrom'] as const;
const ALL = [...PROTOCOLS, ...PROCESSES];
const WITH_PHASES = ['programs', 'adapter'] as const;
const NOT_MAELSTROM = [...PROTOCOLS, ...WITH_PHASES];

/** `adapter`: programs under a ready workload, also that of replicas. */
export type KindOfNodes = (typeof ALL)[number];

/** The keys of these sections differ in their use, so each has its own row. */
type Section = 'cluster_config' | 'network_assumptions' | 'disk';

export type ScenarioKey =
  | Exclude<keyof typeof scenarioSchema.shape, Section>
  | { [One in Section]: `${One}.${keyof Scenario[One] & string}` }[Section];

/** With any other kind, the key is refused by the checks of the scenario, or gets a warning. */
export const keyUses: Readonly<Record<ScenarioKey, readonly KindOfNodes[]>> = {
  name: ALL,
  description: ALL,
  lesson: ALL,

  protocol: PROTOCOLS,
  total_outages: PROTOCOLS,
  extra_faults: PROTOCOLS,
  options: PROTOCOLS,
  state_machine: ['built-in'],
  mutants: ['built-in', 'module'],
  initial: ['built-in', 'module'],
  problem_type: ALL,

  program: WITH_PHASES,
  programs: WITH_PHASES,
  compose: WITH_PHASES,
  maelstrom: ['maelstrom'],
  machine: PROCESSES,
  describe: PROCESSES,
  setup: WITH_PHASES,

  'cluster_config.nodes': [...PROTOCOLS, 'programs', 'maelstrom'],
  'cluster_config.failure_tolerance': ALL,
  'cluster_config.regions': ALL,
  'cluster_config.message_cost_ms': ALL,
  'network_assumptions.latency_ms': NOT_MAELSTROM,
  'network_assumptions.region_latency_ms': NOT_MAELSTROM,
  'network_assumptions.shape': NOT_MAELSTROM,
  'network_assumptions.spread': NOT_MAELSTROM,
  'network_assumptions.loss': NOT_MAELSTROM,
  'network_assumptions.duplicate': NOT_MAELSTROM,
  'network_assumptions.fifo': NOT_MAELSTROM,
  'network_assumptions.partition_probability': NOT_MAELSTROM,
  'network_assumptions.byzantine': NOT_MAELSTROM,
  'network_assumptions.random_lies': NOT_MAELSTROM,
  'network_assumptions.shared_messages': ['module'],
  'disk.sync_ms': ALL,
  'disk.synced_start': WITH_PHASES,

  workload: [...PROTOCOLS, 'adapter'],
  adapter_workload: ['adapter'],
  retry: PROTOCOLS,
  client: ['programs'],
  clients: ['programs'],
  load: ['programs'],

  seed: ALL,
  duration: ALL,
  max_events: ALL,
  quiet: WITH_PHASES,
  recovery_time: ALL,
  schedule: ALL,
  after_schedule: ALL,
  faults: ALL,
  allowed_faults: ALL,
  random_faults: [...PROTOCOLS, 'programs'],
  bounds: PROTOCOLS,
  beyond_tolerance: ALL,

  always: ALL,
  eventually: ALL,
  sometimes: ALL,
  shows: ALL,
  consistency_requirement: [...PROTOCOLS, 'programs'],
  checks: PROCESSES,
  invariants: ALL,
  skip: ALL,
  known: ALL,
  expect: ALL,
  strict: ALL,
  checked_until: ALL,
  early_warnings: ALL,
  independent_of_time: ALL,

  // Schism writes these.
  test: ALL,
  advised: ALL,
  outages: ALL,
  usual_run: ALL,
  slow_nodes: ALL,
  stop_at_warning: ALL,
  default_clients: ALL,
  calls: ['programs'],
  kept_requests: PROCESSES,
};

export type UnusedKey = { readonly key: ScenarioKey } & (
  | { readonly kind: KindOfNodes }
  | { readonly without: ScenarioKey }
  | { readonly beside: ScenarioKey }
);

/** The keys of a valid scenario that can have no effect. */
export function unusedKeys(scenario: Scenario): UnusedKey[] {
  const kind = kindOf(scenario);
  // Only its code tells a class from a protocol's module.
  const mayUse = (one: KindOfNodes): boolean =>
    one === kind || (one === 'class' && kind === 'module');
  return (Object.keys(keyUses) as ScenarioKey[]).flatMap((key): UnusedKey[] => {
    if (!isStated(scenario, key)) return [];
    if (!keyUses[key].some(mayUse)) return [{ key, kind }];
    // On its own, `program` has become `programs`.
    if (key === 'program') return [{ key, beside: 'programs' }];
    const beside = key === 'total_outages' ? keyAgainstOutages(scenario) : null;
    if (beside !== null) return [{ key, beside }];
    const without = neededBy(key, kind);
    return without === null || isStated(scenario, without) ? [] : [{ key, without }];
  });
}

/** The key that rules out the outages for which the scenario asks. */
function keyAgainstOutages(scenario: Scenario): ScenarioKey | null {
  if (scenario.total_outages !== true) return null;
  if (scenario.allowed_faults !== undefined)
    return scenario.drawsFaults ? 'faults' : 'allowed_faults';
  return mayLie(scenario.network_assumptions) ? 'network_assumptions.byzantine' : null;
}

function neededBy(key: ScenarioKey, kind: KindOfNodes): ScenarioKey | null {
  if (key === 'load' || key === 'calls') return 'client';
  // For a user's code, a problem only makes a requirement of the tolerance.
  return key === 'problem_type' && kind !== 'built-in' ? 'cluster_config.failure_tolerance' : null;
}

function kindOf({ maelstrom, adapter_workload, programs, protocol }: Scenario): KindOfNodes {
  if (maelstrom !== undefined) return 'maelstrom';
  if (programs !== undefined) {
    const hasClients = Object.values(programs).some(({ run }) => run === CLIENT);
    return adapter_workload !== undefined && hasClients ? 'adapter' : 'programs';
  }
  if (protocol.endsWith('.wasm')) return 'compiled';
  return MODULE_PATH.test(protocol) ? 'module' : 'built-in';
}

const NODE_TYPES: Readonly<Record<KindOfNodes, FaultedNodes['type']>> = {
  'built-in': 'protocol',
  module: 'protocol',
  class: 'class',
  compiled: 'compiled',
  programs: 'programs',
  adapter: 'programs',
  maelstrom: 'maelstrom',
};

/** The nodes as faults see them. Only its code tells a class from a protocol's module. */
export function faultSubjectOf(scenario: Scenario, isClass: boolean): FaultedNodes {
  const type = isClass ? 'class' : NODE_TYPES[kindOf(scenario)];
  return { type, isFifo: scenario.network_assumptions.fifo };
}

let defaults: Scenario | undefined;

/** Whether the key has another value than loading gives it. */
function isStated(scenario: Scenario, key: ScenarioKey): boolean {
  if (scenario.maelstrom !== undefined && (key === 'programs' || key === 'workload')) return false;
  if (scenario.programs !== undefined && key === 'cluster_config.nodes') return false;
  defaults ??= scenarioSchema.parse({ protocol: 'programs', cluster_config: { nodes: 1 } });
  return JSON.stringify(valueAt(scenario, key)) !== JSON.stringify(valueAt(defaults, key));
}

function valueAt(scenario: Scenario, key: ScenarioKey): unknown {
  const [section, field] = key.split('.') as [keyof Scenario, string?];
  const value = scenario[section];
  return field === undefined ? value : Reflect.get(value as object, field);
}
