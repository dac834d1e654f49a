/** A confirmed write stays on enough disks while its copies move. */
import { diskOf, nodeIdOf } from '../../../../invariants/index.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../../../../sim/engine/index.ts';
import { recorderOf } from '../../../../sim/history/index.ts';
import type { Table } from '../../../common/index.ts';
import type { Membership } from '../membership.ts';
import type { Version } from '../messages.ts';
import type { StoreOptions, StoreState } from '../state.ts';
import { isLater, sizeOf, stateOf } from './nodes.ts';

export const acknowledgedIsStored: Invariant = {
  id: 'consistent-hashing/acknowledged-is-stored',
  title: 'a confirmed write, or a later one, is on W disks, even while nodes join and leave',
  source: 'DeCandia et al. 2007, §4.5 and §4.8; scylladb/scylladb#2308',
  create: () => new AcknowledgedIsStored(),
};

/** O(clients + keys of this node) after an event that changed its writes or its disk, else O(1). */
class AcknowledgedIsStored implements Monitor {
  /** By key: the latest version confirmed to a client. */
  private readonly known: Map<string, Version>;
  /**
   * For each version that may still matter, the smallest ring size since it was written. That ring
   * could not hold more copies, and a larger ring needs time to get them.
   */
  private readonly fewest: Map<Version, number>;
  private readonly rings: Map<number, Membership>;
  /** By node: its smallest ring size since the last ring on its disk, which may skip some rings. */
  private readonly sizes: Map<number, number>;
  private readonly writes: Map<number, StoreState['writes']>;
  private readonly items: Map<number, Table<Version>>;

  constructor(from?: AcknowledgedIsStored) {
    this.known = new Map(from?.known);
    this.fewest = new Map(from?.fewest);
    this.rings = new Map(from?.rings);
    this.sizes = new Map(from?.sizes);
    this.writes = new Map(from?.writes);
    this.items = new Map(from?.items);
  }

  get isVacuous(): boolean {
    return this.known.size === 0;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    this.lookAtRing(world, node);
    const keys = [...this.confirmed(world, node), ...this.changed(world, node)];
    const { ring } = (world.nodes[node]?.durable ?? {}) as Partial<StoreState>;
    if (ring !== undefined && ring === this.rings.get(node)) this.sizes.set(node, sizeOf(ring));
    for (const key of keys) {
      const finding = this.check(world, node, key);
      if (finding !== null) return finding;
    }
    return null;
  }

  /** What a client was told counts, whatever its coordinator has noted. */
  afterClient(world: WorldView): Finding | null {
    const request = recorderOf(world)?.confirmedAt(world.eventIndex) ?? null;
    if (request === null) return null;
    const [first, second] = world.nodes.flatMap((node) => {
      const disk: Partial<StoreState> | null = diskOf(node);
      const write = disk?.writes?.get(request.client);
      return write?.sequence === request.sequence ? { index: node.index, ...write } : [];
    });
    // With two coordinators, the answer does not say which version it confirms.
    if (first === undefined || second !== undefined) return null;
    const { index, key, version } = first;
    return this.confirm(key, version) ? this.check(world, index, key) : null;
  }

  fork(): AcknowledgedIsStored {
    return new AcknowledgedIsStored(this);
  }

  private lookAtRing(world: WorldView, node: number): void {
    const ring = stateOf(world, node)?.ring;
    if (ring === undefined || ring === this.rings.get(node)) return;
    this.rings.set(node, ring);
    const size = sizeOf(ring);
    this.sizes.set(node, Math.min(size, this.sizes.get(node) ?? size));
    for (const [version, before] of this.fewest) {
      if (size < before) this.fewest.set(version, size);
    }
  }

  /** The keys for which this node has just confirmed the newest version so far. */
  private confirmed(world: WorldView, node: number): string[] {
    // Read the disk, because the response also waits for the coordinator's own write.
    const { writes } = (world.nodes[node]?.durable ?? {}) as Partial<StoreState>;
    const before = this.writes.get(node);
    if (writes === undefined || writes.version === before?.version) return [];
    this.writes.set(node, writes.fork());
    return [...writes.entries()].flatMap(([client, write]) => {
      const last = before?.get(client);
      if (last === write) return [];
      const { key, version, confirmed } = write;
      if (last !== undefined && last.version !== version) this.forget(last.key, last.version);
      if (!this.fewest.has(version)) this.fewest.set(version, this.smallest());
      return confirmed && this.confirm(key, version) ? [key] : [];
    });
  }

  /** Returns whether the version is the newest confirmed one. */
  private confirm(key: string, version: Version): boolean {
    const known = this.known.get(key);
    if (known !== undefined && !isLater(version, known)) return false;
    if (known !== undefined) this.fewest.delete(known);
    this.known.set(key, version);
    return true;
  }

  private smallest(): number {
    return Math.min(...this.sizes.values());
  }

  /** A client's earlier write counts only if it is the last one that was confirmed. */
  private forget(key: string, version: Version): void {
    if (this.known.get(key) !== version) this.fewest.delete(version);
  }

  /** The keys that were removed from or changed on this node's disk. */
  private changed({ nodes }: WorldView, node: number): string[] {
    const { items } = (nodes[node]?.durable ?? {}) as Partial<StoreState>;
    const before = this.items.get(node);
    if (items === undefined || items.version === before?.version) return [];
    this.items.set(node, items.fork());
    return [...(before?.entries() ?? [])].flatMap(([key, version]) =>
      items.get(key) === version ? [] : [key],
    );
  }

  private check(world: WorldView, node: number, key: string): Finding | null {
    const version = this.known.get(key);
    if (version === undefined) return null;
    const disks = world.nodes.map((one) => (diskOf(one) ?? {}) as Partial<StoreState>);
    const holders = world.nodeIds.filter((_, i) => {
      const held = disks[i]?.items?.get(key);
      return held !== undefined && !isLater(version, held);
    });
    const { writeQuorum, copies } = world.options as StoreOptions;
    // Even an empty ring must not lose the last copy.
    const fewest = Math.max(1, this.fewest.get(version) ?? Infinity);
    if (holders.length >= Math.min(writeQuorum, copies, fewest)) return null;
    const where = holders.length === 0 ? 'no disk' : `the disk of ${holders.join(', ')} only`;
    const what = `${key}=${JSON.stringify(version.value)}`;
    return {
      message: `${what} was confirmed by ${version.node}, but is on ${where}`,
      facts: [
        { text: `${version.node} confirmed ${what}`, node: version.node },
        { text: `it is on ${where}`, node: nodeIdOf(world, node), event: world.eventIndex },
      ],
      witness: { copies: holders.length },
    };
  }
}
