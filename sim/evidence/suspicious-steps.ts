/** Steps that look wrong but prove nothing. They may explain a failure, so it shows them too. */
import { namesIn, recordsIn, type RaftSuspicion, type Tally } from '../engine/index.ts';
import { isCode, reason, type Reason } from '../reasons/index.ts';
import { runsByCheck } from './outcomes.ts';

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
  const runs = runsByCheck(tally, 'dropped', 'unasked')['consensus/voting'];
  const votes = runs === undefined ? [] : [reason('voting-rule-broken', { runs })];
  const unstored = tally['counted-not-stored'] ? [reason('counted-not-stored', {})] : [];
  return [...steps, ...votes, ...unstored, ...exceptions];
}
