/** Partitions. Each is a network rule that is applied when a message is sent. */
import { cutWrites, drop, mix, pass } from '../../engine/index.ts';
import type { Packet, Rule, Verdict, World } from '../../engine/index.ts';
import { isolatedNodes } from '../reach.ts';
import type { PartitionFault } from '../fault.ts';
import { namesOf } from '../nodes.ts';
import type { Performed } from '../performed.ts';
import { switchOn } from '../spans.ts';
import { resolvePartition, seversOf, type ResolvedPartition, type Severs } from '../shapes.ts';

const PREFIX = 'cut: ';

/** Drops messages that cross a partition: always, or periodically if it flaps. */
export class PartitionRule implements Rule {
  readonly name: string;
  readonly fault: ResolvedPartition;
  readonly severs: Severs;
  /** For flapping: the downtime, the period and the start time. */
  private readonly turns: { downUs: number; periodUs: number; since: number } | null;

  constructor(world: World, partition: ResolvedPartition) {
    this.name = partitionName(partition);
    this.fault = partition;
    this.severs = seversOf(world, partition);
    this.turns =
      partition.kind === 'flapping'
        ? {
            downUs: partition.downUs,
            periodUs: partition.downUs + partition.upUs,
            since: world.now,
          }
        : null;
  }

  get flaps(): boolean {
    return this.turns !== null;
  }

  judge({ from, to, now, isReliable = false }: Packet): Verdict {
    if (!this.severs(from, to)) return pass;
    if (this.turns === null) return drop;
    return isReliable || this.phase(now) >= this.turns.downUs ? pass : drop;
  }

  /** What may not be lost waits until the link is up again. */
  shape({ from, to, now }: Packet, delays: number[]): void {
    if (this.turns === null || !this.severs(from, to)) return;
    const waitUs = Math.max(0, this.turns.downUs - this.phase(now));
    for (let i = 0; i < delays.length; i++) delays[i] = (delays[i] as number) + waitUs;
  }

  hash(now: number): number {
    return this.turns === null ? 0 : mix(1, this.phase(now));
  }

  fork(): this {
    return this;
  }

  private phase(now: number): number {
    if (this.turns === null) return 0;
    return (now - this.turns.since) % this.turns.periodUs;
  }
}

/** Starts a partition, or prolongs an equal one. */
export function performPartition(world: World, fault: PartitionFault): Performed {
  const { network } = world;
  if (fault.kind === 'random-partition' && activePartitions(world).length > 0) {
    return { done: { ...fault, skipped: 'another cut is in force' }, undo: null };
  }
  const partition = resolvePartition(world, fault);
  if (partition === null)
    return { done: { ...fault, skipped: 'it would cut nothing' }, undo: null };
  const name = partitionName(partition);
  const undo = { kind: 'end', what: partition.kind, fault: partition } as const;
  const wasOn = network.has(name);
  const needsEnd = switchOn(world, name, fault, wasOn);
  if (wasOn) return { done: partition, undo: needsEnd ? undo : null };
  const rule = new PartitionRule(world, partition);
  network.add(rule);
  cutWrites(world, rule.severs);
  logPartitions(world, 'partition_detected');
  return { done: partition, undo };
}

/** Ends one partition, or all, and returns their names. */
export function endPartitions(world: World, only: ResolvedPartition | null = null): string[] {
  const wanted = only === null ? null : partitionName(only);
  const gone = world.network.remove((name) =>
    wanted === null ? name.startsWith(PREFIX) : name === wanted,
  );
  if (gone.length > 0) logPartitions(world, 'partition_healed');
  return gone.map((name) => name.slice(PREFIX.length));
}

export function activePartitions(world: World): PartitionRule[] {
  return world.network.inForce.filter((rule) => rule instanceof PartitionRule);
}

/** `cut: n1,n2 | n3,n4,n5`. Equal partitions have equal names. Traces store these names. */
export function partitionName(partition: ResolvedPartition): string {
  switch (partition.kind) {
    case 'partition':
      return PREFIX + sidesText(partition.sides);
    case 'bridge':
      return `${PREFIX}${sidesText(partition.sides)}, bridged by ${partition.bridge.join(',')}`;
    case 'flapping': {
      const { sides, downUs, upUs } = partition;
      return `${PREFIX}${sidesText(sides)}, flapping ${downUs}/${upUs} us`;
    }
    case 'isolate':
      return `${PREFIX}isolated ${partition.nodes.join(',')}`;
    case 'one-way':
      return `${PREFIX}${partition.from.join(',')} -> ${partition.to.join(',')}`;
    case 'majorities-ring':
      return `${PREFIX}majorities ring`;
  }
}

function sidesText(sides: readonly (readonly string[])[]): string {
  return sides.map((side) => side.join(',')).join(' | ');
}

/** Logs the nodes that are now outside the largest connected group. */
function logPartitions(world: World, event: 'partition_detected' | 'partition_healed'): void {
  // Searches read no log, and partition often.
  if (world.observer?.onLog === undefined) return;
  const partitions = activePartitions(world);
  const severed: Severs = (from, to) => partitions.some((partition) => partition.severs(from, to));
  const isolated = namesOf(world, isolatedNodes(world.nodes.length, severed));
  world.log(-1, {
    level: event === 'partition_detected' ? 'WARN' : 'INFO',
    event,
    context: { isolated_nodes: isolated },
  });
}
