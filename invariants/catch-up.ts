/** Every member catches up. A quorum goes on without it, so no other check sees its stall. */
import type { Fact, Finding, Invariant, Monitor, Warning } from '../sim/engine/index.ts';
import type { RunFact, WarningSource, WorldView } from '../sim/engine/index.ts';
import { nodeIdOf } from './nodes.ts';

/** A running member that the others have to bring up to date. */
export interface Member {
  readonly node: number;
  /** The position that it has reached. */
  readonly has: number;
  /** The position that it is owed now. */
  readonly goal: number;
  /** Another value shows progress on the way there, such as a further chunk of a snapshot. */
  readonly step?: string;
  /** The position from which a repair would begin. A new minimum is progress too. */
  readonly repairsFrom?: number;
  /** The limit that holds back a backlog for it, if there is one at this moment. */
  readonly limit?: string;
}

export interface Following {
  readonly deadlineMs: NonNullable<Invariant['deadlineMs']>;
  /** Null while nothing is owed, because no leader or no quorum is there. */
  members(world: WorldView): readonly Member[] | null;
  /** What a position counts, in the singular. */
  readonly unit: string;
  standings(world: WorldView): Fact[];
}

/** The monitor looks at the members this many times within a deadline. */
const LOOKS = 100;

/** A member on the way to a goal. Under load it always trails, so it then gets the next one. */
interface Chase {
  readonly goal: number;
  /** How far behind it was when it got that goal. */
  readonly gap: number;
  /** Whether a limit held it back then. */
  readonly wasLimited: boolean;
  readonly beganAt: number;
  /** As it was at its last progress. */
  readonly member: Member;
  readonly movedAt: number;
  /** Whether it has reached a goal since the last fault. */
  readonly hasArrived: boolean;
}

/** O(1) after most events. Assumes that events happen in order of virtual time. */
export class CatchUp implements Monitor, WarningSource {
  judged = false;
  /** True until there has been something to catch up with. */
  isVacuous = true;
  private readonly following: Following;
  /** By node. Replaced, never mutated, because forks share it. */
  private chases: ReadonlyMap<number, Chase> = new Map();
  private lastFaultAt = -1;
  private nextLookAt = 0;
  private overload: Warning | null = null;

  constructor(following: Following) {
    this.following = following;
  }

  afterEvent(world: WorldView): Finding | null {
    return this.isCalm(world) && world.now >= this.nextLookAt ? this.look(world) : null;
  }

  atStop(world: WorldView): Finding | null {
    return this.isCalm(world) ? this.look(world) : null;
  }

  warningsSoFar(): Warning[] {
    return this.overload === null ? [] : [this.overload];
  }

  tallied(): RunFact[] {
    return this.overload === null ? [] : ['link-overloaded'];
  }

  fork(): CatchUp {
    return Object.assign(new CatchUp(this.following), this);
  }

  /** Begins anew after each fault. */
  private isCalm({ faultsPending, lastFaultAt }: WorldView): boolean {
    if (faultsPending === 0 && lastFaultAt === this.lastFaultAt) return true;
    this.lastFaultAt = lastFaultAt;
    this.judged = false;
    this.nextLookAt = 0;
    if (this.chases.size > 0) this.chases = new Map();
    return faultsPending === 0;
  }

  private look(world: WorldView): Finding | null {
    const deadlineUs = 1000 * this.following.deadlineMs(world, world);
    this.nextLookAt = world.now + deadlineUs / LOOKS;
    const members = this.following.members(world);
    // Time does not count while nothing is owed.
    const chases =
      members?.map((member) => this.continued(world, member)) ??
      [...this.chases.values()].map((chase) => ({ ...chase, movedAt: world.now }));
    this.chases = new Map(chases.map((chase) => [chase.member.node, chase]));
    if (members === null) return null;
    this.isVacuous &&= members.every(({ goal }) => goal === 0);
    const stuck = chases.find(({ movedAt }) => world.now - movedAt > deadlineUs);
    this.judged = stuck !== undefined || chases.every(({ hasArrived }) => hasArrived);
    return stuck === undefined ? null : this.stall(world, stuck, deadlineUs);
  }

  private continued(world: WorldView, member: Member): Chase {
    const { now } = world;
    const { node, has, goal } = member;
    const before = this.chases.get(node);
    if (before !== undefined && has < Math.min(goal, before.goal)) {
      return hasMoved(before.member, member) ? { ...before, member, movedAt: now } : before;
    }
    const gap = goal - has;
    const wasLimited = member.limit !== undefined;
    if (wasLimited && before?.wasLimited === true && gap > before.gap) {
      this.overload ??= growingLag(world, member, before);
    }
    const hasArrived = before !== undefined || gap <= 0;
    return { goal, gap, wasLimited, beganAt: now, member, movedAt: now, hasArrived };
  }

  private stall(world: WorldView, { member, goal }: Chase, deadlineUs: number): Finding {
    const { unit } = this.following;
    return {
      message:
        `${nodeIdOf(world, member.node)} lacks ${unit} ${goal}, and has stayed at ${member.has} ` +
        `for ${deadlineUs / 1000} ms without faults`,
      key: 'a member does not catch up',
      facts: this.following.standings(world),
    };
  }
}

function hasMoved(before: Member, { has, step, repairsFrom = Infinity }: Member): boolean {
  return has > before.has || step !== before.step || repairsFrom < (before.repairsFrom ?? Infinity);
}

function growingLag(world: WorldView, { node, has, goal, limit }: Member, before: Chase): Warning {
  const name = nodeIdOf(world, node);
  const withinMs = Math.round((world.now - before.beganAt) / 1000);
  const text = `its lag has grown from ${before.gap} to ${goal - has} within ${withinMs} ms`;
  return {
    id: 'link-overloaded',
    message: `the link to ${name} cannot carry the load with ${limit}: ${text}`,
    facts: [{ text: `${name} has reached ${has} of ${goal}`, node: name, event: world.eventIndex }],
  };
}
