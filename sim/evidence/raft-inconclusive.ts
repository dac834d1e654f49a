/** A Raft that never elects a leader or commits violates nothing, so its test is inconclusive. */
import type { Scenario } from '../scenario/index.ts';
import { reason, type Reason } from '../reasons/index.ts';
import { countsOf, type Tally } from './tally.ts';

const NEEDS = ['server', 'leader', 'entry', 'commit'] as const;

/** `unreached` in place of `lacks`: the test has its own checks, and did not ask for Raft's. */
export function raftReasons(
  { invariants = [], protocol }: Scenario,
  tally: Readonly<Tally>,
  group: 'lacks' | 'unreached' = 'lacks',
): Reason[] {
  const marks = Object.entries(countsOf(tally, group));
  const found = NEEDS.flatMap((what) => {
    const ids = marks.flatMap(([mark, runs]) => {
      const [id = '', lacking] = mark.split(' ');
      return lacking === what && runs === tally.runs ? [id] : [];
    });
    return ids.length === 0 ? [] : [reason(`raft-no-${what}`, { invariants: ids })];
  });
  // The shipped Raft has a liveness check of its own, which knows its timeouts.
  const isNamed = protocol !== 'raft' && invariants.includes('raft/liveness');
  if (isNamed && group === 'lacks' && tally['open raft/liveness'] === tally.runs) {
    found.push(reason('raft-liveness-untested', {}));
  }
  return found;
}
