/** Converts a validated scenario to a world configuration. The conversion is pure. */
import { knownEntriesOf } from '../known.ts';
import {
  type AnyProtocol,
  type ClientProtocol,
  type HistorySink,
  type Invariant,
  isOfUser,
  type Limits,
  type NetworkConfig,
  nodeName,
  type PrefixStep,
  type WorldConfig,
} from '../../engine/index.ts';
import { createAdversary, performFault, withTimeline } from '../../faults/index.ts';
import type { Fault } from '../../faults/index.ts';
import { Recorder } from '../../history/index.ts';
import type { Catalogue, ProtocolEntry } from '../catalogue.ts';
import { clientsOf } from './clients.ts';
import { tellingOfExpiry } from './expired-sessions.ts';
import { factsOf } from './facts.ts';
import { liarsIn, mayLie } from '../byzantine.ts';
import { namesLosses } from '../fault-model.ts';
import { peersOf } from '../peers.ts';
import type { Names } from '../schema/nodes.ts';
import { hostNames } from '../schema/programs.ts';
import type { Scenario } from '../schema/scenario.ts';
import { ppm } from '../../support/values/index.ts';
import { initialOf } from './initial.ts';
import { chosenIds, knownInvariants } from '../requirements.ts';
import { parseStep, type ScriptStep } from '../schema/script-grammar.ts';
import { directorOfSchedule, stallExcuseOf } from './schedule-director.ts';
import { scriptSteps } from './script.ts';
import { showsOf } from './shows.ts';
import { checkSize } from './size-limit.ts';
import { directorOf, drawnTimeline, faultModelOf } from './timeline.ts';
import { faultOf, plannedFaults, randomFaultsEnd } from './timeline.ts';

/** One expected outcome for all invariants, or one for each named invariant. */
export type Expectation =
  | { readonly type: 'all'; readonly outcome: 'holds' | 'violates' }
  | { readonly type: 'each'; readonly of: ReadonlyMap<string, 'holds' | 'violates'> };

export interface Prepared {
  readonly scenario: Scenario;
  readonly entry: ProtocolEntry;
  readonly world: WorldConfig;
  /** The schedule, which `runPrefix` performs before anything else. */
  readonly prefix: readonly PrefixStep[];
  /** The steps of `prefix` as data, for error messages. */
  readonly steps: readonly ScriptStep[];
  /** Whether the run continues after the schedule. */
  readonly continues: boolean;
  readonly limits: Limits;
  readonly expectation: Expectation;
  /** The ids of invariants that the scenario asks for by name. */
  readonly named: ReadonlySet<string>;
}

export interface PrepareOptions {
  /** The seed of the run; it overrides the scenario's own. */
  readonly seed: string;
  readonly catalogue: Catalogue;
  /** Records the client history. Null disables recording. Default: a new `Recorder`. */
  readonly history?: HistorySink | null;
  /** Freezes messages in flight, to detect a handler that mutates one. */
  readonly careful?: boolean;
}

