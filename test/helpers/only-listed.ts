/** For tests of one invariant, which the protocol's other checks would pre-empt. */
import { subject } from '../../sim/load/run/subject.ts';

/** The scenario of a built-in protocol, with all that its `invariants` leaves out under `skip`. */
export function onlyListed<Scenario extends object>(scenario: Scenario): Scenario {
  const { invariants: listed, skip = [] } = scenario as { invariants?: string[]; skip?: string[] };
  if (listed === undefined) return scenario;
  const ids = subject(scenario as never)
    .prepare('1')
    .world.invariants.map(({ id }) => id);
  return { ...scenario, skip: [...skip, ...ids.filter((id) => !listed.includes(id))] };
}
