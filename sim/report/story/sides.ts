/** The sides of the network, which are the sum of all open partitions. */
import type { FaultAction, World } from '../../engine/index.ts';
import { activePartitions, familyOf, groups, type Fault } from '../../faults/index.ts';

type Sides<Node> = readonly (readonly Node[])[];

interface Network {
  readonly isEnd: boolean;
  /** The open partitions, without the one that has just begun. */
  readonly others: number;
  readonly sides: Sides<number>;
}

/** Whether a fault starts or ends a partition. */
export function isPartitionChange({ kind, what, healed }: FaultAction): boolean {
  if (kind === 'end') return familyOf(what as string) === 'partitions';
  if (kind === 'heal') return 'partitions' in ((healed ?? {}) as object);
  return familyOf(kind) === 'partitions';
}

/** `fault` has just begun or ended a partition. */
export function networkAfter(world: World, fault: FaultAction): Network {
  const isEnd = fault.kind === 'end' || fault.kind === 'heal';
  return { isEnd, others: activePartitions(world).length - (isEnd ? 0 : 1), sides: sidesOf(world) };
}

/** Beside another partition, the fault's own text would be false. Null if that text holds. */
export function overlapText(world: World, done: FaultAction): string | null {
  const [{ isEnd, others, sides }, fault] = [networkAfter(world, done), done as Fault];
  if (others <= 0) return null;
  if (sides.length > 0) {
    const change = isEnd
      ? 'one partition heals; the network is still split'
      : 'the network splits further';
    return `${change}: ${namesOf(world, sides)}`;
  }
  if (isEnd)
    return `one partition heals, ${others === 1 ? 'another continues' : 'others continue'}`;
  return fault.kind === 'partition' ? `another partition starts: ${apartText(fault.sides)}` : null;
}

/**
 * The groups of nodes that can reach only each other. Empty if there is just one group, or if the
 * sides are unclear: a link is cut one way, flaps, or is cut within a group.
 */
function sidesOf(world: World): Sides<number> {
  const cuts = activePartitions(world);
  const cut = (from: number, to: number) => cuts.some(({ severs }) => severs(from, to));
  const all = world.nodeIds.map((_, node) => node);
  const found = groups(all, (a, b) => !cut(a, b) && !cut(b, a));
  const sideOf = new Map(found.flatMap((side) => side.map((node) => [node, side] as const)));
  const isClean = all.every((a) =>
    all.every((b) => a === b || cut(a, b) === (sideOf.get(a) !== sideOf.get(b))),
  );
  return found.length > 1 && isClean && !cuts.some(({ flaps }) => flaps) ? found : [];
}

/** `n1 | n2 n3` */
export const apartText = (sides: Sides<string>): string =>
  sides.map((side) => side.join(' ')).join(' | ');

export const namesOf = ({ nodeIds }: World, sides: Sides<number>): string =>
  apartText(sides.map((side) => side.map((node) => nodeIds[node] as string)));
