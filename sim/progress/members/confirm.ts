/**
 * A stall may rest on something that the class has not stated: which nodes are a quorum, or how
 * long its timeouts are. Further runs test that. Only a run that has stalled pays for them.
 */
import { isAwaited, QUORUM_UNSTATED, run, stopsAt, timed } from '../../engine/index.ts';
import { TIMEOUT_UNSTATED, type World } from '../../engine/index.ts';
import { decidersOf, observe } from '../../faults/index.ts';
import { withoutSpare } from '../core.ts';
import { watchWith } from '../demands.ts';
import { endFaults } from '../end-faults.ts';
import { highestDecided } from '../monitors/core-progress.ts';
import { isMemberCheck } from './checks.ts';
import { sendCommands } from './commands.ts';
import { hasLog } from './goal.ts';
import { NO_PROGRESS } from './monitor.ts';
import { statesTimeout, timersOf, unitUs } from './patience.ts';
import { runningIn } from './standing.ts';

/** The further time for a class that may count ticks, in units, and its limit in events. */
const FURTHER_UNITS = 100;
const MOST_FURTHER_EVENTS = 10_000;
/** Many more commands could repair a real stall, as by filling a snapshot. */
const FURTHER_COMMANDS = 5;

const MAJORITY_RULE = 'raft/commit-on-majority';

type Doubt = typeof QUORUM_UNSTATED | typeof TIMEOUT_UNSTATED;

/** Tells which nodes of a cluster without a past can decide on their own. */
export class FreshCluster {
  private readonly make: () => World;
  private readonly answers = new Map<string, boolean>();

  constructor(make: () => World) {
    this.make = make;
  }

  decides(nodes: readonly number[], invariant: string): boolean {
    const key = `${invariant} ${nodes.join()}`;
    const answer = this.answers.get(key) ?? this.tryAlone(nodes, invariant);
    this.answers.set(key, answer);
    return answer;
  }

  private tryAlone(nodes: readonly number[], invariant: string): boolean {
    const world = this.make();
    watchOnly(world, invariant);
    endFaults(world, { core: nodes, keepsClocks: true });
    const before = highestDecided(world);
    const hasDecided = (): boolean => highestDecided(world) > before;
    sendCommands(world, Infinity, hasDecided);
    return hasDecided();
  }

  /** This node, and as few of the first nodes as seem to make a quorum with it. */
  quorumWith(node: number): number[] {
    const world = this.make();
    const others = [...world.nodes.keys()].filter((other) => other !== node);
    return withoutSpare(world, others.toReversed(), decidersOf(world));
  }
}

/** Why the violation of this world proves no bug. Null if it does, or if it is no stall. */
export function doubtOf(stalled: World, fresh: FreshCluster): Doubt | null {
  const { violation, config } = stalled;
  if (violation === null || !isMemberCheck(violation.invariant)) return null;
  const { invariant, key } = violation;
  if (stopsAt(config, QUORUM_UNSTATED, invariant)) return null;
  if (key === NO_PROGRESS && !hasQuorum(stalled, fresh, invariant)) return QUORUM_UNSTATED;
  if (stopsAt(config, TIMEOUT_UNSTATED, invariant)) return null;
  return endsLater(stalled, invariant) ? TIMEOUT_UNSTATED : null;
}

/** Whether the running nodes are a quorum, by what the class states or by experiment. */
function hasQuorum(stalled: World, fresh: FreshCluster, invariant: string): boolean {
  const running = runningIn(stalled);
  if (running.length === stalled.nodes.length) return true;
  const seen = running.map((node) => observe(stalled, node));
  const statesVoters = seen.some((one) => one?.electorates !== undefined);
  const statesSize = seen.some((one) => one?.quorum !== undefined);
  // A Raft decides by a majority of its voters, unless its test has skipped that rule.
  const usesMajority = hasLog(stalled) && stalled.config.skipped?.includes(MAJORITY_RULE) !== true;
  if (statesVoters && (statesSize || usesMajority)) return true;
  if (fresh.decides(running, invariant)) return true;
  // If all nodes together decide nothing either, no quorum is lacking.
  if (!fresh.decides([...stalled.nodes.keys()], invariant)) return true;
  if (!statesVoters && !statesSize) return false;
  // The bug may be that only the first leader works. If a bare quorum with that leader decides, it
  // shows what the class has left out: that its members vote, or that so few are enough.
  const voters = running.filter((node) => fresh.decides(fresh.quorumWith(node), invariant));
  return decidersOf(stalled)(voters);
}

/** The timers of a class that counts ticks do not show how long its timeouts are. */
function endsLater(stalled: World, invariant: string): boolean {
  const mayCount = timersOf(stalled, runningIn(stalled)).some(({ isRoutine }) => isRoutine);
  if (!mayCount || statesTimeout(stalled)) return false;
  const world = stalled.fork(timed);
  world.violation = null;
  watchOnly(world, invariant);
  const untilUs = world.now + FURTHER_UNITS * unitUs(world);
  run(world, { untilUs, maxEvents: MOST_FURTHER_EVENTS });
  sendCommands(world, FURTHER_COMMANDS);
  return world.violation === null && !isAwaited(world, invariant);
}

function watchOnly(world: World, id: string): void {
  world.watchers = [];
  const check = world.config.invariants.find((one) => one.id === id);
  if (check !== undefined) watchWith(world, id, check.create(world));
}