/** The scenario must come from `loadScenario` with the same catalogue. */
export function prepare(scenario: Scenario, options: PrepareOptions): Prepared {
  const { catalogue, seed, history = new Recorder(), careful = false } = options;
  const entry = catalogue.protocols.get(scenario.protocol);
  if (entry === undefined) throw new Error(`there is no protocol ${scenario.protocol}`);
  const { protocol, protocolOptions, client } = codeOf(scenario, entry, catalogue);
  const steps = stepsOf(scenario, entry.hosts);
  const checked = invariantsOf(scenario, entry, catalogue);
  const director =
    withTimeline(directorOf(scenario), drawnTimeline({ scenario, entry }, seed)) ??
    directorOfSchedule(scenario, entry, checked.invariants, steps);
  const { programs, allowed_faults: stated, kept_requests: keptRequests } = scenario;
  const machine = entry.nodeKind?.machine?.(scenario, seed);
  const maskSecrets = entry.nodeKind?.maskSecrets;
  const known = knownEntriesOf(scenario).map((one) => {
    const numbered = entry.invariants.filter(({ sharedId }) => sharedId === one.invariant);
    return { ...one, maskSecrets, numbered: numbered.map(({ id }) => id) };
  });
  const { message_cost_ms: costMs } = scenario.cluster_config;
  const prepared: Prepared = {
    scenario,
    entry,
    world: {
      seed,
      protocol,
      options: machine ? { ...machine, ...(keptRequests && { keptRequests }) } : protocolOptions,
      nodes: scenario.cluster_config.nodes,
      ...(entry.hosts === undefined ? {} : { hosts: entry.hosts }),
      clients: client === null ? null : clientsOf(scenario, client, history),
      network: networkOf(scenario),
      disk: {
        syncUs: Math.round(scenario.disk.sync_ms * 1000),
        ...(scenario.disk.synced_start && { hasSyncedStart: true }),
        ...(protocol.isClass && { syncsSingly: true }),
      },
      ...(costMs !== undefined && { messageCostUs: Math.round(costMs * 1000) }),
      ...(plannedFaults(scenario).length > 0 && { randomFaultsUntilUs: randomFaultsEnd(scenario) }),
      ...checked,
      ...(known.length > 0 && { known }),
      lastsUs: scenario.duration,
      maxEvents: scenario.max_events,
      ...(scenario.quiet !== undefined && { quietUs: scenario.quiet }),
      ...(scenario.recovery_time !== undefined && { recoveryUs: scenario.recovery_time }),
      ...(scenario.checked_until && { checkedUntil: scenario.checked_until }),
      ...(scenario.stop_at_warning && { stopsAtWarning: scenario.stop_at_warning }),
      ...(scenario.bounds && { bounds: scenario.bounds }),
      ...(scenario.shows && { shows: showsOf(scenario.shows) }),
      ...pausableIn(scenario, entry),
      ...(replacesNoMachine(scenario, entry, steps) && { replacesNoMachine: true }),
      ...(programs && { peersOf: (host) => peersOf(host, programs, namesLosses(stated)) }),
      ...sizeCheckOf(scenario, entry, catalogue),
      excusesStall: stallExcuseOf(scenario),
      performFault,
      director,
      adversary: mayLie(scenario.network_assumptions)
        ? createAdversary({
            ...liarsIn(scenario),
            isBeyondTolerance: scenario.beyond_tolerance,
            own: entry.lies ?? null,
          })
        : null,
      initialDurable: initialOf(scenario, entry, protocolOptions),
      careful,
      ...(isOfUser(protocol) && { copiesMessages: true }),
    },
    prefix: afterStartup(entry, scriptSteps(steps, scenario.duration)),
    steps,
    continues: scenario.after_schedule === 'continue',
    limits: { untilUs: scenario.duration, maxEvents: scenario.max_events },
    expectation: expectationOf(scenario),
    named: namedIn(scenario),
  };
  const world = entry.configure?.(prepared.world, scenario);
  return world === undefined ? prepared : { ...prepared, world };
}

interface Code {
  readonly protocol: AnyProtocol;
  readonly protocolOptions: unknown;
  readonly client: ClientProtocol | null;
}

/** What the nodes and the clients of the scenario run. */
function codeOf(scenario: Scenario, entry: ProtocolEntry, catalogue: Catalogue): Code {
  const protocol = entry.create(scenario.mutants);
  const protocolOptions = entry.options(scenario.options, factsOf(scenario), scenario.mutants);
  const client =
    entry.client?.(protocolOptions, scenario.mutants) ?? protocol.client ?? catalogue.defaultClient;
  return { protocol, protocolOptions, client };
}

/** The first step also waits for the programs, so that steps keep their numbers in messages. */
function afterStartup({ awaitReady }: ProtocolEntry, steps: PrefixStep[]): PrefixStep[] {
  if (awaitReady === undefined) return steps;
  const [first, ...rest] = steps;
  const waitFirst: PrefixStep = (world) => {
    awaitReady(world);
    return world.violation === null ? (first?.(world) ?? null) : null;
  };
  return [waitFirst, ...rest];
}

function sizeCheckOf(
  scenario: Scenario,
  { allToAll }: ProtocolEntry,
  catalogue: Catalogue,
): Pick<WorldConfig, 'checkSize'> {
  if (allToAll === undefined) return {};
  const worldOf = (small: Scenario, seed: string): WorldConfig =>
    prepare(small, { seed, catalogue }).world;
  return { checkSize: () => checkSize(scenario, allToAll, worldOf) };
}

function pausableIn(scenario: Scenario, { hosts }: ProtocolEntry): Pick<WorldConfig, 'pausable'> {
  const model = faultModelOf(scenario);
  if (model === null || scenario.slow_nodes === true) return {};
  const isPausable = (_: unknown, i: number) =>
    model.pause?.includes(hosts?.[i] ?? nodeName(i)) === true;
  return { pausable: Array.from({ length: scenario.cluster_config.nodes }, isPausable) };
}

/** An empty replacement is a wipe. A protocol with `promises` gets one only if a scenario asks. */
function replacesNoMachine(
  scenario: Scenario,
  entry: ProtocolEntry,
  steps: readonly ScriptStep[],
): boolean {
  const kinds = [...Object.keys(faultModelOf(scenario) ?? {}), ...(scenario.extra_faults ?? [])];
  if (entry.promises === undefined || kinds.includes('wipe')) return false;
  if (kinds.includes('destroy')) return true;
  const scripted = steps.flatMap((step) => (step.type === 'fault' ? step.fault : []));
  const stated = [...scenario.faults.map(faultOf), ...scripted];
  const healsNodes = stated.some(
    (one) => one.kind === 'heal' && (one.what === 'all' || one.what === 'nodes'),
  );
  return !healsNodes && stated.some(({ kind }) => kind === 'destroy');
}

