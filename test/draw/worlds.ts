/** Draws scenarios of a built-in protocol that check all that it promises there, and nothing else. */
import * as fc from 'fast-check';
import { isEventual, latencyShapes, nodeName, type AnyProtocol } from '../../sim/engine/index.ts';
import { faultNames, PROGRESS, type FaultName } from '../../sim/faults/index.ts';
import { draftOf, subject, tryChanged, type Subject } from '../../sim/load/run/index.ts';
import { chosenIds, factsOf, promisesOf, setting } from '../../sim/scenario/index.ts';
import type { ProtocolEntry, ScenarioInput } from '../../sim/scenario/index.ts';
import { operationKinds, workloadConfig } from '../../sim/scenario/schema/clients.ts';
import { drawn, type Cluster } from './options.ts';

const { constant, constantFrom, record } = fc;

/** Usually the first value, and otherwise one of the others. */
const mostly = <Value>(usual: Value, ...others: Value[]) =>
  fc.oneof({ weight: 2, arbitrary: constant(usual) }, constantFrom(...others));

const clusters: fc.Arbitrary<Cluster> = record({
  nodes: constantFrom(1, 2, 3, 3, 3, 4, 4, 4, 5, 5, 6, 7).map((count) =>
    Array.from({ length: count }, (_, i) => nodeName(i)),
  ),
  latencyMs: mostly(10, 1, 3, 40, 100),
});

const networks = record({
  shape: mostly('uniform', ...latencyShapes),
  loss: mostly(0, 0, 0.02, 0.1),
  duplicate: mostly(0, 0, 0.05, 0.2),
  fifo: mostly(false, true, false),
  partition_probability: mostly(0, 0, 0, 0.2),
});

const retries = mostly<object>(
  {},
  { max_attempts: 1 },
  { avoid_ms: 500 },
  { attempt_timeout_ms: 50 },
  { initial_delay_ms: 5 },
);

const arrivals = mostly<object>(
  { kind: 'closed' },
  { kind: 'closed', pause_min: '0ms', pause_max: '1ms' },
  { kind: 'poisson', per_second: 20 },
);

/** Valid scenarios of this protocol. The search of a scenario without `faults` has its own. */
export function worldsOf(
  entry: ProtocolEntry,
  mutants: readonly string[] = [],
): fc.Arbitrary<Subject> {
  const worlds = clusters.chain((cluster) =>
    record({
      cluster: constant(cluster),
      mutants: constant(mutants),
      options: drawn(entry.optionsSchema, cluster) as fc.Arbitrary<Record<string, unknown>>,
      network: networks,
      syncMs: mostly(0.5, 0, 5, 20),
      retry: retries,
      hasLiars: fc.boolean(),
      clients: constantFrom(0, 1, 2, 2, 3, 3, 6),
      arrivals,
      operations: operationsIn(cluster),
      faults: fc.option(fc.subarray([...faultNames], { minLength: 1, maxLength: 8 }), { freq: 2 }),
    }),
  );
  return worlds
    .map((world) => scenarioOf(entry, world))
    .filter((scenario): scenario is Subject => scenario !== null);
}

type Kind = (typeof operationKinds)[number];

/** One drawn mix of each kind of operations, and the kind for a protocol that takes any. */
function operationsIn(cluster: Cluster) {
  const [, mixes] = workloadConfig.shape.operations.unwrap().options;
  const each = mixes.options.map((mix) => drawn(mix, cluster) as fc.Arbitrary<{ kind: Kind }>);
  return record({ mixes: fc.tuple(...each), anyKind: constantFrom('register', ...operationKinds) });
}

interface World {
  readonly cluster: Cluster;
  readonly mutants: readonly string[];
  readonly options: Record<string, unknown>;
  readonly network: object;
  readonly syncMs: number;
  readonly retry: object;
  readonly hasLiars: boolean;
  readonly clients: number;
  readonly arrivals: object;
  readonly operations: { readonly mixes: readonly { kind: Kind }[]; readonly anyKind: Kind };
  readonly faults: readonly FaultName[] | null;
}

/** A timed run of a busy cluster would otherwise take the effort of a whole draw. */
const MOST_EVENTS = 20_000;

/** Without unique values, each operation that has no reply doubles the cost of a history's check. */
const FEW_OPERATIONS = 18;

