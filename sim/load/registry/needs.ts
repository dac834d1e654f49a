/** What a scenario must have before its runs can show a mutant or an option. */
import { clientsAreServed, coreMakesProgress } from '../../progress/index.ts';
import {
  checksOnlyListed,
  chosenIds,
  countsEffects,
  DEFAULT_CLIENTS,
  factsOf,
  inFull,
  knownInvariants,
  mayLie,
  promisesOf,
} from '../../scenario/index.ts';
import type { MutantEntry, ProtocolEntry, Scenario, ScenarioInput } from '../../scenario/index.ts';
import { catalogue } from './catalogue.ts';

type Keys = Partial<ScenarioInput>;

/** A mutant's id or `options.NAME`, and the keys that the scenario lacks for it. */
export interface Lack {
  readonly name: string;
  readonly keys: object;
}

interface Runs {
  /** A search has varied the options that the scenario leaves open. */
  readonly areTuned: boolean;
  readonly lackNodeFaults: boolean;
}

/** A search sets the options for these needs in some of its runs. */
export const TUNED_NEEDS: readonly string[] = ['snapshot', 'pieces'];
/** The options for these needs only make a bug show sooner. */
const HASTENED_NEEDS: readonly string[] = ['membership', 'delay'];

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

/** Writers that hardly pause, so that some update is always in flight. */
const LOAD = {
  clients: 6,
  operations: { kind: 'map', reads: 0, keys: 100, hot_keys: 0 },
  arrivals: { kind: 'closed', pause_min: '0ms', pause_max: '1ms' },
} as const;

/** The keys that a mutant's row asks for. */
export function keysFor({ needs, violates, script }: MutantEntry, entry: ProtocolEntry): Keys {
  const needsClients = needs.includes('clients') || violates.some(isOfHistory);
  const isFurther = entry.unpromised?.some(({ id }) => violates.includes(id)) === true;
  // Convergence is checked only after the clients have finished. Starvation needs busy ones.
  const mustFinish = needs.includes('quiescence');
  const workload = {
    clients: Math.max(CLIENTS, script?.clients ?? 0),
    operations: entry.operations ?? operationsNeeded(needs) ?? operationsFor(violates),
    ...(mustFinish ? { limit: OPERATION_LIMIT } : {}),
  };
  return {
    ...(needs.includes('disk') ? { disk: { sync_ms: 0.5 } } : {}),
    ...(needsClients ? { workload } : {}),
    ...(needs.includes('clocks') ? fastClients(workload) : {}),
    ...(needs.includes('load') ? { workload: LOAD } : {}),
    // A search restarts every node of a protocol that has no quorums.
    ...(needs.includes('final-crash') ? { bounds: { restarts: 0 } } : {}),
    ...(needs.includes('no-retry') ? { retry: { max_attempts: 1 } } : {}),
    ...(needs.includes('no-retry-of-timeouts')
      ? { retry: { retry_on: ['LEADER_NOT_FOUND'] } }
      : {}),
    ...(needs.includes('liar')
      ? { network_assumptions: { byzantine: [byzantineNodeFor(needs)] } }
      : {}),
    // Invariants that the protocol does not always guarantee must be requested explicitly.
    ...(isFurther || violates.includes(clientsAreServed.id) ? { invariants: [...violates] } : {}),
  };
}

/** What a scenario of a built-in protocol lacks. */
export function lacksOf(scenario: Scenario, runs: Runs): Lack[] {
  const entry = catalogue.protocols.get(scenario.protocol);
  if (entry === undefined) return [];
  const ofMutants = entry.mutants
    .filter(({ id, control }) => !control && scenario.mutants.includes(id))
    .map((mutant) => ({
      name: mutant.id,
      keys: {
        ...missingKeys(scenario, mutant, entry),
        ...missingOptions(scenario, mutant, entry, runs.areTuned),
        ...(runs.lackNodeFaults && mutant.needs.includes('crash') && { faults: ['crash'] }),
      },
    }));
  const ofOptions = Object.keys(scenario.options)
    .filter((name) => weakens(name, scenario, entry) && isChanged(name, scenario, entry))
    .map((name) => ({ name: `options.${name}`, keys: missingHistory(scenario, entry) }));
  return [...ofMutants, ...ofOptions].filter(({ keys }) => Object.keys(keys).length > 0);
}

function missingKeys(scenario: Scenario, mutant: MutantEntry, entry: ProtocolEntry): Keys {
  const { workload, disk, retry, network_assumptions: network } = keysFor(mutant, entry);
  const lacksWorkload = workload !== undefined && !hasWorkloadFor(mutant, scenario);
  const lacksNetwork = network?.byzantine ? !mayLie(scenario.network_assumptions) : lacksWorkload;
  const served = lacksWorkload ? ({ ...scenario, workload } as Scenario) : scenario;
  const invariants = missingInvariants(served, mutant, entry);
  return {
    ...(lacksWorkload && { workload }),
    ...(network && lacksNetwork && { network_assumptions: network }),
    ...(disk && scenario.disk.sync_ms === 0 && { disk }),
    ...(retry && !hasRetry(scenario, retry) && { retry }),
    ...(invariants.length > 0 && { invariants }),
  };
}

