/** A snapshot of the bank must account for all the money, and no node may abandon its part. */
import { nodeIdOf } from '../../../invariants/index.ts';
import { finish, hashPlain } from '../../../sim/engine/index.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { CutOptions, CutState, Recording } from '../state.ts';

export const total: Invariant = {
  id: 'consistent-cut/total',
  title: 'a complete snapshot accounts for exactly the total amount of money',
  source: 'Chandy and Lamport, ACM TOCS 3(1), 1985, Theorem 1',
  create: () => new Total(),
};

export const partsComplete: Invariant = {
  id: 'consistent-cut/parts-complete',
  title: 'a node completes its part of a snapshot before it begins the next',
  source: 'Chandy and Lamport, ACM TOCS 3(1), 1985, §3.2 (termination)',
  create: () => new PartsComplete(),
};

/** Null while the node is down, and before its first snapshot. */
export function recordingOf({ nodes }: WorldView, node: number): Recording | null {
  return ((nodes[node]?.state ?? null) as CutState | null)?.recording ?? null;
}

/** The number of the last snapshot of which the node's part is complete. */
export function completedBy(world: WorldView, node: number): number {
  const recording = recordingOf(world, node);
  if (recording === null) return 0;
  return recording.open.length === 0 ? recording.number : recording.number - 1;
}

type Part = Readonly<Omit<Recording, 'open'>>;

/**
 * Keeps complete parts, because one node may begin the next snapshot before another has finished.
 * O(nodes) when a part is completed.
 */
class Total implements Monitor {
  isVacuous = true;
  /** By node: its last two complete parts, the later first. No node is further ahead of another. */
  private parts = new Map<number, readonly Part[]>();

  afterEvent(world: WorldView, node: number): Finding | null {
    const recording = recordingOf(world, node);
    if (world.nodes[node]?.state === null) return null;
    const kept = this.parts.get(node) ?? [];
    const [last] = kept;
    // A crash has undone that part, and the node may record other coins the next time.
    if (last !== undefined && last.number > completedBy(world, node)) {
      this.parts.set(node, kept.slice(1));
    }
    if (recording === null || recording.open.length > 0) return null;
    const { number, coins, inFlight } = recording;
    if (last?.number === number && last.coins === coins && last.inFlight === inFlight) return null;
    const earlier = kept.filter((part) => part.number === number - 1);
    this.parts.set(node, [{ number, coins, inFlight }, ...earlier]);
    return this.addUp(world, number);
  }

  fork(): Total {
    const copy = new Total();
    copy.isVacuous = this.isVacuous;
    copy.parts = new Map(this.parts);
    return copy;
  }

  hash(place = (node: number): number => node): number {
    let sum = 0;
    for (const [node, parts] of this.parts) sum = (sum + finish(hashPlain(place(node), parts))) | 0;
    return sum;
  }

  private addUp(world: WorldView, number: number): Finding | null {
    const parts: Part[] = [];
    for (const { index } of world.nodes) {
      const part = this.parts.get(index)?.find((one) => one.number === number);
      if (part === undefined) return null;
      parts.push(part);
    }
    this.isVacuous = false;
    const found = parts.reduce((sum, { coins, inFlight }) => sum + coins + inFlight, 0);
    const all = parts.length * (world.options as CutOptions).opening;
    if (found === all) return null;
    return {
      message: `snapshot ${number} shows ${found} coins, but the total is ${all}`,
      facts: parts.map(({ coins, inFlight }, node) => ({
        text: `${nodeIdOf(world, node)} recorded ${coins} coins, and ${inFlight} in flight to it`,
        node: nodeIdOf(world, node),
      })),
    };
  }
}

/** O(1) after an event. */
class PartsComplete implements Monitor {
  isVacuous = true;
  /** By node: the number of the snapshot whose part was incomplete after its last event, or 0. */
  private open: number[] = [];

  afterEvent(world: WorldView, node: number): Finding | null {
    const recording = recordingOf(world, node);
    const before = this.open[node] ?? 0;
    this.open[node] = recording !== null && recording.open.length > 0 ? recording.number : 0;
    if (recording === null) return null;
    this.isVacuous = false;
    if (before === 0 || recording.number <= before) return null;
    const name = nodeIdOf(world, node);
    const message = `${name} abandons its part of snapshot ${before} for ${recording.number}`;
    return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
  }

  fork(): PartsComplete {
    const copy = new PartsComplete();
    copy.isVacuous = this.isVacuous;
    copy.open = [...this.open];
    return copy;
  }
}
