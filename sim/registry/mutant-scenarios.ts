/** The mutants as scenarios: each in a small world that has what its error needs. */
import type { MutantEntry, ProtocolEntry, ScenarioInput } from '../scenario/index.ts';

/** Clients that show an error which only clients can notice; more where its script has more. */
const CLIENTS = 2;
const LAST = 5;

/** Errors of time show only to whoever asks, several times, before it has passed. */
const hasty = (workload: object) => ({
  network_assumptions: { latency_ms: 1 },
  workload: {
    ...workload,
    clients: 6,
    arrivals: { kind: 'closed' as const, pause_min: '0ms', pause_max: '1ms' },
  },
});

/**
 * The scenario in which a mutant is searched: as few nodes as it needs, disks at once unless it is
 * about disks, clients only where states alone do not show it. `nodes` makes it larger.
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
    // What replicas owe each other in the end is owed when clients have ended.
    ...(isWeakness ? { limit: LAST } : {}),
  };
  return {
    name: `a search for ${id}: ${description}`,
    protocol: entry.name,
    options: entry.searchOptions?.(needs) ?? {},
    cluster_config: { nodes },
    disk: { sync_ms: needs.includes('disk') ? 0.5 : 0 },
    ...(needsClients ? { workload } : {}),
    ...(needs.includes('clocks') ? hasty(workload) : {}),
    ...(needs.includes('liar') ? { network_assumptions: { byzantine: [liarFor(needs)] } } : {}),
    mutants: [id],
    // What a protocol does not always promise is checked only when it is asked for.
    ...(isWeakness ? { invariants: [...violates] } : {}),
    expect: mutant.control ? 'holds' : 'violates',
  };
}

/** The first primary, for nobody could do more harm; unless it takes a `backup`: the next one. */
function liarFor(needs: readonly string[]): string {
  return needs.includes('backup') ? 'n2' : 'n1';
}

/** Clients of a register neither add nor delete. */
function operationsNeeded(needs: readonly string[]) {
  if (needs.includes('counter')) return 'counter' as const;
  return needs.includes('deletes') ? ({ kind: 'map', keys: 2, deletes: 0.2 } as const) : undefined;
}

/** What is counted has to be countable. */
function operationsFor(violates: readonly string[]): 'append' | 'register' {
  return violates.includes('history/exactly-once') ? 'append' : 'register';
}

/** The scenario that performs a mutant's script and stops; null when it has none. */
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

/** Three nodes, or five when the error needs more than three to show; one where others hide it. */
function nodesFor({ minNodes, needs }: MutantEntry, { lies }: ProtocolEntry): number {
  if (needs.includes('alone')) return 1;
  // A protocol for liars is made for 3f + 1 nodes: one more makes its quorums overlap by more.
  if (lies !== undefined) return minNodes;
  return minNodes <= 3 ? 3 : Math.max(5, minNodes);
}

/** A script is about one invariant: others may see its error earlier. */
function watched([first]: readonly string[]): Partial<ScenarioInput> {
  // That handlers throw is no invariant that could be chosen.
  return first === undefined || first.startsWith('protocol/') ? {} : { invariants: [first] };
}
