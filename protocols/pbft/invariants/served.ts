/**
 * Progress for each client: Castro and Liskov, §3. `pbft/liveness` is content with any execution,
 * and so misses a primary that serves all clients but one.
 */
import { nodeIdOf } from '../../../invariants/index.ts';
import type {
  Finding,
  Invariant,
  Monitor,
  Request,
  World,
  WorldView,
} from '../../../sim/engine/index.ts';
import type { PbftOptions } from '../options.ts';
import type { PbftState } from '../state.ts';
import {
  allowedUs,
  attemptsOf,
  boundMs,
  standings,
  statesOf,
  timeoutUs,
  TIMEOUTS,
  wasToleratedLie,
} from './progress.ts';
import { faultsOf, pbftState, quorumOf } from './replicas.ts';

/** Of this many attempts, one has gone to all replicas. A lossy network needs more. */
const ATTEMPTS = 3;

/**
 * The timeouts that a Byzantine primary can take for one client: one to order its request, and four
 * for the numbers before it, while the backups seem to catch up.
 */
const SLOWEST_TURN = 5;

export const everyClientServed: Invariant = {
  id: 'pbft/every-client-served',
  kind: 'eventually',
  needsEveryLink: true,
  holdsOnceJudged: true,
  deadlineMs: (cluster) => boundMs(cluster, TIMEOUTS),
  needsOnlyQuorum: true,
  title:
    'after the last fault, a client is served if it keeps asking, or f + 1 replicas wait for it',
  source: 'Castro and Liskov 1999, §3 and §4.4',
  correctOnly: true,
  create: () => new ServedMonitor(),
};

/** A replica waits for a request of a client. */
type Wait = { readonly node: number; readonly client: string };

/** In microseconds. */
type Period = { readonly since: number; readonly deadline: number };

/** The attempts of a client since one of its requests last took effect. */
type Asking = {
  readonly latest: Request;
  readonly count: number;
  /** Begins once all replicas have been asked. */
  readonly period: Period | null;
};

/**
 * It follows the replicas in rounds. A round takes the waits at its start, and ends when at most f
 * replicas have one of them left: so few may have left the view, and cannot force another (§4.5.2).
 */
class ServedMonitor implements Monitor {
  private lastFaultAt = -1;
  /** Several faults may happen at one time. */
  private lastFault: World['lastFault'] = null;
  /** By replica: its last executed number when it was last observed. */
  private executed: number[] = [];
  private highest = 0;
  /** Whether `highest` has grown or a wait has ended since the last fault. */
  private hasExecuted = false;
  private round: Period | null = null;
  private waits: readonly Wait[] = [];
  private isFirstRound = true;
  /** The operations that were open at the last fault, and still are. Null during a fault. */
  private oldest: readonly Request[] | null = null;
  private asking = new Map<string, Asking>();
  /** Extends every period, once a Byzantine primary has served a client late. */
  private extraUs = 0;

  get judged(): boolean {
    return this.hasExecuted && !this.isFirstRound && this.oldest?.length === 0;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const state = pbftState(world, node);
    const before = this.executed[node] ?? 0;
    const executed = state?.lastExecuted ?? 0;
    const isHighest = executed > this.highest;
    this.executed[node] = executed;
    if (isHighest) this.highest = executed;
    if (!this.isFaultFree(world)) return null;
    if (isHighest) this.hasExecuted = true;
    if (state !== null && executed > before) this.noteExecuted(world, node, state, before);
    return this.atStop(world);
  }

  afterClient(world: WorldView): Finding | null {
    if (!this.isFaultFree(world)) return null;
    const attempts = attemptsOf(world);
    this.oldest = (this.oldest ?? []).filter(({ client, sequence }) =>
      attempts.some((open) => open.client === client && open.sequence === sequence),
    );
    for (const attempt of attempts) {
      const finding = this.noteAttempt(world, attempt);
      if (finding !== null) return finding;
    }
    return null;
  }

  atStop(world: WorldView): Finding | null {
    if (!this.isFaultFree(world)) return null;
    if (new Set(this.waits.map(({ node }) => node)).size <= faultsOf(world)) this.nextRound(world);
    const { round, waits } = this;
    if (round === null || !this.isOverdue(world, round)) return null;
    const told = waits.map(({ node, client }) => `${nodeIdOf(world, node)} for ${client}`);
    return {
      message: `replicas have waited in vain for ${this.lengthMs(round)} ms: ${told.join(', ')}`,
      facts: standings(world),
    };
  }

  fork(): Monitor {
    const copy = Object.assign(new ServedMonitor(), this as Partial<ServedMonitor>);
    copy.executed = this.executed.slice();
    copy.asking = new Map(this.asking);
    return copy;
  }

