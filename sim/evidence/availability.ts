/** Whether clients were served during the outages that a stated problem tolerates. */
import { runFact, type RunFact, type World } from '../engine/index.ts';
import { historyOf, serviceRates, type ClientHistory } from '../history/index.ts';
import { hasOnlyOutages, type Scenario } from '../scenario/index.ts';

const LEAST_SHARE = 0.5;
/** With fewer operations in half an outage, the clients' own pauses can halve the rate. */
const ENOUGH_OPERATIONS = 20;

/** A fact for each outage in which the rate of service stayed too low. */
export function availabilityFacts(scenario: Scenario, world: World): RunFact[] {
  if (!hasOnlyOutages(scenario) || world.clients.length === 0) return [];
  const firstUs = scenario.faults[0]?.at ?? 0;
  return scenario.faults.flatMap(({ at: fromUs = 0, for: forUs = Infinity }, i): RunFact[] => {
    const toUs = fromUs + forUs;
    if (world.now < toUs) return [];
    const history = historyOf(world);
    const { before, during } = serviceRates(history, { firstUs, fromUs, toUs });
    if (during > 0 && during >= LEAST_SHARE * before) return [];
    const halfUs = forUs / 2;
    const isBusy = (before * halfUs) / 1_000_000 >= ENOUGH_OPERATIONS;
    return isBusy || someoneWaited(history, toUs, halfUs) ? [runFact('outage-unserved', i)] : [];
  });
}

/** Whether an operation failed in the span before `toUs`, or was unanswered for half of it. */
function someoneWaited(history: ClientHistory, toUs: number, spanUs: number): boolean {
  const fromUs = toUs - spanUs;
  const nextCallUs = new Map<string, number>();
  for (const { client, invokedAt, completedAt, outcome } of history.toReversed()) {
    // An operation with an unknown outcome has no end, but its client may have gone on.
    const endUs = completedAt ?? nextCallUs.get(client) ?? Infinity;
    nextCallUs.set(client, invokedAt);
    const waitedUs = Math.min(endUs, toUs) - Math.max(invokedAt, fromUs);
    if (waitedUs > (outcome === 'ok' ? spanUs / 2 : 0)) return true;
  }
  return false;
}
