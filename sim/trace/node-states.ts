/** The recorder's view of the nodes' states: patches for each event, and snapshots. */
import { contentHash, EventKind } from '../engine/index.ts';
import type { NodeView, PendingEvent, World } from '../engine/index.ts';
import type { Snapshot, TracedNode, TraceEvent } from './format.ts';
import { Mirror } from './mirror.ts';
import { own } from './own.ts';
import { contentOf } from './part.ts';

export class NodeStates {
  private readonly world: World;
  private readonly mirrors: readonly Mirror[];
  private readonly hostFacts = new Set<Readonly<Record<string, string>>>();

  constructor(world: World) {
    this.world = world;
    this.mirrors = world.nodes.map((node) => new Mirror(node));
    world.nodes.forEach((_, node) => this.noteHostFacts(node));
  }

  /** What the nodes have used of the host, if anything. */
  get host(): Record<string, string> | undefined {
    if (this.hostFacts.size === 0) return undefined;
    return Object.fromEntries([...this.hostFacts].flatMap((facts) => Object.entries(facts)));
  }

  snapshot(): Snapshot {
    const nodes = this.mirrors.map(({ root }) => contentOf(root) as TracedNode);
    return { index: this.world.eventIndex, nodes };
  }

  /** A handler changes only its own node. A fault, the start-up and a driver can change any. */
  changes({ actor, kind }: PendingEvent): TraceEvent['changes'] {
    let changes: TraceEvent['changes'];
    const { isStarting, driver } = this.world;
    const mayChangeAny = kind === EventKind.fault || isStarting || driver !== undefined;
    const to = mayChangeAny ? this.mirrors.length : Math.min(actor + 1, this.mirrors.length);
    for (let node = mayChangeAny ? 0 : actor; node < to; node++) {
      const patches = this.mirrors[node]?.update(this.world.nodes[node] as NodeView) ?? null;
      if (patches === null) continue;
      this.noteHostFacts(node);
      if (changes === undefined) changes = [{ node, patches }];
      else changes.push({ node, patches });
    }
    return changes;
  }

  private noteHostFacts(node: number): void {
    const state = this.world.nodes[node]?.state;
    const facts = state && this.world.protocol.hostFacts?.(state);
    if (facts) this.hostFacts.add(facts);
  }
}

/** What a trace without states keeps of each node at its end. */
export function stateHash({ status, incarnation, state }: NodeView): number {
  return contentHash([status, incarnation, own(state)]) >>> 0;
}
