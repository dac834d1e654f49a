/** Bounded liveness of transactions: once the faults have ended, all work makes progress. */
import { isSplit } from '../../../../invariants/index.ts';
import type { Finding, Invariant, Monitor, World } from '../../../../sim/engine/index.ts';
import type { WorldView } from '../../../../sim/engine/index.ts';
import { recorderOf } from '../../../../sim/history/index.ts';

/**
 * Something that must end in time, such as one phase of an attempt. A transaction that only waits
 * its turn is no task, so the deadline does not depend on the number of clients.
 */
export interface Task {
  /** Names the task in a report, and changes whenever the task gets further. */
  readonly text: string;
  /** The time for which it may wait on purpose. Default: 0. */
  readonly delayMs?: number;
}

/** How a protocol defines progress. */
export interface Work {
  tasks(world: WorldView): readonly Task[];
  /** How long the timeouts and messages of a task take at most, if no message is lost. */
  longestMs(options: never, roundTripMs: number): number;
  /** Whether the running nodes suffice. Default: only if all nodes run. */
  isServed?(world: WorldView): boolean;
}

/** Added to every deadline, for messages that were sent during the faults. */
const SLACK_MS = 2000;
/** The factor by which a task may exceed `longestMs`, since latencies vary and clocks drift. */
const MARGIN = 2;
/** Finding all tasks is costly, so the monitor looks only this often. */
const LOOK_US = 50_000;
/** After this many rounds, transactions have begun and ended since the last fault. */
const ROUNDS = 20;
/** A cluster without a task for this long has finished its work. */
const IDLE_US = 2_000_000;

export function progressOf(
  facts: Pick<Invariant, 'id' | 'title' | 'source'>,
  work: Work,
): Invariant {
  return {
    ...facts,
    kind: 'eventually',
    holdsOnceJudged: true,
    needsOnlyQuorum: false,
    deadlineMs: (cluster, world) => deadlineMs(work, cluster, world),
    create: () => new Progress(work),
  };
}

function deadlineMs(
  work: Work,
  { options, network }: Pick<WorldView, 'options' | 'network'>,
  world?: WorldView,
): number {
  const { lossFactor = 1, roundTripUs = 0 } = network ?? {};
  const syncUs = (world as World | undefined)?.config.disk.syncUs ?? 0;
  // Each side may wait for a sync that has begun, and then for its own.
  const roundTripMs = (roundTripUs + 4 * syncUs) / 1000;
  return (SLACK_MS + MARGIN * work.longestMs(options as never, roundTripMs)) * lossFactor;
}

/** A round has the tasks of one moment. When all have ended, the next round begins. */
class Progress implements Monitor {
  judged = false;
  private readonly work: Work;
  /** Replaced, never mutated, because forks share it. */
  private round: readonly Task[] = [];
  private rounds = 0;
  /** In microseconds: when the round or the idle time began, the last event, the last look. */
  private since = 0;
  private eventAt = 0;
  private lookedAt = -Infinity;
  private lastFaultAt = 0;
  private hasBegun = false;
  /** Since the last fault. A protocol that aborts every transaction must not count as tested. */
  private operations: 'none ended' | 'none succeeded' | 'succeeded' = 'none ended';
  private answers = 0;

  constructor(work: Work) {
    this.work = work;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const state = (world.nodes[node]?.state ?? null) as { readonly begun: number } | null;
    this.hasBegun ||= state !== null && state.begun > 0;
    this.eventAt = world.now;
    const isDue = world.now >= this.lookedAt + LOOK_US || world.lastFaultAt !== this.lastFaultAt;
    return isDue ? this.look(world) : null;
  }

  afterClient(world: WorldView): null {
    const recorder = recorderOf(world);
    if (recorder === null || recorder.answers === this.answers) return null;
    this.answers = recorder.answers;
    if (recorder.confirmedAt(world.eventIndex) !== null) this.operations = 'succeeded';
    else if (this.operations === 'none ended') this.operations = 'none succeeded';
    return null;
  }

  /** A copy looks, so that the rounds do not depend on how often a run is interrupted. */
  atStop(world: WorldView): Finding | null {
    const copy = this.fork();
    const finding = copy.look(world);
    this.judged = copy.judged;
    return finding;
  }

  fork(): Progress {
    return Object.assign(new Progress(this.work), this);
  }

  private look(world: WorldView): Finding | null {
    this.lookedAt = world.now;
    const isCalm = world.faultsPending === 0 && !isSplit(world);
    const isOwed = isCalm && (this.work.isServed?.(world) ?? areAllUp(world));
    if (!isOwed) this.beginAnew(world, world.now);
    else if (world.lastFaultAt !== this.lastFaultAt) this.beginAnew(world, world.lastFaultAt);
    if (!isOwed) return null;
    this.advance(this.work.tasks(world));
    const waitedMs = (world.now - this.since) / 1000;
    const boundMs = deadlineMs(this.work, world, world);
    const late = this.round.filter(({ delayMs = 0 }) => waitedMs > boundMs + MARGIN * delayMs);
    if (late.length > 0) {
      this.judged = true;
      return stalled(late, boundMs);
    }
    const isIdle = this.round.length === 0 && world.now - this.since >= IDLE_US;
    const hasWorked = this.hasBegun && this.operations !== 'none succeeded';
    this.judged = hasWorked && (isIdle || this.rounds > ROUNDS);
    return null;
  }

  private beginAnew({ lastFaultAt }: WorldView, since: number): void {
    this.judged = false;
    this.round = [];
    this.rounds = 0;
    this.since = since;
    this.lastFaultAt = lastFaultAt;
    this.operations = 'none ended';
  }

  private advance(tasks: readonly Task[]): void {
    if (this.round.length + tasks.length === 0) return;
    const open = new Set(tasks.map(({ text }) => text));
    this.round = this.round.filter(({ text }) => open.has(text));
    if (this.round.length > 0) return;
    this.round = tasks;
    this.rounds++;
    // No node has changed since its last event.
    this.since = Math.max(this.since, this.eventAt);
  }
}

function areAllUp({ nodes }: WorldView): boolean {
  return nodes.every(({ status }) => status === 'up');
}

function stalled(late: readonly Task[], boundMs: number): Finding {
  const facts = late.map(({ text }) => ({ text }));
  return {
    message: `${facts[0]?.text} for more than ${Math.round(boundMs)} ms without faults`,
    facts,
    witness: 'no progress',
  };
}

/** The states of the nodes that run, with their names. */
export function runningIn<State>({ nodes }: WorldView): (readonly [name: string, state: State])[] {
  return nodes.flatMap(({ id, status, state }) =>
    status === 'up' ? [[id, state as State] as const] : [],
  );
}

/** The longest wait between two attempts: 32 times `backoffMs`, with 50 % jitter. */
export function longestBackoffMs({ backoffMs }: { readonly backoffMs: number }): number {
  return 48 * backoffMs;
}
