/** Draws scenarios of a built-in protocol, and the command that tests each. */
import * as fc from 'fast-check';
import { clientsAreServed } from '../../sim/progress/monitors/clients-served.ts';
import { PROGRESS } from '../../sim/progress/monitors/core-progress.ts';
import { completed } from '../../sim/load/run/complete.ts';
import { readSubject, type Subject } from '../../sim/load/run/index.ts';
import { catalogue as builtIn, withEntry } from '../../sim/load/registry/index.ts';
import { checkedLevel, countsEffects, Draft } from '../../sim/scenario/index.ts';
import { factsOf, promisesOf, requiredId } from '../../sim/scenario/index.ts';
import type { Catalogue, Promises, ProtocolEntry, Scenario } from '../../sim/scenario/index.ts';
import { endlessOperationsOf, workloadsOf } from './clients.ts';
import { ALL_LATENCIES, clustersOf } from './clusters.ts';
import { extraFaultsOf, faultsOf } from './faults.ts';
import { loadedWorkload, loadsOf } from './loads.ts';
import { mostly, oneIn, type Keys } from './mostly.ts';
import { promisesService } from './promised.ts';
import { valid } from './valid.ts';

export interface DrawnWorld {
  readonly command: 'search' | 'run';
  /** The scenario as a user would write it. */
  readonly text: string;
  readonly subject: Subject;
}

/** A timed run of a busy cluster would otherwise take the effort of a whole draw. */
const MOST_EVENTS = 20_000;

/** A run that is cut short, or whose crashes are final, must not be accused either. */
const limitsOfRuns = mostly<Keys>(
  {},
  { duration: '700ms' },
  { duration: '6s' },
  { duration: '60s' },
  { bounds: { restarts: 0 } },
  { bounds: { crashes: 1, losses: 0 } },
  { bounds: { epochs: 2, requests: 3 } },
);

/** Valid scenarios of this protocol. `fixed` are keys that all have, such as `mutants`. */
export function worldsOf(entry: ProtocolEntry, fixed: Keys = {}): fc.Arbitrary<DrawnWorld> {
  const worlds = clustersOf(entry, 1, ALL_LATENCIES)
    .map((keys) => ({ ...keys, ...fixed }))
    .chain((keys) => {
      const scenario = opened(keys, 'search', entry)?.subject.scenario;
      if (scenario === undefined) return fc.constant(null);
      return fc.oneof(
        { weight: 3, arbitrary: worldsIn(entry, keys, scenario) },
        { weight: 1, arbitrary: loadedWorldsIn(entry, keys, scenario) },
      );
    });
  return valid(worlds, `world of ${entry.name}`);
}

/** Null for a scenario that is refused, or that has an untolerated combination of faults. */
function worldsIn(
  entry: ProtocolEntry,
  cluster: Keys,
  scenario: Scenario,
): fc.Arbitrary<DrawnWorld | null> {
  const promises = promisesOf(entry, scenario.options, factsOf(scenario), scenario.mutants);
  const drawn = fc.record({
    command: fc.constantFrom('search', 'search', 'search', 'run'),
    workload: workloadsOf(entry, scenario),
    faults: faultsOf(entry, scenario),
    level: levelsOf(entry, scenario, promises),
    /** `run` then adds default clients, and so does a requirement. */
    lacksClients: oneIn(4),
    hasDefaultChecks: oneIn(3),
    limits: limitsOfRuns,
    extra: extraFaultsOf(entry, scenario),
  });
  return drawn.map(
    ({ command, workload, faults, level, lacksClients, hasDefaultChecks, limits, extra }) => {
      const keys = {
        ...cluster,
        network_assumptions: { ...(cluster['network_assumptions'] as Keys), ...faults.network },
        ...(!lacksClients && { workload }),
        ...(level !== null && { consistency_requirement: level }),
        ...limits,
        ...faults.keys,
        ...(faults.hasWideSteps && { retry: withLongSessions(cluster['retry'] as Keys) }),
        ...(command === 'search' && { max_events: MOST_EVENTS, ...extra }),
        // The command refuses to search a run that stops there.
        ...(command === 'search' && 'schedule' in faults.keys && { after_schedule: 'continue' }),
      };
      const world = opened(keys, command, entry);
      if (world === null || replacesDestroyed(world.subject.scenario)) return null;
      return hasDefaultChecks ? world : withAllPromised(entry, keys, world);
    },
  );
}

