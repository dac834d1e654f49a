/** Steps that look wrong but prove nothing. They may explain a failure, so it shows them too. */
import { namesIn, recordsIn, type RaftSuspicion, type Tally } from '../engine/index.ts';
import { isCode, reason, type Reason } from '../reasons/index.ts';

const MOST_EXCEPTIONS = 8;

export function suspiciousSteps(tally: Readonly<Tally>): Reason[] {
  const steps = namesIn(tally, 'raft-suspicion')
    .toSorted((a, b) => (a < b ? -1 : 1))
    .map((step) => `raft-${step as RaftSuspicion}` as const)
    // The journal of a later release may have further kinds.
    .filter(isCode)
    .map((code) => reason(code, {}));
  const exceptions = recordsIn(tally, 'unhandled-exception')
    .slice(0, MOST_EXCEPTIONS)
    .map(({ program, exception }) => reason('unhandled-exception', { program, exception }));
  const unstored = tally['counted-not-stored'] ? [reason('counted-not-stored', {})] : [];
  const overloaded = tally['link-overloaded'] ? [reason('link-overloaded', {})] : [];
  return [...steps, ...unstored, ...overloaded, ...exceptions];
}

/** By suspicion that only other voters or quorums can explain, the check that has it. */
const CHECKS_OF_STEPS: Readonly<Partial<Record<string, string>>> = {
  'commit-on-minority': 'raft/commit-on-majority',
  'votes-missing': 'raft/leader-has-votes',
  'old-term-committed': 'raft/commit-in-own-term',
};

/** A class or a module reports nothing late, so a late report cannot explain these steps. */
export function unexplainedSteps(tally: Readonly<Tally>): Reason[] {
  if (tally['raft-read-directly'] === undefined) return [];
  const invariants = namesIn(tally, 'raft-suspicion').flatMap(
    (step) => CHECKS_OF_STEPS[step] ?? [],
  );
  return invariants.length === 0 ? [] : [reason('raft-step-unexplained', { invariants })];
}