export function networkOf(scenario: Scenario): NetworkConfig {
  const { network_assumptions: network, cluster_config: cluster, workload } = scenario;
  const { regions } = cluster;
  const config = {
    latencyUs: Math.round(network.latency_ms * 1000),
    shape: network.shape,
    spread: Math.round(network.spread * 1000),
    lossPpm: ppm(network.loss),
    duplicatePpm: ppm(network.duplicate),
    fifo: network.fifo,
  };
  if (regions === undefined) return { ...config, regions: null, regionLatencyUs: null };
  const matrix = network.region_latency_ms ?? {};
  const between = (from: string, to: string) =>
    Math.round((matrix[from]?.[to] ?? matrix[to]?.[from] ?? network.latency_ms) * 1000);
  const names = [...new Set(regions)];
  const inTurn = (count: number) =>
    Array.from({ length: count }, (_, i) => names.indexOf(regions[i % regions.length] as string));
  return {
    ...config,
    regions: [...inTurn(cluster.nodes), ...inTurn(workload?.clients ?? 0)],
    regionLatencyUs: names.map((from) => names.map((to) => between(from, to))),
    regionNames: names,
  };
}

/** An `expect` that names only the shared id is about a violation of either invariant. */
function asExpected(invariant: Invariant, { expect }: Scenario): Invariant {
  const { id, sharedId = id } = invariant;
  const isShared = typeof expect === 'object' && sharedId in expect && !(id in expect);
  return isShared ? { ...invariant, id: sharedId } : invariant;
}

/** The further checks that a protocol keeps are about features which a run need not use. */
function isOfFeature(invariant: Invariant, entry: ProtocolEntry): boolean {
  return entry.promises !== undefined && entry.unpromised?.includes(invariant) === true;
}

function invariantsOf(
  scenario: Scenario,
  entry: ProtocolEntry,
  catalogue: Catalogue,
): Pick<WorldConfig, 'invariants' | 'skipped' | 'named'> {
  const chosen = chosenIds(scenario, entry, catalogue);
  const named = namedIn(scenario);
  const known = knownInvariants(entry, catalogue);
  const invariants = known
    .filter(({ id }) => chosen.includes(id))
    .map((one) => tellingOfExpiry(asExpected(one, scenario)))
    .map((one) => {
      const isOnDemand = !named.has(one.id) && (one.isOnDemand === true || isOfFeature(one, entry));
      return isOnDemand === (one.isOnDemand ?? false) ? one : { ...one, isOnDemand };
    });
  // A user's shared monitor may check all of its invariants, whichever of them it was given.
  const isShared = ({ together }: Invariant): boolean =>
    together !== undefined && invariants.some((one) => one.together === together);
  const leftOut = known.filter((one) => !chosen.includes(one.id) && isShared(one));
  const skipped = [...(scenario.skip ?? []), ...leftOut.map(({ id }) => id)];
  return { invariants, skipped, named };
}

/** The faults that the steps of a valid schedule inject. */
export function scheduledFaults(scenario: Scenario): Fault[] {
  const hosts = scenario.programs && hostNames(scenario.programs);
  return stepsOf(scenario, hosts).flatMap((step): Fault[] => {
    if (step.type === 'duplicate') return [{ kind: 'repeat', message: step.event }];
    return step.type === 'fault' ? [step.fault] : [];
  });
}

function stepsOf(scenario: Scenario, hosts: ProtocolEntry['hosts']): ScriptStep[] {
  const names: Names = {
    nodes: scenario.cluster_config.nodes,
    hosts,
    regions: scenario.cluster_config.regions ?? [],
    clients: scenario.workload?.clients ?? 0,
  };
  return scenario.schedule.map((step) => {
    if (typeof step !== 'string') return { type: 'fault', fault: faultOf(step) };
    const parsed = parseStep(step, names);
    if (typeof parsed === 'string') throw new Error(`unchecked step "${step}": ${parsed}`);
    return parsed;
  });
}

function namedIn({ invariants = [], consistency_requirement, expect }: Scenario): Set<string> {
  const level = consistency_requirement === undefined ? [] : [`history/${consistency_requirement}`];
  return new Set([
    ...invariants,
    ...level,
    ...(typeof expect === 'string' ? [] : Object.keys(expect)),
  ]);
}

export function expectationOf({ expect }: Scenario): Expectation {
  if (expect === 'standstill') return { type: 'all', outcome: 'holds' };
  if (typeof expect === 'string') return { type: 'all', outcome: expect };
  return { type: 'each', of: new Map(Object.entries(expect)) };
}
