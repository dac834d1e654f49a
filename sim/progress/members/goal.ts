/** What a member of a class must reach to have got a new command. */
import { isObject, type World } from '../../engine/index.ts';
import { isProbe, observe, type Fault } from '../../faults/index.ts';
import { highestDecided } from '../monitors/core-progress.ts';

/** A new index of a log, or any position of `decisions` besides the `old` ones. */
export type Goal =
  | { readonly index: number }
  | {
      readonly old: ReadonlySet<string>;
      /** The puts from before the check. A position that shows one does not count. */
      readonly olderPuts?: ReadonlySet<string>;
    };

/** A field that the node's `observe` has returned. */
export function fieldOf({ nodes }: World, node: number, name: string): unknown {
  return (nodes[node]?.state as Readonly<Record<string, unknown>> | null | undefined)?.[name];
}

export function hasLog(world: World): boolean {
  return world.nodes.some(({ index }) => (observe(world, index)?.log ?? null) !== null);
}

/** A Raft that so far only elects a leader has nothing to decide. */
export function hasOnlyElected(world: World): boolean {
  const seen = world.nodes.flatMap(({ index }) => observe(world, index) ?? []);
  return seen.some(({ leads }) => leads) && seen.every(({ log }) => log?.lastIndex === 0);
}

/** The goal once `receiver` has got a command. Any of the commands so far may reach it. */
export function goalAfterCommand(world: World, receiver: number, earlier: Goal | null): Goal {
  if (!hasLog(world)) return earlier ?? { old: allPositions(world), olderPuts: putsSoFar(world) };
  const last = Math.max(highestDecided(world), observe(world, receiver)?.log?.lastIndex ?? 0);
  return earlier !== null && 'index' in earlier && earlier.index <= last
    ? earlier
    : { index: last + 1 };
}

/** Single-decree consensus rightly stops after one decision, so that one is enough in the end. */
export function goalAtDeadline(world: World, goal: Goal): Goal {
  const hasSnapshot = world.nodes.some(
    ({ index }) => Number(fieldOf(world, index, 'compacted')) > 1,
  );
  const isSingle = 'old' in goal && allPositions(world).size === 1 && !hasSnapshot;
  return isSingle ? { old: new Set() } : goal;
}

export function hasReached(world: World, node: number, goal: Goal): boolean {
  if ('index' in goal) return (observe(world, node)?.decided ?? 0) >= goal.index;
  return decisionsOf(world, node).some(
    ([position, value]) => !goal.old.has(position) && goal.olderPuts?.has(putText(value)) !== true,
  );
}

/** The highest position that a node has decided. Without numbered positions, their number. */
export function reachOf(world: World, node: number): number {
  const { decided = 0, log = null } = observe(world, node) ?? {};
  if (log !== null || world.protocol.isClass !== true) return decided;
  const first = Array.isArray(fieldOf(world, node, 'decisions')) ? 1 : 0;
  const positions = positionsOf(world, node).map((position) => Number(position) + first);
  if (!positions.every(Number.isInteger)) return decided;
  const compacted = Number(fieldOf(world, node, 'compacted') ?? -1);
  return positions.reduce((most, one) => Math.max(most, one), compacted > 0 ? compacted : -1);
}

/** Those of clients are left out. They go on during the check, so one like them may be new. */
function putsSoFar({ struck, clients }: World): Set<string> {
  const puts = new Set<string>();
  for (let link = struck; link !== null && clients.length === 0; link = link.before) {
    const fault = link.action as Fault;
    const isPut = fault.kind === 'request' && fault.command.type === 'put';
    if (isPut && !isProbe(fault)) puts.add(putText(fault.command));
  }
  return puts;
}

/** Empty for any other value, such as a command that the class has encoded. */
function putText(value: unknown): string {
  if (!isObject(value) || value['type'] !== 'put') return '';
  return JSON.stringify([value['key'], value['value']]);
}

/**
 * A position that another node has decided, and that this one lacks between two of its own. Those
 * before its first one may be in a snapshot.
 */
export function holeOf(world: World, node: number): number | undefined {
  const own = positionsOf(world, node).map(Number);
  const first = Math.min(...own);
  const last = Math.max(...own);
  const hole = [...allPositions(world)]
    .map(Number)
    .find((position) => position > first && position < last && !own.includes(position));
  return hole === undefined ? undefined : asReported(world, node, hole);
}

/** The first position that all running nodes lack between two others. It may be a hidden no-op. */
export function sharedHole(world: World, node: number): number | undefined {
  const all = [...allPositions(world)].map(Number).filter(Number.isInteger);
  all.sort((a, b) => a - b);
  const before = all.find((position, i) => (all[i + 1] ?? position) > position + 1);
  return before === undefined ? undefined : asReported(world, node, before + 1);
}

/** The positions of a list count from 1 in reports. */
function asReported(world: World, node: number, position: number): number {
  return Array.isArray(fieldOf(world, node, 'decisions')) ? position + 1 : position;
}

function decisionsOf(world: World, node: number): [string, unknown][] {
  const entries = Object.entries(fieldOf(world, node, 'decisions') ?? {});
  return entries.filter(([, value]) => (value ?? null) !== null);
}

function positionsOf(world: World, node: number): string[] {
  return decisionsOf(world, node).map(([position]) => position);
}

function allPositions(world: World): Set<string> {
  return new Set(world.nodes.flatMap(({ index }) => positionsOf(world, index)));
}
