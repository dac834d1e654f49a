/** A check that the scenario asks for, and that no run judged, makes a test inconclusive. */
import { isEventual, recordsIn } from '../engine/index.ts';
import type { ServiceLack, Tally } from '../engine/index.ts';
import { SERVICE_CHECKS, type Scenario } from '../scenario/index.ts';
import { described, reason, type Reason } from '../reasons/index.ts';
import { featuresOf } from './features.ts';
import { runsByCheck, untestedIn } from './outcomes.ts';

/** Why a check of a service had nothing to judge, the most specific first. */
const LACKS = {
  'late-answer':
    'no request succeeded after the last fault; ' +
    'end every fault early enough for the service to recover before the run ends',
  answer:
    'no request was answered, and there was too little time to tell a hang from a slow answer; ' +
    'raise the duration',
  fault: 'no request followed a fault; it needs a fault that ends well before the run does',
  stop: 'no service received SIGTERM; it needs the fault `stop` at a service that is running',
  request: 'no program received an HTTP request; it needs a client that sends some',
} as const satisfies Record<ServiceLack, string>;

/** A test that lists every check has picked none, so they need no occasion, only answers. */
export function serviceReasons({ checks = [] }: Scenario, tally: Readonly<Tally>): Reason[] {
  const isPicked = SERVICE_CHECKS.some((name) => !checks.includes(name));
  return [...new Set(checks)].flatMap((name) => {
    const invariant = `service/${name}`;
    const lacks = recordsIn(tally, 'check-lacks').filter(
      (one) => one.invariant === invariant && (isPicked || one.lack.endsWith('answer')),
    );
    const first = Object.entries(LACKS).find(([what]) => lacks.some(({ lack }) => lack === what));
    const runs = lacks.reduce((sum, { count }) => sum + count, 0);
    if (first === undefined || runs !== tally.runs) return [];
    // A check that ended early has missed the later requests, so what it lacks is not the cause.
    const why =
      runsByCheck(tally, 'dropped', 'added-time')[invariant] === runs
        ? 'it fails without faults too; fix that failure, or skip the check if the service is right'
        : first[1];
    const data = { invariants: [invariant], lack: first[0] };
    return [described('named-untested', `no run tested ${invariant}: ${why}`, data)];
  });
}

function namedUntested({ invariants = [], expect }: Scenario, tally: Readonly<Tally>): string[] {
  const named = [...invariants, ...(typeof expect === 'string' ? [] : Object.keys(expect))];
  return untestedIn(tally).filter((id) => named.includes(id));
}

/** Such a test has always passed with an untested check, so that is only a gap. */
function mayLeaveUntested({ expect }: Scenario, { runs }: Readonly<Tally>): boolean {
  return runs === 1 || expect === 'standstill';
}

/** Outside a search, each run reports these by itself. */
export function namedGaps(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  if (tally.searched === undefined || !mayLeaveUntested(scenario, tally)) return [];
  const invariants = namedUntested(scenario, tally).filter((id) => !isEventual({ id }));
  return invariants.length === 0 ? [] : [reason('named-unchecked', { invariants })];
}

/** Only some strategies of a search test liveness, so a short one would lack it with some seeds. */
export function namedReasons(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  if (mayLeaveUntested(scenario, tally)) return [];
  const untested = namedUntested(scenario, tally);
  const ofFields = untested.flatMap((id) => missingFieldReason(id, tally) ?? []);
  const others = untested.filter(
    (id) => missingFieldReason(id, tally) === null && !isEventual({ id }),
  );
  if (others.length === 0) return ofFields;
  return [
    ...ofFields,
    reason('named-untested', { invariants: others }, featuresOf(scenario, tally)),
  ];
}

/** Null unless the invariant needs an optional field that no run has reported. */
export function missingFieldReason(id: string, tally: Readonly<Tally>): Reason | null {
  const unreported = recordsIn(tally, 'field-unreported').find(
    ({ invariant, count }) => invariant === id && count === tally.runs,
  );
  if (unreported === undefined) return null;
  const { field } = unreported;
  const message = `no run tested ${id}: no node reported \`${field}\`; observe that field too`;
  return described('named-untested', message, { invariants: [id], field });
}

/** A stated consistency requirement that no run checked. An exhaustive search has no tally. */
export function requirementReasons(scenario: Scenario, tally?: Readonly<Tally>): Reason[] {
  const { consistency_requirement: level, workload, skip = [] } = scenario;
  if (level === undefined || skip.some((id) => id.endsWith(`/${level}`))) return [];
  if (tally !== undefined && tally['requirement-unchecked'] !== tally.runs) return [];
  if (!workload?.clients) return [reason('requirement-no-clients', { level })];
  const code = level === 'eventual' ? 'requirement-no-reads' : 'requirement-undecided';
  return [reason(code, { level }, featuresOf(scenario, tally))];
}