/** These are plain runs, because those of a search end before a load has built up. */
function loadedWorldsIn(
  entry: ProtocolEntry,
  cluster: Keys,
  scenario: Scenario,
): fc.Arbitrary<DrawnWorld | null> {
  const drawn = fc.tuple(loadsOf(entry, scenario), endlessOperationsOf(entry, scenario));
  return drawn.map(([load, operations]) => {
    const keys = {
      ...cluster,
      cluster_config: { ...(cluster['cluster_config'] as Keys), ...load.cluster },
      network_assumptions: { ...(cluster['network_assumptions'] as Keys), ...load.network },
      workload: loadedWorkload(load, operations),
      ...load.keys,
    };
    const world = opened(keys, 'run', entry);
    return world && withAllPromised(entry, keys, world);
  });
}

function withAllPromised(entry: ProtocolEntry, keys: Keys, world: DrawnWorld): DrawnWorld | null {
  const invariants = allPromised(entry, world.subject.scenario);
  return invariants.length === 0 ? null : opened({ ...keys, invariants }, world.command, entry);
}

/** Otherwise a clock that jumps by minutes would void the promises about the history. */
function withLongSessions(retry: Keys): Keys {
  return { idempotency: { dedup_window_seconds: 1_000_000 }, ...retry };
}

/** Usually none, or else a `consistency_requirement` that the protocol promises. */
function levelsOf(
  entry: ProtocolEntry,
  { options }: Scenario,
  { invariants, history }: Promises,
): fc.Arbitrary<string | null> {
  const levels = checkedLevel.options.filter((level) => {
    const id = requiredId({ options, consistency_requirement: level }, entry) ?? '';
    return [...invariants, ...history].includes(id);
  });
  // Only that requirement adds the final reads that its check needs.
  const none = entry.consistency === 'eventual' ? [null] : Array.from({ length: 12 }, () => null);
  return fc.constantFrom(...none, ...levels);
}

/** Also those that users get only on request. A required level is checked without being listed. */
function allPromised(entry: ProtocolEntry, scenario: Scenario): string[] {
  const promises = promisesOf(entry, scenario.options, factsOf(scenario), scenario.mutants);
  const ofHistory = [
    ...(scenario.workload === undefined ? [] : [`history/${promises.consistency}`]),
    ...(countsEffects(scenario) ? ['history/exactly-once'] : []),
  ];
  return [
    ...promises.invariants,
    ...(promises.progress && entry.promisesProgress === true ? [PROGRESS] : []),
    ...(promisesService(entry, scenario, promises) ? [clientsAreServed.id] : []),
    ...ofHistory.filter((id) => promises.history.includes(id)),
  ];
}

/** A heal puts an empty machine in the place of one that the scenario destroys, which is a wipe. */
function replacesDestroyed(scenario: Scenario): boolean {
  const items = [...scenario.faults, ...scenario.schedule];
  const destroys = items.some((item) => typeof item !== 'string' && item.destroy !== undefined);
  const heals = items.some((item) =>
    typeof item === 'string' ? item === 'heal all' : item.heal === 'all' || item.heal === 'nodes',
  );
  return destroys && heals;
}

function catalogueWith(entry: ProtocolEntry): Catalogue {
  return builtIn.protocols.get(entry.name) === entry ? builtIn : withEntry(builtIn, entry);
}

/** Opens the scenario as this command does, or gives null. `entry` replaces its namesake. */
export function opened(
  keys: Keys,
  command: DrawnWorld['command'],
  entry?: ProtocolEntry,
): DrawnWorld | null {
  const catalogue = entry === undefined ? builtIn : catalogueWith(entry);
  const file = 'drawn.yaml';
  const written = Draft.of(keys);
  const whole = completed(written, { file, catalogue, isForRun: command === 'run' });
  const read = whole instanceof Draft ? readSubject(whole, file, catalogue) : null;
  if (read?.ok !== true) return null;
  return {
    command,
    subject: read.open,
    get text() {
      return written.text;
    },
  };
}
