/** Applies Raft's invariants to each group, and those of ranges to what the groups have applied. */
import { mix, vacuousBy } from '../../../../sim/engine/index.ts';
import type {
  Finding,
  Invariant,
  Monitor,
  NodeView,
  WorldView,
} from '../../../../sim/engine/index.ts';
import type { Group } from '../../../common/index.ts';
import type { firstHeld, RangeState } from '../../ranges/state.ts';
import type { Replica, ReplicatedOptions } from '../state.ts';
import type { OWNER_KEY, Stored } from '../stored.ts';
import { groupView, View } from './views.ts';

/** Those of Raft's invariants that share one monitor, which are its safety properties. */
export function inEachGroup(all: readonly Invariant[]): Invariant[] {
  const shared = all[0]?.together;
  if (shared === undefined) return [];
  const together = (world: WorldView, chosen: readonly Invariant[]): Monitor =>
    new EachGroup(
      groupViews(world).map((view) => shared(view, chosen)),
      chosen,
    );
  return all
    .filter((invariant) => invariant.together === shared)
    .map((invariant) => ({
      ...invariant,
      together,
      create: (world) => together(world, [invariant]),
    }));
}

function groupsIn(world: WorldView): Group[] {
  const { directory, inner, groups } = world.options as ReplicatedOptions;
  return [{ name: 'directory', members: directory, options: inner }, ...groups];
}

function groupViews(world: WorldView): WorldView[] {
  return groupsIn(world).map((group) => groupView(world, group));
}

class EachGroup implements Monitor {
  private readonly monitors: readonly Monitor[];
  private readonly chosen: readonly Invariant[];
  /** Built on first use, because a fork belongs to another world. */
  private views: readonly WorldView[] = [];
  private viewed: WorldView | null = null;

  constructor(monitors: readonly Monitor[], chosen: readonly Invariant[]) {
    this.monitors = monitors;
    this.chosen = chosen;
  }

  /** The invariants that no group has given anything to check. */
  get vacuous(): string[] {
    const isVacuous = (id: string): boolean =>
      this.monitors.every((monitor) => vacuousBy({ id, monitor }).includes(id));
    return this.chosen.map(({ id }) => id).filter(isVacuous);
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    if (world !== this.viewed) this.views = groupViews(world);
    this.viewed = world;
    for (const [i, view] of this.views.entries()) {
      const member = view.nodeIds.indexOf(world.nodeIds[node] ?? '');
      const finding = member < 0 ? null : this.monitors[i]?.afterEvent(view, member);
      if (!finding) continue;
      const group = groupsIn(world)[i]?.name ?? '';
      return { ...finding, message: `in group ${group}, ${finding.message}` };
    }
    return null;
  }

  fork(): Monitor {
    return new EachGroup(
      this.monitors.map((monitor) => monitor.fork()),
      this.chosen,
    );
  }

  hash(): number {
    return this.monitors.reduce((sum, monitor) => mix(sum, monitor.hash?.() ?? 0), 0);
  }
}

/** A group as one node, in the latest state that any of its members has applied. */
type OwnerView = NodeView & { readonly applied: number };

/** Invariants of ranges, with groups in place of nodes. */
export function amongOwners(
  all: readonly Invariant[],
  initialRanges: typeof firstHeld,
): Invariant[] {
  const together = (world: WorldView, chosen: readonly Invariant[]): Monitor => {
    const { groups, owner } = world.options as ReplicatedOptions;
    const owners = groups.map(({ name }, index) =>
      ownerView(name, index, { held: initialRanges(owner, { self: name, nodes: [] }) }, 0),
    );
    const view = new View(world, owners, owner);
    const checks = all
      .filter(({ id }) => chosen.some((one) => one.id === id))
      .map((invariant) => ({ id: invariant.id, monitor: invariant.create(view) }));
    return new AmongOwners(checks, owners);
  };
  return all.map((invariant) => ({
    ...invariant,
    together,
    create: (world) => together(world, [invariant]),
  }));
}

/** What a group has applied is committed, so it also counts as its disk. */
function ownerView(id: string, index: number, state: object, applied: number): OwnerView {
  return { id, index, status: 'up', state, durable: state, incarnation: 0, applied };
}

/** The group as this member has it, if the member has applied more than was known. */
function latestOf(known: OwnerView, member: RangeState): OwnerView {
  const { id, index, applied } = known;
  const replica = member.groups[id] as Replica | undefined;
  if (replica === undefined || replica.lastApplied <= applied) return known;
  const stored = replica.machine.read('owner' satisfies typeof OWNER_KEY) as Stored | null;
  if (stored === null) return known;
  // The invariants read a range's machine only through its snapshot.
  const held = stored.held.map((one) => ({ ...one, machine: { snapshot: () => one.machine } }));
  return ownerView(id, index, { held }, replica.lastApplied);
}

type Check = { readonly id: string; readonly monitor: Monitor };

class AmongOwners implements Monitor {
  private readonly checks: readonly Check[];
  private owners: readonly OwnerView[];

  constructor(checks: readonly Check[], owners: readonly OwnerView[]) {
    this.checks = checks;
    this.owners = owners;
  }

  get vacuous(): string[] {
    return this.checks.flatMap(vacuousBy);
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const { state, id: member } = world.nodes[node] as NodeView;
    if (state === null) return null;
    // In one event, a range may leave one group of this node and reach another.
    const before = this.owners;
    this.owners = before.map((known) => latestOf(known, state as RangeState));
    const { owner } = world.options as ReplicatedOptions;
    for (const { index } of this.owners.filter((one, i) => one !== before[i])) {
      const view = new View(world, this.owners, owner);
      for (const { id: invariant, monitor } of this.checks) {
        const finding = monitor.afterEvent(view, index);
        if (finding === null) continue;
        const { message } = finding;
        return {
          invariant,
          message,
          facts: [{ text: message, node: member, event: world.eventIndex }],
        };
      }
    }
    return null;
  }

  fork(): Monitor {
    const checks = this.checks.map(({ id, monitor }) => ({ id, monitor: monitor.fork() }));
    return new AmongOwners(checks, this.owners);
  }
}
