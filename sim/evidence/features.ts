/** Finds what a test has, so that its reasons and warnings give only the advice that applies. */
import { hasFact, runFact, type Observation, type RunFact, type Tally } from '../engine/index.ts';
import type { FaultName } from '../faults/index.ts';
import type { RunFeatures, TestFeatures } from '../reasons/index.ts';
import { hasPlannedFaults, inFull, mayLie, searchedModelOf } from '../scenario/index.ts';
import type { Scenario } from '../scenario/index.ts';
import { faultsIn } from './injected.ts';
import { outcomesOfRuns, runsByCheck } from './outcomes.ts';
import { timeoutCauses } from './timeouts.ts';

const OF_DISKS = ['wipe', 'destroy', 'corrupt', 'disk'];
/** The roles that Schism gives a class which observes none. */
const NO_ROLES = ['node', 'starting'];

type Field = 'role' | 'quorum' | 'electorates' | 'log';

/** The fields that the running nodes of a class observe, as far as advice names them. */
export function observedFacts(seen: readonly Observation[]): RunFact[] {
  const fields: Record<Field, boolean> = {
    role: seen.some(({ role }) => !NO_ROLES.includes(role)),
    quorum: seen.some(({ quorum }) => quorum !== undefined),
    electorates: seen.some(({ electorates }) => electorates !== undefined),
    log: seen.some(({ log }) => log !== null),
  };
  return Object.entries(fields).flatMap(([field, isObserved]) =>
    isObserved ? [runFact('field-observed', `nodes[].${field}`)] : [],
  );
}

/** Without a tally, those of an exhaustive search, which makes no runs. */
export function runFeatures(given?: Readonly<Tally>): RunFeatures {
  const tally = given ?? {};
  const observes = (field: Field): boolean => hasFact(tally, 'field-observed', `nodes[].${field}`);
  const kinds = Object.keys(faultsIn(tally));
  const search = tally.searched !== undefined;
  const severalRuns = (tally.runs ?? 0) > 1;
  return {
    search,
    exhaustiveSearch: given === undefined,
    runBudget: search || severalRuns,
    severalRuns,
    cutRuns: tally.cut !== undefined,
    excusedStall: Object.keys(runsByCheck(tally, 'excused')).length > 0,
    faults: kinds.length > 0,
    diskFaults: kinds.some((kind) => OF_DISKS.includes(kind)),
    role: observes('role'),
    quorum: observes('quorum'),
    electorates: observes('electorates'),
    raftLog: observes('log'),
  };
}

/** Without a tally, those of an exhaustive search. */
export function featuresOf(scenario: Scenario, given?: Readonly<Tally>): TestFeatures {
  const { network_assumptions: network, cluster_config: cluster, bounds } = scenario;
  const tally = given ?? {};
  const ofRuns = runFeatures(given);
  const hasModel = Object.keys(scenario.allowed_faults ?? {}).length > 0;
  const hasTimeline = scenario.faults.some(({ request }) => request === undefined);
  return {
    ...ofRuns,
    ...clientFeatures(scenario, tally),
    ...timeoutCauses(scenario, tally),
    programs: scenario.programs !== undefined,
    setup: scenario.setup !== undefined,
    oneNode: cluster.nodes === 1,
    leader: cluster.nodes === 1 || tally['class-led'] !== undefined,
    loss: network.loss > 0,
    byzantineNodes: mayLie(network),
    beyondTolerance: scenario.beyond_tolerance,
    schedule: scenario.schedule.length > 0,
    stopAfterSchedule: scenario.after_schedule === 'stop',
    plannedFaults: ofRuns.faults || hasModel || hasTimeline || hasPlannedFaults(scenario),
    faultModel: scenario.allowed_faults !== undefined,
    crashFault:
      asksFor(scenario, 'crash') || scenario.random_faults?.kinds.includes('crashes') === true,
    stopFault: asksFor(scenario, 'stop'),
    breakFault: asksFor(scenario, 'break'),
    byzantineFault: scenario.faults.some(({ byzantine }) => byzantine !== undefined),
    bounds: Object.keys(bounds ?? {}).length > 0,
    epochBound: bounds?.epochs !== undefined,
    requestBound: bounds?.requests !== undefined,
  };
}

/** For a reason about these checks, whose remedy may be to skip them. */
export function featuresWithChecks(
  scenario: Scenario,
  tally: Readonly<Tally>,
  ids: readonly string[],
): TestFeatures & { readonly onlyChecks: boolean } {
  const endings = outcomesOfRuns(tally, 'held', 'violated', 'nothing-to-check', 'undecided');
  const onlyChecks = endings.every(
    ({ invariant, cause }) => ids.includes(invariant) || cause === 'on-demand',
  );
  return { ...featuresOf(scenario, tally), onlyChecks };
}

function clientFeatures(scenario: Scenario, tally: Readonly<Tally>) {
  const { workload, client, adapter_workload: adapter, maelstrom, faults } = scenario;
  const { clients = 0, final_reads: finalReads } = workload ?? {};
  const hasReadyWorkload = adapter !== undefined || maelstrom !== undefined;
  // A state machine makes its own operations.
  const isGenerated = workload !== undefined && clients > 0 && scenario.state_machine === undefined;
  const operations = isGenerated ? inFull(workload.operations) : undefined;
  const usesRegisters =
    operations?.kind === 'register' || (operations?.kind === 'map' && operations.deletes === 0);
  return {
    clients: clients > 0 || client !== undefined || hasReadyWorkload,
    severalClients: clients > 1,
    requests: hasFact(tally, 'fault', 'request') || faults.some(({ request }) => request),
    generatedReads: hasReadyWorkload || (operations?.reads ?? 0) > 0,
    uniqueValues: usesRegisters && operations.values === undefined,
    finalReads: finalReads !== undefined,
  } satisfies Partial<TestFeatures>;
}

/** Whether the timeline has this kind of fault, or the fault model allows it. */
function asksFor(scenario: Scenario, kind: FaultName): boolean {
  const isAllowed = searchedModelOf(scenario)?.[kind] !== undefined;
  return isAllowed || scenario.faults.some((entry) => kind in entry);
}