function hasRetry({ retry }: Scenario, needed: NonNullable<Keys['retry']>): boolean {
  if (retry.max_attempts === 1) return true;
  return needed.retry_on !== undefined && !retry.retry_on.includes('TIMEOUT');
}

/** Any clients or written requests will do, unless only certain replies show the bug. */
function hasWorkloadFor(
  { needs, violates }: MutantEntry,
  { workload, faults, schedule }: Scenario,
): boolean {
  const hasRequests = [...faults, ...schedule].some((one) =>
    typeof one === 'string' ? one.startsWith('request ') : one.request !== undefined,
  );
  if (!workload?.clients) return hasRequests && !violates.every(isOfHistory);
  const operations = inFull(workload.operations);
  if (needs.includes('counter')) return operations.kind === 'counter';
  if (needs.includes('deletes')) return operations.kind === 'map' && operations.deletes > 0;
  return countsEffects({ workload }) || violates.some((id) => id !== 'history/exactly-once');
}

/** The invariants that detect the mutant, unless the scenario checks one of them. */
function missingInvariants(
  scenario: Scenario,
  { violates }: MutantEntry,
  entry: ProtocolEntry,
): string[] {
  // A test that chooses its checks may look for a later harm of the bug, which no row lists.
  const hasChosen = checksOnlyListed(scenario) || scenario.skip !== undefined;
  if (hasChosen && !violates.every(isOfHistory)) return [];
  const chosen = chosenIds(scenario, entry, catalogue);
  const known = knownInvariants(entry, catalogue).map(({ id }) => id);
  const addsProgress = entry.promisesProgress === true && !checksOnlyListed(scenario);
  // A violation that no scenario can name, such as an exception, is always reported.
  const isChecked = (id: string): boolean =>
    chosen.includes(id) || !known.includes(id) || (addsProgress && id === coreMakesProgress.id);
  return violates.some(isChecked) ? [] : [...violates];
}

/** The options that turn on the code with the bug, if the scenario leaves or turns them off. */
function missingOptions(
  { options: written }: Scenario,
  { needs, sets = {} }: MutantEntry,
  entry: ProtocolEntry,
  isTuned: boolean,
): Keys {
  const usual = entry.searchOptions?.([]) ?? {};
  const tuned = isTuned ? entry.searchOptions?.(TUNED_NEEDS) : {};
  const wanted = entry.searchOptions?.(needs.filter((need) => !HASTENED_NEEDS.includes(need)));
  const needed = Object.entries(wanted ?? {}).filter(
    ([name, value]) => !isSame(usual[name], value),
  );
  const inForce = { ...tuned, ...sets, ...written };
  // Another number or list may do as well, but another mode runs other code.
  const missing = [...needed, ...Object.entries(sets)].filter(([name, value]) =>
    typeof value === 'string' ? inForce[name] !== value : !inForce[name],
  );
  return missing.length === 0 ? {} : { options: Object.fromEntries(missing) };
}

/** Whether the consistency is weakened, and this option does that alone or together with others. */
function weakens(name: string, scenario: Scenario, entry: ProtocolEntry): boolean {
  const { [name]: value, ...others } = scenario.options;
  const isWeakened = (options: Scenario['options']): boolean =>
    promisesOf(entry, options, factsOf(scenario)).isWeakened;
  return isWeakened(scenario.options) && (isWeakened({ [name]: value }) || !isWeakened(others));
}

/** Whether the scenario gives this option another value than it would have anyway. */
function isChanged(name: string, scenario: Scenario, entry: ProtocolEntry): boolean {
  const { [name]: value, ...others } = scenario.options;
  const resolved = (options: Scenario['options']): unknown =>
    entry.options(options, factsOf(scenario), scenario.mutants);
  return value !== undefined && !isSame(resolved(scenario.options), resolved(others));
}

/** Only a check of the clients' history shows what such an option weakens. */
function missingHistory(scenario: Scenario, entry: ProtocolEntry): object {
  const isUnchecked = scenario.default_clients && scenario.consistency_requirement === undefined;
  if (isUnchecked) return { consistency_requirement: entry.consistency };
  if (scenario.workload?.clients) return {};
  const { operations } = entry;
  return { workload: { clients: DEFAULT_CLIENTS, ...(operations && { operations }) } };
}

const isOfHistory = (id: string): boolean => id.startsWith('history/');

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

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
export function operationsFor(violates: readonly string[]): 'append' | 'register' {
  return violates.includes('history/exactly-once') ? 'append' : 'register';
}
