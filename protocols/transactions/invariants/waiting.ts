/** Bounds on how long transactions stay in doubt or deadlocked. */
import { finish, mixNumber, mixString } from '../../../sim/engine/index.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { CommitOptions } from '../commit/options.ts';
import type { CommitState } from '../commit/state.ts';
import { nodeIdOf } from '../../../invariants/index.ts';
import { stateOf } from './nodes.ts';

/** Two-phase commit does not have this property. That is its known weakness. */
export const nonBlocking: Invariant = {
  id: 'transactions/non-blocking',
  title: 'a running participant stays in doubt no longer than the termination protocol takes',
  source: 'Skeen 1981; Bernstein, Hadzilacos and Goodman 1987, §7.3, AC5',
  create: () => new Waiting({ waiters: inDoubt, patiences: 4, verb: 'is in doubt about' }),
};

/** What two-phase commit does guarantee: participants leave doubt once faults have ended. */
export const doubtEnds: Invariant = {
  id: 'transactions/doubt-ends',
  title: 'once all nodes are up and faults have ended, no participant stays in doubt for long',
  source: 'Bernstein, Hadzilacos and Goodman 1987, §7.3, AC5',
  create: () =>
    new Waiting({
      waiters: inDoubtWithAll,
      patiences: 4,
      verb: 'is, with all nodes up, in doubt about',
    }),
};

export const noDeadlock: Invariant = {
  id: 'transactions/no-deadlock',
  title: 'a deadlock does not last long',
  source: 'Bernstein, Hadzilacos and Goodman 1987, §3.5; Rosenkrantz, Stearns and Lewis 1978',
  create: () =>
    new Waiting({
      waiters: deadlocked,
      patiences: 10,
      verb: 'has a deadlock involving',
      hasSubject: hasLocks,
    }),
};

interface Wait {
  /** Selects the node's waiting transactions that an invariant is about. */
  waiters(world: WorldView, state: CommitState): readonly string[];
  readonly patiences: number;
  readonly verb: string;
  /** Whether such a wait could begin at this node. Default: only if one has. */
  hasSubject?(state: CommitState): boolean;
}

/**
 * Records when each transaction started waiting, and reports a wait longer than `patiences` failure
 * timeouts. Time counts only once no more faults are due. It has no meaning in a search, where any
 * message may be delayed.
 */
class Waiting implements Monitor {
  isVacuous = true;
  private readonly wait: Wait;
  /** By node and transaction: since when, in microseconds. */
  private readonly since: Map<string, number>;

  constructor(wait: Wait, since = new Map<string, number>()) {
    this.wait = wait;
    this.since = since;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const state = stateOf(world, node);
    const name = nodeIdOf(world, node);
    const isJudged = state !== null && world.faultsPending === 0;
    const waiting = isJudged ? this.wait.waiters(world, state) : [];
    if (isJudged) this.isVacuous &&= waiting.length === 0 && this.wait.hasSubject?.(state) !== true;
    for (const key of this.since.keys()) {
      const [who, id] = key.split(' ') as [string, string];
      if (who === name && !waiting.includes(id)) this.since.delete(key);
    }
    for (const id of waiting) {
      const key = `${name} ${id}`;
      const since = this.since.get(key);
      if (since === undefined) this.since.set(key, world.now);
      else if (world.now - since > boundUs(world, this.wait.patiences)) {
        const forMs = Math.round((world.now - since) / 1000);
        const message = `${name} ${this.wait.verb} ${id} for ${forMs} ms`;
        return {
          message,
          facts: [{ text: message, node: name, event: world.eventIndex }],
          witness: this.wait.verb,
        };
      }
    }
    return null;
  }

  fork(): Waiting {
    const copy = new Waiting(this.wait, new Map(this.since));
    copy.isVacuous = this.isVacuous;
    return copy;
  }

  hash(): number {
    let sum = 0;
    for (const [key, since] of this.since) {
      sum = (sum + finish(mixNumber(mixString(5, key), since))) | 0;
    }
    return sum;
  }
}

function boundUs({ options }: WorldView, patiences: number): number {
  const { resendMs, patience } = options as CommitOptions;
  return patiences * (patience + 1) * resendMs * 1000;
}

/**
 * A participant that crashed after voting may have to wait for others that are down. After a total
 * failure, the last one to fail knows most (Bernstein, Hadzilacos and Goodman 1987, §7.5).
 */
function inDoubt(world: WorldView, { prepared, workspaces }: CommitState): readonly string[] {
  const isUp = (name: string) =>
    world.nodes.some(({ id, status }) => id === name && status === 'up');
  return workspaces.flatMap(({ id, phase, wasDown, participants }) =>
    phase !== 'active' &&
    prepared.some((record) => record.id === id) &&
    (!wasDown || participants.every(isUp))
      ? [id]
      : [],
  );
}

function inDoubtWithAll(world: WorldView, state: CommitState): readonly string[] {
  return world.nodes.every(({ status }) => status === 'up') ? inDoubt(world, state) : [];
}

function hasLocks({ locks }: CommitState): boolean {
  return locks.length > 0;
}

/** This node's waiting transactions that are on a cycle of the global waits-for graph. */
export function deadlocked(world: WorldView, own: CommitState): readonly string[] {
  if (own.locks.every(({ queue }) => queue.length === 0)) return [];
  const edges = new Map<string, string[]>();
  for (const node of world.nodes) {
    for (const { holders, queue } of stateOf(world, node.index)?.locks ?? []) {
      for (const [i, claim] of queue.entries()) {
        const blockers = [...holders, ...queue.slice(0, i)].filter(
          (other) =>
            other.transaction !== claim.transaction &&
            (other.mode === 'exclusive' || claim.mode === 'exclusive'),
        );
        const known = edges.get(claim.transaction) ?? [];
        edges.set(claim.transaction, [...known, ...blockers.map((one) => one.transaction)]);
      }
    }
  }
  const waiters = own.locks.flatMap(({ queue }) => queue.map((claim) => claim.transaction));
  return [...new Set(waiters)].filter((id) => leadsBack(edges, id));
}

function leadsBack(edges: ReadonlyMap<string, readonly string[]>, start: string): boolean {
  const seen = new Set<string>();
  const open = [...(edges.get(start) ?? [])];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    if (next === start) return true;
    if (seen.has(next)) continue;
    seen.add(next);
    open.push(...(edges.get(next) ?? []));
  }
  return false;
}
