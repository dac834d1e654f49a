/** Progress after the faults have ended: whatever a node waits for must come, or come closer. */
import type { Finding, Invariant, Monitor, NodeId } from '../sim/engine/index.ts';
import type { World, WorldView } from '../sim/engine/index.ts';
import { isSplit } from './history/index.ts';

/** One thing that a node waits for. */
export interface Wait {
  readonly node: NodeId;
  /** The rest of the sentence "n1 waits for …". It identifies the wait. */
  readonly subject: string;
  /** The request or position that is next. Another step is progress. */
  readonly step: string | number;
  /** The work that is left in this step. A new minimum is progress. */
  readonly left?: number;
  /** The node gives up at its next timeout. That ends the step, but is no progress. */
  readonly isLastTry?: boolean;
}

export interface Waiting<Options> {
  /** The time that one attempt takes with these options, such as a timeout. */
  attemptMs(options: Options): number;
  /** How many attempts a step may take. */
  readonly attempts: number;
  /** Whether enough nodes are up. Otherwise no progress is required. */
  isServed(world: WorldView): boolean;
  /** Of several waits with one subject, the first counts. */
  waits(world: WorldView): readonly Wait[];
  /** True if a cluster without requests shows its recovery, for example by having a leader. */
  readonly judgesIdleCluster: boolean;
}

/** No attempt counts as shorter, because a timeout may be far below the time of a disk sync. */
const LEAST_ATTEMPT_MS = 100;

/** A cluster that waits for nothing has recovered once this share of the deadline has passed. */
const QUIET_SHARE = 0.1;

/** Creates a check of progress. */
export function noStall<Options>(
  about: Pick<Invariant, 'id' | 'title' | 'source'>,
  waiting: Waiting<Options>,
): Invariant {
  const deadlineMs = ({ options, network }: Pick<WorldView, 'options' | 'network'>): number => {
    const { lossFactor = 1, roundTripUs = 0 } = network ?? {};
    const attemptMs = waiting.attemptMs(options as Options);
    const longestMs = Math.max(attemptMs, (2 * roundTripUs) / 1000, LEAST_ATTEMPT_MS);
    return waiting.attempts * longestMs * lossFactor;
  };
  return {
    ...about,
    kind: 'eventually',
    holdsOnceJudged: true,
    // A majority may be too few for a step, and with nodes down none would have to rejoin.
    needsOnlyQuorum: false,
    deadlineMs,
    create: () => new Stalls(waiting, deadlineMs),
  };
}

/** A wait, and how long it has lasted without progress. */
interface Timed {
  readonly wait: Wait;
  readonly waitedUs: number;
  readonly least: number;
  /** False between a request that was given up and the next one. That time does not count. */
  readonly isOpen: boolean;
}

/** O(waits) after an event without faults. Assumes that events happen in order of virtual time. */
class Stalls implements Monitor {
  judged = false;
  private readonly waiting: Waiting<never>;
  private readonly deadlineMs: (world: WorldView) => number;
  /** By node and subject. Replaced, never mutated, because forks share it. */
  private waits: ReadonlyMap<string, Timed> = new Map();
  /** Since when progress is required, in microseconds. Null while it is not. */
  private calmSince: number | null = null;
  private lastFaultAt = -1;
  private lookedAt = 0;
  private hasProgressed = false;

  constructor(waiting: Waiting<never>, deadlineMs: (world: WorldView) => number) {
    this.waiting = waiting;
    this.deadlineMs = deadlineMs;
  }

  afterEvent(world: WorldView): Finding | null {
    const isCalm = world.faultsPending === 0 && !isSplit(world) && this.waiting.isServed(world);
    if (!isCalm || world.lastFaultAt !== this.lastFaultAt) this.restart(world);
    if (!isCalm) return null;
    this.calmSince ??= world.now;
    const deadlineUs = this.deadlineMs(world) * 1000;
    // The event may have ended a wait that had already lasted too long.
    const stall = this.stall(world, deadlineUs);
    this.look(world);
    this.judged ||= stall !== null || this.hasRecovered(world.now - this.calmSince, deadlineUs);
    return stall;
  }

  /** A cluster that has stalled may have no events, and neither may one that has recovered. */
  atStop(world: WorldView): Finding | null {
    return this.afterEvent(world);
  }

  fork(): Stalls {
    return Object.assign(new Stalls(this.waiting, this.deadlineMs), this);
  }

  /** Under load some wait is always open. Then a whole deadline must pass, and none be old. */
  private hasRecovered(calmUs: number, deadlineUs: number): boolean {
    if (!this.hasProgressed && !this.waiting.judgesIdleCluster) return false;
    const quietUs = QUIET_SHARE * deadlineUs;
    if (this.waits.size === 0) return calmUs >= quietUs;
    const isRecent = ({ isOpen, waitedUs }: Timed): boolean => isOpen && waitedUs < quietUs;
    return calmUs >= deadlineUs && [...this.waits.values()].every(isRecent);
  }

  private restart(world: WorldView): void {
    this.lastFaultAt = world.lastFaultAt;
    this.calmSince = null;
    this.judged = false;
    this.hasProgressed = false;
    if (this.waits.size > 0) this.waits = new Map();
  }

  private stall(world: WorldView, deadlineUs: number): Finding | null {
    for (const { wait, waitedUs, isOpen } of this.waits.values()) {
      if (!isOpen || waitedUs + world.now - this.lookedAt <= deadlineUs) continue;
      const text = `${wait.node} waits for ${wait.subject}`;
      return {
        message: `${text}, without progress in ${Math.round(deadlineUs / 1000)} ms without faults`,
        facts: [{ text, node: wait.node, event: world.eventIndex }],
      };
    }
    return null;
  }

  private look(world: WorldView): void {
    const current = new Map<string, Timed>();
    for (const wait of this.waiting.waits(world)) {
      const key = `${wait.node} ${wait.subject}`;
      if (current.has(key)) continue;
      current.set(key, { wait, waitedUs: 0, least: wait.left ?? 0, isOpen: true });
    }
    // A request that ends with a message was answered, even on its last try.
    const isMessage = (world as World).sender >= 0;
    for (const [key, before] of this.waits) {
      const { wait, least, isOpen } = before;
      const next = current.get(key);
      const isSame = isOpen && next?.wait.step === wait.step && next.least >= least;
      const isGivenUp = !isOpen || (wait.isLastTry === true && !isMessage);
      if (!isSame && !isGivenUp) {
        this.hasProgressed = true;
        continue;
      }
      const waitedUs = before.waitedUs + (isOpen ? world.now - this.lookedAt : 0);
      current.set(key, { wait: next?.wait ?? wait, waitedUs, least, isOpen: next !== undefined });
    }
    this.waits = current;
    this.lookedAt = world.now;
  }
}