  /** Starts anew after each fault. */
  private isFaultFree(world: WorldView): boolean {
    const isFaulty = world.faultsPending > 0;
    const { lastFault, lastFaultAt } = world as World;
    const hasChanged = lastFault !== this.lastFault || lastFaultAt !== this.lastFaultAt;
    const isNew = hasChanged && !wasToleratedLie(world, this.lastFault);
    this.lastFault = lastFault;
    this.lastFaultAt = lastFaultAt;
    if (hasChanged) this.waits = this.waits.filter(({ node }) => !world.isByzantine(node));
    if (isFaulty || isNew || this.oldest === null) {
      this.hasExecuted = false;
      this.round = null;
      this.waits = [];
      this.isFirstRound = true;
      this.oldest = isFaulty ? null : attemptsOf(world);
      this.asking.clear();
      this.extraUs = 0;
      if (!isFaulty) this.beginRound(world);
    }
    return !isFaulty;
  }

  private noteExecuted(world: WorldView, node: number, state: PbftState, before: number): void {
    const { log, lastExecuted, waiting } = state;
    const entries = log.slice(Math.max(before + 1, log.firstIndex), lastExecuted);
    const served = new Set(entries.flatMap(({ applied }) => applied.map(({ client }) => client)));
    for (const client of served) this.asking.delete(client);
    // A fetched state does not say which clients it has served.
    const hasFetched = log.firstIndex > before + 1;
    const goesOn = ({ client }: Wait): boolean =>
      !hasFetched && !served.has(client) && waiting.some((request) => request.client === client);
    const left = this.waits.filter((wait) => wait.node !== node || goesOn(wait));
    if (left.length === this.waits.length) return;
    this.hasExecuted = true;
    this.waits = left;
    this.noteTurn(world, state);
  }

  /** A period has one initial timeout for each client, which a Byzantine primary can exceed. */
  private noteTurn(world: WorldView, { view, failures }: PbftState): void {
    const usualUs = timeoutUs(world, 0);
    if (this.round === null || world.now - this.round.since <= usualUs) return;
    if (!world.isByzantine(view % world.nodes.length)) return;
    const slowestUs = SLOWEST_TURN * timeoutUs(world, failures);
    this.extraUs = Math.max(this.extraUs, clientsOf(world) * (slowestUs - usualUs));
  }

  private nextRound(world: WorldView): void {
    this.isFirstRound = false;
    this.beginRound(world);
  }

  private beginRound(world: WorldView): void {
    const waiters = statesOf(world).filter(({ waiting }) => waiting.length > 0);
    const isOwed = waiters.length > faultsOf(world);
    this.round = isOwed ? periodFromNow(world) : null;
    this.waits = (isOwed ? waiters : []).flatMap(({ self, waiting }) =>
      waiting.map(({ client }) => ({ node: world.nodeIds.indexOf(self), client })),
    );
  }

  /** A client may wait long between attempts, so only a new attempt shows that it still asks. */
  private noteAttempt(world: WorldView, attempt: Request): Finding | null {
    const { client, sequence, command } = attempt;
    const known = this.asking.get(client);
    const isKnown = known?.latest.sequence === sequence && known.latest.attempt === attempt.attempt;
    const { readOnly = false } = world.options as PbftOptions;
    const isUnordered = readOnly && command.type === 'get' && attempt.attempt === 1;
    if (isKnown || isUnordered) return null;
    const count = (known?.count ?? 0) + 1;
    const enough = ATTEMPTS * (world.network?.lossFactor ?? 1);
    const period = known?.period ?? (count > enough ? periodFromNow(world) : null);
    this.asking.set(client, { latest: attempt, count, period });
    if (period === null || count <= 2 * enough || !this.isOverdue(world, period)) return null;
    const within = `within ${this.lengthMs(period)} ms`;
    return {
      message: `${client} keeps asking, but none of its requests was executed ${within}`,
      facts: standings(world),
    };
  }

  /** Without a quorum, progress is not guaranteed. */
  private isOverdue(world: WorldView, { deadline }: Period): boolean {
    return world.now > deadline + this.extraUs && statesOf(world).length >= quorumOf(world);
  }

  private lengthMs({ since, deadline }: Period): number {
    return (deadline + this.extraUs - since) / 1000;
  }
}

/** A primary may take one timeout for each client that is ahead in the queue. */
function periodFromNow(world: WorldView): Period {
  const timeouts = TIMEOUTS + clientsOf(world);
  return { since: world.now, deadline: world.now + allowedUs(world, timeouts) };
}

function clientsOf({ clientsConfig }: WorldView): number {
  return clientsConfig?.count ?? 0;
}
