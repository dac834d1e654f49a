/** Whole histories rarely show commits far out of order, so the checker gets them directly. */
import assert from 'node:assert/strict';
import { leaderCompleteness } from '../../invariants/raft/leader-completeness.ts';
import type { Change } from '../../invariants/raft/server.ts';
import { Log } from '../../protocols/common/index.ts';
import { property, range } from './property.ts';

const TERMS = 6;
const raft = { lowestTerm: () => 0, base: () => 0, describe: () => 'an entry' };

/** A server whose whole log is committed. */
function server(currentTerm: number, commitIndex: number): Change {
  const log = new Log(range(1, commitIndex).map(() => ({ term: 1 })));
  const world = { nodeIds: ['n1'], nodes: [{ id: 'n1' }], eventIndex: 0 };
  return { world, node: 0, state: { currentTerm, commitIndex, log } } as unknown as Change;
}

property('a leader needs every commit of a lower term', { runs: 60, steps: 8 }, (trial) => {
  const checker = leaderCompleteness.check(raft, server(1, 0).world);
  const commits = range(1, trial.steps).map(() => ({
    term: trial.between(1, TERMS),
    index: trial.between(1, 9),
  }));
  for (const { term, index } of commits) checker.onCommitIndex?.(server(term, index));
  for (const term of range(1, TERMS + 1)) {
    const earlier = commits.filter((commit) => commit.term < term);
    const needed = Math.max(0, ...earlier.map(({ index }) => index));
    assert.equal(checker.fork().onElected?.(server(term, needed)), null);
    if (needed > 0) assert.ok(checker.fork().onElected?.(server(term, needed - 1)));
  }
});
