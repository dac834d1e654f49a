/** A replica's timestamps never decrease: Lynch and Shvartsman 1997, propagation phase. */
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { Version } from '../messages.ts';
import type { Table } from '../../common/index.ts';
import { compareTimestamps, describeVersion, stateOf } from './replicas.ts';
import { nodeIdOf } from '../../../invariants/index.ts';

export const timestampsGrow: Invariant = {
  id: 'quorum-register/timestamps-grow',
  title: 'a running replica never replaces a version with an older one',
  source: 'Lynch and Shvartsman 1997, §4',
  create: () => new TimestampsGrow(new Map()),
};

/** A replica's last observed state. */
interface Before {
  readonly incarnation: number;
  readonly registers: Table<Version>;
}

/** O(keys) after an event that changed a register, else O(1). */
class TimestampsGrow implements Monitor {
  isVacuous = true;
  private readonly before: Map<number, Before>;

  constructor(before: Map<number, Before>) {
    this.before = before;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const state = stateOf(world, node);
    if (state === null) return null;
    const { registers } = state;
    const incarnation = world.nodes[node]?.incarnation ?? 0;
    const before = this.before.get(node);
    if (before?.incarnation === incarnation && before.registers.version === registers.version) {
      return null;
    }
    this.before.set(node, { incarnation, registers: registers.fork() });
    // A crash may lose unsynced versions. That is not a violation.
    if (before?.incarnation !== incarnation) return null;
    for (const [key, old] of before.registers.entries()) {
      this.isVacuous = false;
      const now = registers.get(key);
      if (now === old || (now !== undefined && compareTimestamps(now, old) >= 0)) continue;
      return fell(world, node, key, old, now ?? null);
    }
    return null;
  }

  fork(): TimestampsGrow {
    const copy = new TimestampsGrow(new Map(this.before));
    copy.isVacuous = this.isVacuous;
    return copy;
  }
}

function fell(
  world: WorldView,
  node: number,
  key: string,
  old: Version,
  now: Version | null,
): Finding {
  const name = nodeIdOf(world, node);
  const present = now === null ? 'nothing' : describeVersion(now);
  return {
    message: `${name} held ${key}=${describeVersion(old)} and went back to ${present}`,
    facts: [
      { text: `${name} held ${key}=${describeVersion(old)}`, node: name },
      { text: `${name} holds ${present}`, node: name, event: world.eventIndex },
    ],
  };
}
