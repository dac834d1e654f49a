/** Builds a small scenario for each mutant, with just what its bug needs. */
import type { MutantEntry, ProtocolEntry, ScenarioInput } from '../../scenario/index.ts';

/** The number of clients for bugs that only clients can observe. A script may ask for more. */
const CLIENTS = 2;
const OPERATION_LIMIT = 5;

/** Clock bugs show only within a short window, so use many fast clients. */
const fastClients = (workload: object) => ({
  network_assumptions: { latency_ms: 1 },
  workload: {
    ...workload,
    clients: 6,
    arrivals: { kind: 'closed' as const, pause_min: '0ms', pause_max: '1ms' },
  },
});

/**
 * The scenario in which a mutant is searched. It has as few nodes as possible, unless `nodes` is
 * given. Disks sync instantly unless the bug involves them, and there are clients only if the bug
 * needs them.
 */
export function mutantScenario(
  mutant: MutantEntry,
  entry: ProtocolEntry,
  nodes = nodesFor(mutant, entry),
): ScenarioInput {
  const { id, description, needs, violates, script } = mutant;
  const needsClients =
    needs.includes('clients') || violates.some((invariant) => invariant.startsWith('history/'));
  const isWeakness = entry.unpromised?.some(({ id }) => violates.includes(id)) === true;
  const workload = {
    clients: Math.max(CLIENTS, script?.clients ?? 0),
    operations: entry.operations ?? operationsNeeded(needs) ?? operationsFor(violates),
    // Convergence is checked only after the clients have finished.
    ...(isWeakness ? { limit: OPERATION_LIMIT } : {}),
  };
  return {
    name: `a search for ${id}: ${description}`,
    protocol: entry.name,
    options: entry.searchOptions?.(needs) ?? {},
    cluster_config: { nodes },
    disk: { sync_ms: needs.includes('disk') ? 0.5 : 0 },
    ...(needsClients ? { workload } : {}),
    ...(needs.includes('clocks') ? fastClients(workload) : {}),
    ...(needs.includes('liar')
      ? { network_assumptions: { byzantine: [byzantineNodeFor(needs)] } }
      : {}),
    mutants: [id],
    // Invariants that the protocol does not always guarantee must be requested explicitly.
    ...(isWeakness ? { invariants: [...violates] } : {}),
    expect: mutant.control ? 'holds' : 'violates',
  };
}

/**
 * The Byzantine node is the first primary, which can do the most harm, unless the bug needs a
 * backup.
 */
function byzantineNodeFor(needs: readonly string[]): string {
  return needs.includes('backup') ? 'n2' : 'n1';
}

/** The default register workload has no increments or deletes. */
function operationsNeeded(needs: readonly string[]) {
  if (needs.includes('counter')) return 'counter' as const;
  return needs.includes('deletes') ? ({ kind: 'map', keys: 2, deletes: 0.2 } as const) : undefined;
}

/** Exactly-once needs operations whose effects can be counted. */
function operationsFor(violates: readonly string[]): 'append' | 'register' {
  return violates.includes('history/exactly-once') ? 'append' : 'register';
}

/** The scenario that runs a mutant's script and stops, or null if it has no script. */
export function scriptScenario({
  id,
  script,
  violates,
  ...mutant
}: MutantEntry): ScenarioInput | null {
  if (script === undefined) return null;
  return {
    name: `the script of ${id}: ${mutant.description}`,
    protocol: mutant.protocol,
    options: script.options ?? {},
    cluster_config: { nodes: script.nodes },
    disk: { sync_ms: script.syncMs ?? 0 },
    network_assumptions: {
      ...(script.latencyMs === undefined ? {} : { latency_ms: script.latencyMs }),
      ...(script.liars === undefined ? {} : { byzantine: [...script.liars] }),
    },
    ...(script.clients === undefined
      ? {}
      : { workload: { clients: script.clients, operations: operationsFor(violates) } }),
    ...(script.faults === undefined ? {} : { faults: [...script.faults] }),
    mutants: [id],
    seed: script.seed ?? 1,
    ...watched(violates),
    schedule: [...script.steps],
    after_schedule: 'stop',
    expect: 'violates',
  };
}

/** Three nodes by default, five if the bug needs more, and one if other nodes would hide it. */
function nodesFor({ minNodes, needs }: MutantEntry, { lies }: ProtocolEntry): number {
  if (needs.includes('alone')) return 1;
  // BFT protocols are designed for exactly 3f + 1 nodes. An extra node enlarges the quorum overlap.
  if (lies !== undefined) return minNodes;
  return minNodes <= 3 ? 3 : Math.max(5, minNodes);
}

/** A script targets one invariant. Others might detect the bug earlier and end the run. */
function watched([first]: readonly string[]): Partial<ScenarioInput> {
  // `protocol/…` violations, such as exceptions, are always checked and cannot be selected.
  return first === undefined || first.startsWith('protocol/') ? {} : { invariants: [first] };
}
