/** What a Byzantine node has to make a lie from: the messages that it has seen, and its draws. */
import type { World } from '../../engine/index.ts';
import { shuffled } from '../nodes.ts';
import { flattened } from './flat.ts';
import type { Labels } from './labels.ts';
import { SeenParts, type Part } from './parts.ts';
import type { ByzantineAdversary } from './state.ts';

export class Forger {
  readonly world: World;
  readonly adversary: ByzantineAdversary;
  readonly node: number;
  readonly self: string;
  readonly labels: Labels;
  /** An integer in [0, bound). */
  readonly draw: (bound: number) => number;
  readonly seen: SeenParts;

  /** The world must have an adversary. By default, the node has seen all that this remembers. */
  constructor(world: World, node: number, draw: Forger['draw'], seen = rememberedIn(world)) {
    this.world = world;
    this.adversary = world.adversary as ByzantineAdversary;
    this.node = node;
    this.self = world.nodeIds[node] as string;
    this.labels = this.adversary.labelsIn(world);
    this.draw = draw;
    this.seen = seen;
  }

  oneOf<T>(items: readonly T[]): T | undefined {
    return items.length === 0 ? undefined : items[this.draw(items.length)];
  }

  percent(share: number): boolean {
    return share >= 100 || (share > 0 && this.draw(100) < share);
  }

  inAnyOrder<T>(items: readonly T[]): T[] {
    return shuffled(items.length, this.draw).map((i) => items[i] as T);
  }
}

/** A message as edits read it. `lieOf` gives it its own layout back. */
export function formOf({ protocol }: World, payload: unknown): Part {
  return protocol.isClass ? flattened(payload as Part) : (payload as Part);
}

export function rememberedIn(world: World): SeenParts {
  const seen = new SeenParts();
  for (const { from, payload } of (world.adversary as ByzantineAdversary).memory.messages) {
    seen.add(formOf(world, payload), world.nodeIds[from]);
  }
  return seen;
}