/** Sessions expire by the leader's clock, so a jump beyond their window lets a retry run twice. */
const LONG_SESSIONS = setting({ dedup_window_seconds: 1_000_000 }, 'retry', 'idempotency');

/** Null if the scenario is refused, or if nothing is promised in it. */
function scenarioOf(entry: ProtocolEntry, world: World): Subject | null {
  const { cluster, options, syncMs, retry, clients, operations } = world;
  const protocol = entry.create([]);
  const toleratesLies = entry.invariants.some((one) => isEventual(one) && one.correctOnly === true);
  const network = {
    latency_ms: cluster.latencyMs,
    ...(protocol.assumesSynchrony !== true && world.network),
    ...(toleratesLies && world.hasLiars && { byzantine: true }),
  };
  const plain = validOrNull({
    protocol: entry.name,
    cluster_config: { nodes: cluster.nodes.length },
    options,
    network_assumptions: network,
    disk: { sync_ms: syncMs },
    retry,
    max_events: MOST_EVENTS,
    ...(world.mutants.length > 0 && { mutants: [...world.mutants] }),
  });
  if (plain === null) return null;
  const anyKind = entry.consistency === 'nothing' ? 'register' : operations.anyKind;
  const kind = entry.operationsFor?.(options, []) ?? entry.operations ?? anyKind;
  const mix = operations.mixes.find((one) => one.kind === kind);
  const repeatsValues = kind === 'bank' || kind === 'counter' || 'values' in Object(mix);
  const limit = repeatsValues && { limit: Math.ceil(FEW_OPERATIONS / Math.max(clients, 1)) };
  const workload = { clients, operations: mix, arrivals: world.arrivals, ...limit };
  const faults = world.faults?.filter(toleratedIn(plain, entry, protocol)) ?? [];
  const edits = setting({
    ...(clients > 0 && { workload: workload }),
    ...(faults.length > 0 && { faults }),
  });
  const whole = tryChanged(plain, [
    ...edits,
    ...(faults.includes('clock-bump') ? LONG_SESSIONS : []),
  ]);
  return whole && checkingPromises(whole, entry);
}

function validOrNull(scenario: ScenarioInput): Subject | null {
  try {
    return subject(scenario);
  } catch (error) {
    if (String(error).includes('the scenario cannot be used')) return null;
    throw error;
  }
}

/** No protocol survives a node that loses or changes what it has synced. */
const OF_SYNCED_DATA: readonly FaultName[] = ['wipe', 'corrupt', 'destroy', 'torn-write'];
/** A search keeps the drift of clocks within a lease's bound only if it has no fault model. */
const OF_CLOCKS: readonly FaultName[] = ['clock', 'clock-bump', 'clock-strobe', 'clock-drift'];
const WITHOUT_DELAY: readonly FaultName[] = ['crash', 'kill'];

/** A kind of fault is tolerated unless something here says otherwise, so a new kind is drawn. */
function toleratedIn({ scenario }: Subject, entry: ProtocolEntry, protocol: AnyProtocol) {
  const facts = factsOf(scenario);
  const hasLease =
    (protocol.driftBoundPpm?.(entry.options(scenario.options, facts, [])) ?? null) !== null;
  const excluded = [...OF_SYNCED_DATA, ...(hasLease ? OF_CLOCKS : [])];
  return (kind: FaultName): boolean =>
    !excluded.includes(kind) &&
    (protocol.assumesSynchrony !== true || WITHOUT_DELAY.includes(kind));
}

/** Lists every promised invariant, also those that users get only on request. */
function checkingPromises(given: Subject, entry: ProtocolEntry): Subject | null {
  const { scenario, catalogue } = given;
  const promises = promisesOf(entry, scenario.options, factsOf(scenario));
  const hasClients = scenario.workload !== undefined;
  const ofHistory = promises.isWeakened
    ? [`history/${promises.consistency}`].filter((id) => hasClients && id !== 'history/nothing')
    : chosenIds(scenario, entry, catalogue).filter((id) => id.startsWith('history/'));
  const progress = promises.progress && entry.promisesProgress === true ? [PROGRESS] : [];
  const invariants = [...promises.invariants, ...progress, ...ofHistory];
  if (invariants.length === 0) return null;
  // The requirement adds the final reads that its check needs.
  const isEventualStore = hasClients && promises.consistency === 'eventual';
  const requirement = isEventualStore && { consistency_requirement: 'eventual' };
  return subject(draftOf(given).with(setting({ invariants, ...requirement })).text);
}
