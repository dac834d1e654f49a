/** The additional faults that a search can inject into processes and their connections. */
import type { World } from '../engine/index.ts';
import type { Fault } from '../faults/index.ts';

/** A way to stop a node other than a crash. An upgrade also restarts it. */
interface End {
  readonly kind: 'kill' | 'upgrade';
  readonly node: number;
}

export class ProcessFaults {
  ends: readonly End[] = [];
  /** The pairs of nodes that have a connection, once each. */
  private links: readonly (readonly [string, string])[] = [];
  /** By node: the peers of its connections. */
  private peers: (readonly string[])[] = [];

  private readonly permits: (fault: Fault) => boolean;

  constructor(permits: (fault: Fault) => boolean) {
    this.permits = permits;
  }

  /** How many connections may break. */
  get breaks(): number {
    return this.links.length;
  }

  break(index: number): Fault {
    return { kind: 'break', nodes: this.links[index] as readonly string[] };
  }

  end(world: World, index: number): Fault {
    const { kind, node } = this.ends[index] as End;
    return { kind, nodes: [world.nodeIds[node] as string] };
  }

  lookAtAll(world: World): void {
    const { protocol, nodes } = world;
    const { versions = 1 } = protocol;
    const up = nodes.filter(({ status }) => status === 'up');
    const kills = protocol.onKill === undefined ? [] : up;
    const upgrades = up.filter(({ version }) => version + 1 < versions);
    this.ends = [
      ...kills.map(({ index }): End => ({ kind: 'kill', node: index })),
      ...upgrades.map(({ index }): End => ({ kind: 'upgrade', node: index })),
    ].filter(({ kind, node }) => this.permits({ kind, nodes: [world.nodeIds[node] as string] }));
    this.peers = nodes.map(() => []);
    for (const { index } of nodes) this.lookAt(world, index);
  }

  /** Only an event at a node can open or close that node's connections. */
  lookAt({ nodes, nodeIds, protocol }: World, node: number): void {
    if (protocol.streams === undefined) return;
    const state = nodes[node]?.state ?? null;
    this.peers[node] = state === null ? [] : protocol.streams(state).map(({ peer }) => peer);
    const up = nodes.filter(({ status }) => status === 'up').map(({ id }) => id);
    const isLinked = (one: string, other: string) =>
      this.peers[nodeIds.indexOf(one)]?.includes(other) === true;
    this.links = up.flatMap((one, i) =>
      up
        .slice(i + 1)
        .filter((other) => isLinked(one, other) || isLinked(other, one))
        .filter((other) => this.permits({ kind: 'break', nodes: [one, other] }))
        .map((other) => [one, other] as const),
    );
  }
}
