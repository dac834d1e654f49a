/** Views of the world in which the invariants of Raft and of ranges find the nodes they expect. */
import { diskOf } from '../../../../invariants/index.ts';
import type { NodeView, World, WorldView } from '../../../../sim/engine/index.ts';
import type { Group, HostState } from '../../../common/index.ts';

/** The world with other nodes. Its time and its faults stay current. */
export class View implements WorldView {
  readonly nodes: readonly NodeView[];
  readonly nodeIds: readonly string[];
  readonly options: unknown;
  readonly clientsConfig = null;
  private readonly world: WorldView;

  constructor(world: WorldView, nodes: readonly NodeView[], options: unknown) {
    this.world = world;
    this.nodes = nodes;
    this.nodeIds = nodes.map(({ id }) => id);
    this.options = options;
  }

  get protocol(): WorldView['protocol'] {
    return this.world.protocol;
  }

  get now(): number {
    return this.world.now;
  }

  get eventIndex(): number {
    return this.world.eventIndex;
  }

  get faultsPending(): number {
    return this.world.faultsPending;
  }

  get lastFaultAt(): number {
    return this.world.lastFaultAt;
  }

  get correctNodes(): readonly NodeView[] {
    const { correctNodes, nodes } = this.world;
    if (correctNodes.length === nodes.length) return this.nodes;
    return this.nodes.filter(({ index }) => !this.isByzantine(index));
  }

  isByzantine(node: number): boolean {
    const index = this.world.nodeIds.indexOf(this.nodeIds[node] ?? '');
    return index >= 0 && this.world.isByzantine(index);
  }

  isSigned(...signed: Parameters<WorldView['isSigned']>): boolean {
    return this.world.isSigned(...signed);
  }
}

/** A group as a cluster of its own. */
export function groupView(world: WorldView, { name, members, options }: Group): WorldView {
  return new View(
    world,
    members.map((id, index) => new Member(world, name, id, index)),
    options,
  );
}

class Member implements NodeView {
  readonly id: string;
  readonly index: number;
  private readonly world: WorldView;
  private readonly group: string;
  private readonly outerIndex: number;

  constructor(world: WorldView, group: string, id: string, index: number) {
    this.id = id;
    this.index = index;
    this.world = world;
    this.group = group;
    this.outerIndex = world.nodeIds.indexOf(id);
  }

  get status(): NodeView['status'] {
    return this.node.status;
  }

  get incarnation(): number {
    return this.node.incarnation;
  }

  get waitsForDisk(): boolean {
    return this.node.waitsForDisk ?? false;
  }

  get state(): object | null {
    return (this.node.state as HostState | null)?.groups[this.group] ?? null;
  }

  get durable(): object | null {
    const durable: Partial<HostState> | null = diskOf(this.node);
    return durable?.disks?.[this.group] ?? null;
  }

  /** Early warnings read what completed syncs have covered. */
  get disk(): { readonly content: object | null } {
    const content = (this.world as World).nodes[this.outerIndex]?.disk.content;
    return { content: (content as Partial<HostState> | null)?.disks?.[this.group] ?? null };
  }

  private get node(): NodeView {
    return this.world.nodes[this.outerIndex] as NodeView;
  }
}
