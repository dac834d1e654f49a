/** Compares the results of a run with what its protocol promises. */
import { handlersDoNotThrow, type Violation, type World } from '../../sim/engine/index.ts';
import { clientsAreServed } from '../../sim/progress/monitors/clients-served.ts';
import { PROGRESS } from '../../sim/progress/monitors/core-progress.ts';
import { perSubject, type Subject } from '../../sim/load/run/index.ts';
import { factsOf, promisesOf, type ProtocolEntry } from '../../sim/scenario/index.ts';
import { hasCommonClient, type Promises, type Scenario } from '../../sim/scenario/index.ts';
import { vacuousIn } from '../../sim/trace/index.ts';

const promisesIn = perSubject(({ scenario, catalogue }) => {
  const entry = catalogue.protocols.get(scenario.protocol) as ProtocolEntry;
  return promisesOf(entry, scenario.options, factsOf(scenario), scenario.mutants);
});

/** The invariants that the run reports as tested and holding. None if it has failed. */
export function holdingIn(world: World): string[] {
  if (world.violation !== null) return [];
  const untested = [...world.unjudged, ...vacuousIn(world)];
  return world.config.invariants.map(({ id }) => id).filter((id) => !untested.includes(id));
}

/** Throws if an invariant is said to hold, although it can have nothing to check. */
export function refuseIdleVerdicts(subject: Subject, ended: World): void {
  const { idle } = promisesIn(subject);
  const wrong = idle.length === 0 ? [] : holdingIn(ended).filter((id) => idle.includes(id));
  if (wrong.length > 0) throw new Error(`${wrong.join(', ')} is idle, but holds as if tested`);
}

/** Whether clients are served. They must wait for their answers as long as they do by default. */
export function promisesService(
  entry: ProtocolEntry,
  scenario: Scenario,
  promises: Promises,
): boolean {
  const { workload, retry } = scenario;
  const arePatient = workload !== undefined && retry.attempt_timeout_ms === undefined;
  return promises.progress && arePatient && hasCommonClient(entry);
}

/** Default checks also watch what is only at risk. */
export function breaksPromise(subject: Subject, violation: Violation): boolean {
  const promises = promisesIn(subject);
  const { invariant: id } = violation;
  if (id === PROGRESS) return promises.progress;
  if (id === clientsAreServed.id) return true;
  if (id.startsWith('history/')) {
    return promises.history.includes(id) && !mayOutlastSessions(subject.scenario, violation);
  }
  return id === handlersDoNotThrow.id || promises.invariants.includes(id);
}

/** A search sets a clock ahead by 5 s, and a timeline has at most five such faults. */
const STEPS_MS = 25_000;
const FASTEST_CLOCK = 1.2;

/** Sessions expire by the clocks of the nodes. A world with wider steps has longer sessions. */
function mayOutlastSessions(scenario: Scenario, { at }: Violation): boolean {
  return (FASTEST_CLOCK * at) / 1000 + STEPS_MS >= factsOf(scenario).dedupWindowMs;
}
