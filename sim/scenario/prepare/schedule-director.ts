/** Which checks of progress are excused by the faults that a schedule leaves in force. */
import { isEventual, type Director, type Invariant, type WorldConfig } from '../../engine/index.ts';
import { excusesStall, isMemberCheck, LastingFaults, PROGRESS } from '../../progress/index.ts';
import { rowOf, type Fault } from '../../faults/index.ts';
import type { ProtocolEntry } from '../catalogue.ts';
import { RULE_KINDS } from '../rules.ts';
import type { Scenario } from '../schema/scenario.ts';
import type { ScriptStep } from '../schema/script-grammar.ts';

/** The built-in checks that a partition need not disturb. */
const MAY_HOLD_WHEN_SPLIT: ReadonlySet<string> = new Set([
  'conflict-resolution/liveness',
  'overload/liveness',
  'quorum-register/liveness',
]);

/**
 * For a scenario without other faults. The director stops all that reads `faultsPending`, so a
 * scenario gets it only if none of its checks may hold without a quorum.
 */
export function directorOfSchedule(
  scenario: Scenario,
  entry: ProtocolEntry,
  invariants: readonly Invariant[],
  steps: readonly ScriptStep[],
): Director | null {
  const checks = invariants.filter(isEventual).map(({ id }) => id);
  const excusesPartitions = !checks.some((id) => MAY_HOLD_WHEN_SPLIT.has(id));
  const mayBlock = ({ kind }: Fault): boolean =>
    kind === 'loss' ||
    kind === 'disk' ||
    (excusesPartitions && rowOf(kind)?.family === 'partitions');
  if (!steps.some((step) => step.type === 'fault' && mayBlock(step.fault))) return null;
  if (mayBeAboutStall(scenario)) return null;
  const isKnown = entry.promises !== undefined || (checks.length > 0 && checks.every(needsQuorum));
  return isKnown ? new LastingFaults() : null;
}

export function stallExcuseOf({ expect }: Scenario): WorldConfig['excusesStall'] {
  return (world, id) => {
    const outcome = typeof expect === 'object' ? expect[id] : expect;
    return excusesStall(world, id, outcome === 'violates');
  };
}

/** Its author may expect the stall, or state in a rule what nodes do without a quorum. */
function mayBeAboutStall(scenario: Scenario): boolean {
  const { expect } = scenario;
  const outcomes = typeof expect === 'object' ? Object.values(expect) : [expect];
  return outcomes.includes('violates') || RULE_KINDS.some((kind) => scenario[kind] !== undefined);
}

/** Of the checks that a user's code can have, only these are known to. */
function needsQuorum(id: string): boolean {
  return id === 'raft/liveness' || id === PROGRESS || isMemberCheck(id);
}
