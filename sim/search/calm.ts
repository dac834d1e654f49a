/** Events in the order of their times, without faults, while the nodes serve requests. */
import { EventKind, takeSteps, type World } from '../engine/index.ts';
import { highestDecided } from '../progress/index.ts';
import { isLeaderless, resolveNodes } from '../faults/index.ts';
import { recorderOf } from '../history/index.ts';

/** A request that is still undecided after this time is followed by another. */
const PATIENCE_US = 1_000_000;
/** Nodes that decide nothing for this long would only back off. */
const LONGEST_US = 10_000_000;
/** The requests of the strategies that follow have lower values. */
const FIRST_VALUE = 1001;

/**
 * Plays until the nodes have made this many further decisions, or for `mostEvents`. Where there are
 * clients, a decision is an operation that succeeds. Returns whether all were made.
 */
export function playCalmly(world: World, decisions: number, mostEvents: number): boolean {
  const goal = decisionsIn(world) + decisions;
  const lastEvent = world.eventIndex + mostEvents;
  const untilUs = world.now + LONGEST_US;
  const needsPuts = world.clients.length === 0;
  if (needsPuts && !(world.protocol.takesPuts ?? !isLeaderless(world))) return false;
  let asked = { decisions: -1, at: 0 };
  takeSteps(world.protocol, () => {
    const made = decisionsIn(world);
    if (made >= goal || world.eventIndex >= lastEvent || world.violation !== null) return false;
    const next = world.next();
    const isQuiet = next === null || next.kind === EventKind.timer;
    const isDue = made > asked.decisions || next === null || next.at > asked.at + PATIENCE_US;
    if (needsPuts && isQuiet && isDue && put(world)) {
      asked = { decisions: made, at: Math.max(world.now, next?.at ?? 0) };
      return true;
    }
    if (next === null || next.at > untilUs) return false;
    world.perform(next);
    return true;
  });
  return decisionsIn(world) >= goal;
}

export function decisionsIn(world: World): number {
  if (world.clients.length === 0) return highestDecided(world);
  return recorderOf(world)?.outcomes().ok ?? 0;
}

/** False if no node leads. */
function put(world: World): boolean {
  const [leader] = resolveNodes(world, ['{leader}']);
  if (leader === undefined) return false;
  const command = { type: 'put', key: 'x', value: FIRST_VALUE + world.eventIndex };
  const request = { kind: 'request', node: world.nodeIds[leader], command };
  world.perform(world.scheduleFault(world.now, request));
  return true;
}
