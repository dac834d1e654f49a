/** When the monitors of a world are asked, and whom a violation names. */
import { EventKind, type PendingEvent } from './event.ts';
import { handlersDoNotThrow, type Finding, type Violation, type Watcher } from './monitor.ts';
import type { NodeView } from './view.ts';
import type { World } from './world-interface.ts';

/**
 * Asks the monitors about what an event may have changed, which happened to `actor`; -1: to all.
 * What its handler threw is the violation instead.
 */
export function checkAfterEvent(
  world: World,
  { kind }: PendingEvent,
  actor: number,
  threw: Finding | null,
): void {
  if (threw !== null) report(world, handlersDoNotThrow.id, actor, threw);
  else if (kind === EventKind.fault) checkAllNodes(world, actor);
  else if (actor < world.nodes.length) checkNode(world, actor, actor);
  else checkClients(world);
}

/** Looks at every node. What is wrong then is laid at the door of `blamed`; -1: of nobody. */
export function checkAllNodes(world: World, blamed: number): void {
  for (let i = 0; i < world.nodes.length && world.violation === null; i++) {
    checkNode(world, i, blamed);
  }
}

/** Asks the monitors that speak when a run stops; those about its end only if that has come. */
export function checkAtEnd(world: World, isTimeUp: boolean): Violation | null {
  checkAtStop(world);
  if (world.violation !== null || !hasEnded(world, isTimeUp)) return world.violation;
  for (const { id, monitor } of world.watchers) {
    report(world, id, -1, monitor.atEnd?.(world) ?? null);
  }
  return world.violation;
}

/** Asks only the monitors that speak wherever a run stops. */
export function checkAtStop(world: World): void {
  for (const { id, monitor } of world.watchers) {
    report(world, id, -1, monitor.atStop?.(world) ?? null);
  }
}

/** In any order of events: what was due before the end and has not happened is still to come. */
function hasEnded(world: World, isTimeUp: boolean): boolean {
  const { lastsUs } = world.config;
  if (lastsUs === undefined) return isTimeUp || world.next() === null;
  return world.nextTime() > endOf(world, lastsUs);
}

/** When a run of this duration ends: the start-up and the quiet time do not count. */
export function endOf({ readyAt, config }: World, durationUs: number): number {
  return readyAt + durationUs + (config.quietUs ?? 0);
}

/** The ids of invariants about the end of a run: one that is cut short says nothing of that. */
export function endingIn({ watchers }: Pick<World, 'watchers'>): readonly string[] {
  return watchers.flatMap(({ id, monitor }) => (monitor.atEnd === undefined ? [] : [id]));
}

/** The first violation ends a run: what is found later does not count. */
function report(world: World, invariant: string, actor: number, finding: Finding | null): void {
  if (finding === null || world.violation !== null) return;
  const node = world.nodeIds[actor] ?? null;
  // A finding that names its invariant overrides the watcher's.
  world.violation = { invariant, event: world.eventIndex, at: world.now, node, ...finding };
}

/** By node: what changes when a fault strikes it. */
export function statusCodesOf(nodes: readonly NodeView[]): readonly number[] {
  return nodes.map(statusCodeOf);
}

function statusCodeOf({ status, incarnation }: NodeView): number {
  return 3 * incarnation + (status === 'up' ? 0 : status === 'paused' ? 1 : 2);
}

/** The one node whose life a fault has changed; -1 when there are none or several. */
export function changedNodeSince(before: readonly number[], nodes: readonly NodeView[]): number {
  const struck = nodes.filter((node) => statusCodeOf(node) !== before[node.index]);
  return struck.length === 1 ? (struck[0] as NodeView).index : -1;
}

function checkNode(world: World, node: number, blamed: number): void {
  const { watchers } = world;
  for (let i = 0; i < watchers.length; i++) {
    const { id, monitor, correctOnly } = watchers[i] as Watcher;
    if (correctOnly && world.isByzantine(node)) continue;
    const finding = monitor.afterEvent(world, node);
    if (finding === null) continue;
    report(world, id, blamed, finding);
    return;
  }
}

function checkClients(world: World): void {
  for (const { id, monitor } of world.watchers) {
    report(world, id, -1, monitor.afterClient?.(world) ?? null);
  }
}
