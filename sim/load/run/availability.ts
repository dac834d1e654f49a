/** Whether clients were served during the outages that a stated problem tolerates. */
import type { TallyKey, World } from '../../engine/index.ts';
import { historyOf, serviceRates } from '../../history/index.ts';
import { hasOnlyOutages, type Scenario } from '../../scenario/index.ts';

const LEAST_SHARE = 0.5;

/** Marks each outage in which the rate of service stayed too low. */
export function availabilityMarks(scenario: Scenario, world: World): TallyKey[] {
  if (!hasOnlyOutages(scenario) || world.clients.length === 0) return [];
  const firstUs = scenario.faults[0]?.at ?? 0;
  return scenario.faults.flatMap(({ at: fromUs = 0, for: forUs = Infinity }, i): TallyKey[] => {
    const toUs = fromUs + forUs;
    if (world.now < toUs) return [];
    const { before, during } = serviceRates(historyOf(world), { firstUs, fromUs, toUs });
    return during > 0 && during >= LEAST_SHARE * before ? [] : [`lacks service ${i}`];
  });
}
