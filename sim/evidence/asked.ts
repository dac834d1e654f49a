/** What the user wrote must be tested, but a default may have nothing to do. */
import type { Tally } from '../engine/index.ts';
import { catalogue } from '../load/registry/index.ts';
import { RULE_KINDS, type Scenario } from '../scenario/index.ts';
import { isBuiltIn } from './protocol-facts.ts';

/** The part of a reason's data that the grade `if-asked` reads. */
export interface Asked {
  readonly asked?: readonly string[];
}

/** With this many runs, it is unlikely that only their seeds are to blame. */
const MANY_RUNS = 100;

export function askedFor(items: readonly string[]): Asked {
  return items.length === 0 ? {} : { asked: items };
}

/** Those of these checks that the scenario names, or that the user has written. */
export function askedChecks(scenario: Scenario, ids: readonly string[]): Asked {
  const { invariants = [], expect, consistency_requirement: level, protocol, programs } = scenario;
  const named = [
    ...invariants,
    ...(scenario.checks ?? []).map((name) => `service/${name}`),
    ...(typeof expect === 'string' ? [] : Object.keys(expect)),
    ...(level === undefined || scenario.default_clients === true ? [] : [`history/${level}`]),
  ];
  const isWritten = (id: string): boolean =>
    RULE_KINDS.some((kind) => id.startsWith(`${kind}/`)) ||
    (programs === undefined && !catalogue.protocols.has(protocol) && !isBuiltIn(id));
  return askedFor(ids.filter((id) => named.includes(id) || isWritten(id)));
}

/** Without a decision nothing has happened, unless a `schedule` says what is to happen. */
export function askedDecision(scenario: Scenario, ids: readonly string[]): Asked {
  return scenario.schedule.length > 0 ? askedChecks(scenario, ids) : askedFor(['protocol']);
}

/** For what happens with some seeds only. A search has made extra runs before it says so. */
export function askedUnlessUnlucky(
  { searched, runs = 0 }: Readonly<Tally>,
  items: readonly string[],
): Asked {
  return searched !== undefined || runs >= MANY_RUNS ? askedFor(items) : {};
}

/** For checks that `undecided` of the runs have left without an answer. */
export function askedIfMost(
  scenario: Scenario,
  { runs = 0 }: Readonly<Tally>,
  ids: readonly string[],
  undecided: number,
): Asked {
  return 2 * undecided > runs && scenario.default_clients !== true ? askedFor(ids) : {};
}
