/** A Raft that never elects a leader or commits violates nothing, so its test is inconclusive. */
import type { Scenario } from '../scenario/index.ts';
import { countsOf, type Tally } from './tally.ts';

const reasons: Readonly<Record<string, string>> = {
  server: 'no node called observe({ role, term, commitIndex, log })',
  leader: "no node observed the role 'leader'; raise the duration, or fix the election",
  entry: 'no log had an entry; add a client that sends commands',
  commit: 'no commitIndex rose above 0; add a client that sends commands, or fix the commit rule',
};

export function raftReasons(
  { invariants = [], protocol }: Scenario,
  tally: Readonly<Tally>,
): string[] {
  const marks = Object.entries(countsOf(tally, 'lacks'));
  const found = Object.entries(reasons).flatMap(([what, why]) => {
    const ids = marks.flatMap(([mark, runs]) => {
      const [id = '', lacking] = mark.split(' ');
      return lacking === what && runs === tally['runs'] ? [id] : [];
    });
    return ids.length === 0 ? [] : [`no run tested ${ids.join(', ')}: ${why}`];
  });
  // The shipped Raft has a liveness check of its own, which knows its timeouts.
  const isNamed = protocol !== 'raft' && invariants.includes('raft/liveness');
  if (isNamed && tally['open raft/liveness'] === tally['runs']) {
    found.push(
      'no run tested raft/liveness: it needs 10 election timeouts after the last fault, with a ' +
        'majority running; raise the duration, or observe `electionTimeoutMs`',
    );
  }
  return found;
}
