/** Bounded liveness of learners, which must find out what they missed: Paxos Made Simple §2.3. */
import {
  areConnected,
  ProgressMonitor,
  type Mark,
  type Progress,
} from '../../../invariants/index.ts';
import type { Invariant, WorldView } from '../../../sim/engine/index.ts';
import { optionsOf, stateOf } from './cluster.ts';
import { deadlineMs, leaderProgress, liveness, settledLeaders } from './liveness.ts';

/** One deadline is for the election, and another for the learners. */
const boundMs: typeof deadlineMs = (cluster) => 2 * deadlineMs(cluster);

export const learnersCatchUp: Invariant = {
  ...liveness,
  id: 'multi-paxos/learners-catch-up',
  kind: 'eventually',
  needsEveryLink: true,
  deadlineMs: boundMs,
  title: 'after the last fault, every running learner learns what a leader has decided',
  source: 'Paxos Made Simple, §2.3',
  create: () => new ProgressMonitor(learnerProgress),
};

const learnerProgress: Progress = {
  ...leaderProgress,
  boundMs,
  isNew: (world, node) =>
    stateOf(world, node)?.role === 'leader' &&
    settledLeaders(world).some(({ decided }) => behind(world, decided).length === 0),
  // Whether there is a leader at all is the business of `multi-paxos/liveness`.
  isServed: (world) => settledLeaders(world).length > 0,
  standing,
  missing: 'a learner has not caught up',
};

/** Under load a learner always trails the leader, so it need only reach the marks. */
function standing(world: WorldView, marks: readonly Mark[]): 'stuck' | 'idle' | 'busy' {
  const recovered = settledLeaders(world).map(({ recoversUpTo }) => recoversUpTo);
  const late = behind(world, Math.max(...recovered, ...marks.map(({ last }) => last)));
  if (late.length === 0) return 'idle';
  const isMoving = (node: number): boolean => decidedBy(world, node) > (marks[node]?.last ?? 0);
  return late.every(isMoving) ? 'busy' : 'stuck';
}

/** The learners that have not decided this slot, although they are connected to a leader. */
function behind(world: WorldView, slot: number): number[] {
  const learners = optionsOf(world).learners ?? world.nodeIds;
  const settled = settledLeaders(world);
  const leaders = world.nodes.filter(({ state }) => settled.some((one) => one === state));
  return learners
    .map((name) => world.nodeIds.indexOf(name))
    .filter((node) => decidedBy(world, node) < slot)
    .filter((node) => leaders.some(({ index }) => areConnected(world, index, node)));
}

function decidedBy(world: WorldView, node: number): number {
  return stateOf(world, node)?.decided ?? 0;
}
