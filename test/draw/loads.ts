/**
 * Draws clusters under load. Their bugs need several unusual things at once, which independent
 * draws would hardly ever combine.
 */
import * as fc from 'fast-check';
import { writeEntry, type ProtocolEntry, type Scenario } from '../../sim/scenario/index.ts';
import { factsOf, untoleratedFaults } from '../../sim/scenario/index.ts';
import { STEADY } from './clients.ts';
import { mostly, oneIn, type Keys } from './mostly.ts';
import { clusterOf } from './options.ts';
import { administrationsOf } from './requests.ts';

const { constant, constantFrom, record } = fc;

export interface Load {
  /** Keys of the `workload`. */
  readonly workload: Keys & { readonly clients: number };
  /** Keys of its `operations`, if they have several keys. */
  readonly operations?: Keys;
  /** Keys of `cluster_config`. */
  readonly cluster?: Keys;
  /** Keys of `network_assumptions`. */
  readonly network?: Keys;
  /** Further keys of the scenario, which has no other faults. */
  readonly keys: Keys;
}

/** The clients stop after this many operations in all, so that a run soon comes to its verdict. */
const OPERATIONS = 1000;
/** Each of these makes a text longer, and with it every later event. */
const APPENDS = 300;

export function loadedWorkload({ workload, operations }: Load, drawn: Keys): Keys {
  const { kind } = drawn;
  return {
    ...workload,
    operations: kind === 'register' ? drawn : { ...drawn, ...operations },
    limit: Math.ceil((kind === 'append' ? APPENDS : OPERATIONS) / workload.clients),
  };
}

export function loadsOf(entry: ProtocolEntry, scenario: Scenario): fc.Arbitrary<Load> {
  const untolerated = untoleratedFaults(entry, scenario.options, factsOf(scenario));
  const mayCut = !untolerated.includes('partition');
  return fc.oneof(
    crowds(scenario),
    administered(entry, scenario),
    repairs(scenario, mayCut, !untolerated.includes('duplicate')),
    ...(entry.initialDurable === undefined ? [] : [divergedLogs(scenario)]),
  );
}

/**
 * Many clients. A message may cost so little that only they make queues grow. That is likeliest
 * with two nodes and the default timeouts.
 */
function crowds(scenario: Scenario): fc.Arbitrary<Load> {
  const { nodes: drawn, latencyMs } = clusterOf(scenario);
  return record({
    clients: constantFrom(150, 300, 300),
    isPair: fc.boolean(),
    isFree: oneIn(4),
  }).map(({ clients, isPair, isFree }) => {
    const nodes = isPair ? 2 : drawn.length;
    return {
      workload: { clients, arrivals: { kind: 'closed' } },
      // They would otherwise only wait for each other's locks.
      operations: { keys: 1000 },
      cluster: { nodes, message_cost_ms: isFree ? 0 : latencyMs / (21 * nodes) },
      keys: isPair ? { options: {} } : {},
    };
  });
}

/** The requests about one subject, such as a node, come again and again under steady load. */
function administered(entry: ProtocolEntry, scenario: Scenario): fc.Arbitrary<Load> {
  const { latencyMs } = clusterOf(scenario);
  return administrationsOf(entry, scenario).map((requests) => ({
    workload: { clients: 6, arrivals: STEADY },
    keys: {
      faults: requests.map((request, i) => writeEntry(request, 1000 * latencyMs * (40 + 10 * i))),
    },
  }));
}

/** A node is away under load, and must catch up while half of all messages are duplicated. */
function repairs(scenario: Scenario, mayCut: boolean, mayRepeat: boolean): fc.Arbitrary<Load> {
  const { nodes, latencyMs } = clusterOf(scenario);
  return record({
    clients: constantFrom(6, 30),
    // A leader that is cut off goes on writing, so its log diverges.
    kind: mayCut ? constantFrom('isolate', 'crash') : constant('crash'),
    node: constantFrom('{leader}', ...nodes.slice(-2)),
    duplicate: mayRepeat ? mostly(0.5, 0) : constant(0),
  }).map(({ clients, kind, node, duplicate }) => ({
    workload: { clients, arrivals: { kind: 'closed' } },
    network: { duplicate },
    keys: { faults: [{ at: `${50 * latencyMs}ms`, [kind]: node, for: `${60 * latencyMs}ms` }] },
  }));
}

/** The last node has led many terms, and has replicated nothing. */
function divergedLogs(scenario: Scenario): fc.Arbitrary<Load> {
  const { nodes } = clusterOf(scenario);
  return constantFrom(6, 14, 40).map((terms) => {
    const logOf = (node: string): number[] =>
      Array.from({ length: terms }, (_, i) => (node === nodes.at(-1) ? i + 1 : terms + 1));
    return {
      workload: { clients: 1 },
      network: { duplicate: 0.5 },
      keys: { initial: Object.fromEntries(nodes.map((node) => [node, logOf(node)])) },
    };
  });
}
