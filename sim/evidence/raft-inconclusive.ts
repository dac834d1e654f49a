/** A Raft that never elects a leader or commits violates nothing, so its test is inconclusive. */
import { recordsIn, type Tally } from '../engine/index.ts';
import type { Scenario } from '../scenario/index.ts';
import { reason, type Reason } from '../reasons/index.ts';
import { featuresOf } from './features.ts';
import { untestedIn } from './outcomes.ts';

const NEEDS = ['server', 'leader', 'entry', 'commit'] as const;

/** `isOptional`: the test has its own checks, and did not ask for Raft's. */
export function raftReasons(
  scenario: Scenario,
  tally: Readonly<Tally>,
  { isOptional } = { isOptional: false },
): Reason[] {
  const { invariants = [], protocol } = scenario;
  const lacks = recordsIn(tally, 'raft-lacks').filter(
    (one) => one.isOptional === isOptional && one.count === tally.runs,
  );
  const needed = electsOnly(scenario, tally).length > 0 ? [] : NEEDS;
  const found = needed.flatMap((what) => {
    const ids = lacks.filter(({ needs }) => needs === what).map(({ invariant }) => invariant);
    if (ids.length === 0) return [];
    const data = { invariants: ids, ...(!isOptional && { asked: ids }) };
    return [reason(`raft-no-${what}`, data, featuresOf(scenario, tally))];
  });
  // The shipped Raft has a liveness check of its own, which knows its timeouts.
  const isNamed = protocol !== 'raft' && invariants.includes('raft/liveness');
  if (isNamed && !isOptional && untestedIn(tally).includes('raft/liveness')) {
    found.push(reason('raft-liveness-untested', {}, featuresOf(scenario, tally)));
  }
  return found;
}

/** A Raft that is still being written elects before it replicates. */
export function electionWarnings(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const invariants = electsOnly(scenario, tally);
  return invariants.length === 0 ? [] : [reason('raft-only-elects', { invariants })];
}

/** The untested invariants of a Raft that has leaders but no entry, unless its test wants one. */
function electsOnly(scenario: Scenario, tally: Readonly<Tally>): string[] {
  const { invariants: named = [], workload } = scenario;
  const lacks = recordsIn(tally, 'raft-lacks').filter(({ count }) => count === tally.runs);
  const isLacking = (what: string): boolean => lacks.some(({ needs }) => needs === what);
  const ids = lacks.map(({ invariant }) => invariant);
  const isAsked = (workload?.clients ?? 0) > 0 || ids.some((id) => named.includes(id));
  return isLacking('entry') && !isLacking('leader') && !isAsked ? ids : [];
}
