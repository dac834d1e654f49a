/** A single replica does not stay behind: Castro and Liskov, §4.3 and §4.4. */
import { areConnected, CatchUp, nodeIdOf } from '../../../invariants/index.ts';
import type { Following, Member } from '../../../invariants/index.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { PbftState } from '../state.ts';
import { boundMs, standings, statesOf, TIMEOUTS } from './progress.ts';
import { pbftState, primaryIn, quorumOf } from './replicas.ts';

const following: Following = {
  deadlineMs: (cluster) => boundMs(cluster, TIMEOUTS),
  members,
  unit: 'stable checkpoint',
  standings,
};

/** It asks for no more than the checkpoint, because a replica may have left the view alone. */
export const replicasCatchUp: Invariant = {
  id: 'pbft/replicas-catch-up',
  kind: 'eventually',
  holdsOnceJudged: true,
  deadlineMs: following.deadlineMs,
  needsOnlyQuorum: true,
  needsEveryLink: true,
  title: 'after the last fault, a replica that is not idle reaches the last stable checkpoint',
  source: 'Castro and Liskov 1999, §4.3',
  correctOnly: true,
  create: () => new CatchUp(following),
};

function members(world: WorldView): Member[] | null {
  const states = connectedStates(world);
  if (states.length < quorumOf(world)) return null;
  const goal = Math.max(...states.map(({ stable }) => stable.sequence));
  return states
    .filter((state) => state.lastExecuted >= goal || !isIdle(state))
    .map(({ self, lastExecuted }) => ({
      node: world.nodeIds.indexOf(self),
      has: lastExecuted,
      goal,
    }));
}

/** The replicas that reach a quorum, and each other. Nothing is owed to one that is cut off. */
function connectedStates(world: WorldView): PbftState[] {
  const indexOf = ({ self }: PbftState): number => world.nodeIds.indexOf(self);
  const peersOf = (one: PbftState, among: readonly PbftState[]): number =>
    among.filter((other) => areConnected(world, indexOf(one), indexOf(other))).length;
  const running = statesOf(world);
  const core = running.filter((one) => peersOf(one, running) >= quorumOf(world));
  return core.filter((one) => peersOf(one, core) === core.length);
}

/** PBFT has no heartbeats, so such a replica learns of its lag only from later requests. */
function isIdle({ isActive, waiting, slots, lastExecuted, target }: PbftState): boolean {
  return isActive && waiting.length === 0 && slots.last <= lastExecuted && target === null;
}

export const restartPrepares: Invariant = {
  id: 'pbft/restart-prepares',
  kind: 'always',
  title: 'a restarted backup has a prepare for each pre-prepare of its view',
  source: 'Castro and Liskov 1999, §4.4: a backup multicasts a prepare for each message in O',
  correctOnly: true,
  create: (world) => new RestartPrepares(world.nodes.map(({ incarnation }) => incarnation)),
};

/** O(slots) after a restart, and otherwise O(1). */
class RestartPrepares implements Monitor {
  isVacuous = true;
  /** By replica: the last one that was checked. Replaced, never mutated, because forks share it. */
  private incarnations: readonly number[];

  constructor(incarnations: readonly number[]) {
    this.incarnations = incarnations;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const incarnation = world.nodes[node]?.incarnation ?? 0;
    const state = incarnation === this.incarnations[node] ? null : pbftState(world, node);
    if (state === null) return null;
    this.incarnations = this.incarnations.with(node, incarnation);
    const { view, isActive, self, slots } = state;
    if (!isActive || primaryIn(world, view) === self) return null;
    const ordered = slots.list.filter(({ prePrepare }) => prePrepare?.view === view);
    this.isVacuous &&= ordered.length === 0;
    const lacking = ordered.find(({ prepares }) => prepares.every((one) => one.replica !== self));
    if (lacking === undefined) return null;
    const name = nodeIdOf(world, node);
    const text = `${name} has the pre-prepare on its disk, and will ignore any copy of it`;
    return {
      message: `${name} restarts in view ${view}, and never prepares number ${lacking.sequence}`,
      facts: [{ text, node: name, event: world.eventIndex }],
    };
  }

  fork(): RestartPrepares {
    return Object.assign(new RestartPrepares(this.incarnations), this);
  }

  hash(): number {
    return 0;
  }
}
