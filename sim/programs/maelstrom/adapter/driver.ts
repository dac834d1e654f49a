/**
 * Leads the clients of one run through its phases: first reads, the load, and final reads. Those
 * end with one write, which is read back. An earlier write could repair what they look for.
 */
import { NotSimulatedError } from '../../../engine/index.ts';
import type { Completion, PendingEvent, World } from '../../../engine/index.ts';
import { Recorder, type ClientHistory } from '../../../history/index.ts';
import { formatDuration } from '../../../support/values/index.ts';
import { arm, isImpaired, recoveryUs } from '../../cluster/index.ts';
import { bodyText } from '../format.ts';
import type { Body, Verdict } from '../workloads/workload.ts';
import { attemptIn, type Attempt, type Phase } from './attempts.ts';
import { Client, type Task } from './client.ts';
import { checkRound, writtenKeys } from './convergence.ts';
import { mayBeReadOnly, mayHaveLeft } from './excuses.ts';
import { planFinalWrite, WRITES_RESUME, type FinalWrite } from './final-write.ts';
import { requestsOf } from './plan.ts';
import { mistakeIn } from './replies.ts';
import type { Test } from './test.ts';

/** No request writes this key, so its read is the same at the start and at the end. */
export const UNUSED_KEY = 999_999;

/** How long a node may take to answer its first read. */
const START_US = 60_000_000;
/** How long final reads are repeated if a correct cluster may be unable to answer. */
const IMPAIRED_US = 10_000_000;
/** A client drops requests that are later than this: a write to a retired key may hide a loss. */
const OVERDUE_US = 1_000_000;
const AFTER_ERROR_US = 200_000;
/** The pause after a refusal, in which a driver may look for the leader. */
const RETRY_US = 100_000;
/** The pause and the timeout of a repeated read grow up to these multiples. */
const MOST_PAUSES = 16;
const MOST_TIMEOUTS = 4;
const LEAST_ROUND_GAP_US = 500_000;

const WRITES: readonly string[] = ['write', 'cas', 'add', 'send', 'txn'];

type Driver = NonNullable<World['driver']>;

/** A final read that never succeeded. */
interface Silence {
  readonly client: Client;
  readonly task: Task;
}

export class WorkloadDriver implements Driver {
  readonly test: Test;
  phase: Phase = 'start';
  clients: readonly Client[];
  recorder = new Recorder();
  readonly attempts: Attempt[] = [];
  /** Of the last round of final reads; its positions refer to `operations()`. */
  verdict: Verdict = 'the run ended before its final reads';
  silence: Silence | null = null;
  finalWrite: FinalWrite | null = null;
  /** Whether a first read has shown that the adapter works. */
  hasAnswered = false;
  /** When the final reads began. */
  finalUs = Infinity;
  /** What the final reads have found before the final write. */
  private loss: Verdict = null;
  /** Since when the data that the final reads expect has had time to spread. */
  private spreadsSinceUs = 0;
  private roundUs = 0;
  /** The clients that have given up their reads in this round. */
  excused: readonly string[] = [];

  constructor(test: Test) {
    this.test = test;
    this.clients = test.clients.map((_, index) => new Client(test, index));
  }

  /** Call it while the programs are ready. It begins the load once every node has answered. */
  advanceStart(world: World): boolean {
    if (this.phase === 'start') {
      this.phase = 'first reads';
      for (const client of this.clients) client.takeOver(world);
      this.beginReads(world, [UNUSED_KEY], world.now + 1);
    }
    if (!this.isIdle()) return false;
    this.phase = 'load';
    const { seed, lastsUs = 0 } = world.config;
    const requests = requestsOf(this.test, seed, lastsUs);
    for (const client of this.clients) {
      client.tasks = requests
        .filter((one) => one.client === client.index + 1)
        .map((one) => ({
          at: world.now + one.at,
          body: one.body as Body,
          readsBack: one.read_back,
        }));
      this.proceed(world, client, 0);
    }
    arm(world, world.nodeIds.indexOf(this.test.clients[0] as string), 'quiet', lastsUs);
    return true;
  }

  afterEvent(world: World, event: PendingEvent): void {
    const client = this.clients.find(({ name }) => name === world.nodeIds[event.actor]);
    if (client !== undefined) this.follow(world, client, event);
    if (!this.isIdle()) return;
    if (this.phase === 'final reads') this.endRound(world);
    else if (this.phase === 'load' && world.now >= loadEndUs(world) && world.faultsPending === 0) {
      this.phase = 'final reads';
      this.finalUs = world.now + (world.config.quietUs ?? 0);
      this.spreadsSinceUs = this.finalUs;
      this.beginRound(world, this.finalUs);
    }
  }

  isBusy(world: World): boolean {
    // A fault may wait for a condition that never comes.
    if (this.phase === 'load') return world.nextTime() <= loadEndUs(world) + recoveryUs(world);
    return this.phase === 'final reads';
  }

  /** Gives the final reads or the final write, which have failed, another recovery time. */
  resume(world: World): void {
    const { finalWrite } = this;
    this.phase = 'final reads';
    this.silence = null;
    for (const client of this.clients) {
      client.failures = 0;
      if (!client.isAwaiting) this.proceed(world, client, 0);
    }
    if (finalWrite?.status !== 'refused') return;
    this.tryWrite(world, { ...finalWrite, status: 'trying', beganUs: world.now, failures: 0 });
  }

  /** Operations and commands. */
  history(): ClientHistory {
    return this.recorder.history().map((one) => ({
      ...one,
      client: this.test.clients[Number(one.client.slice(1)) - 1] as string,
    }));
  }

  operations(): ClientHistory {
    return this.history().filter(({ input }) => !this.test.config.commands.includes(input.type));
  }

  fork(): WorkloadDriver {
    return Object.assign(new WorkloadDriver(this.test), this, {
      clients: this.clients.map((client) => client.fork()),
      recorder: this.recorder.fork(),
      attempts: [...this.attempts],
    });
  }

  private isIdle(): boolean {
    return this.clients.every(({ tasks }) => tasks.length === 0);
  }

  /** One client of each node. */
  private readers(): Client[] {
    return this.clients.slice(0, this.test.hosts.length);
  }

  private follow(world: World, client: Client, event: PendingEvent): void {
    const { now, eventIndex } = world;
    const attempt = attemptIn(world, event, client, this.phase);
    if (attempt !== null) this.attempts.push(attempt);
    const { isBegun, outcome, wasSent } = client.follow(world, event);
    if (isBegun && outcome?.type === 'ok' && this.needsDatabase(client.request)) {
      const why = 'it returned before the database could answer; wait for the reply';
      throw mistakeIn(this.test, client.request, why);
    }
    const isRecorded = wasSent && this.phase !== 'first reads';
    if (isRecorded && isBegun) {
      this.recorder.invoked(client.index, 0, client.request, now, eventIndex);
    }
    if (outcome === null) return;
    if (isRecorded) this.recorder.completed(client.index, 0, outcome, now, eventIndex);
    if (this.phase === 'done') return;
    if (this.phase === 'load') this.afterRequest(world, client, outcome);
    else if (this.finalWrite?.status === 'trying') this.afterWrite(world, client, outcome);
    else if (outcome.type === 'ok') this.afterRead(world, client, outcome.value as Body);
    else this.afterFailedRead(world, client);
  }

  /** A driver may answer later reads from its cache, and any poll from its buffer. */
  private needsDatabase({ type }: Body): boolean {
    return WRITES.includes(type) || (type === 'read' && this.phase === 'first reads');
  }

  /** Makes the client's next request, no sooner than after the pause. */
  private proceed(world: World, client: Client, pauseUs: number): void {
    const [task] = client.tasks;
    if (task === undefined) return;
    const { workload, config } = this.test;
    const body = workload.session?.fill(client.memory, task.body) ?? task.body;
    const timeoutUs = config.timeout * Math.min(1 + client.failures, MOST_TIMEOUTS);
    client.ask(world, body, Math.max(pauseUs, task.at - world.now), timeoutUs);
  }

  private afterRequest(world: World, client: Client, outcome: Completion): void {
    const { workload, config } = this.test;
    if (client.tasks[0]?.readsBack && outcome.type === 'ok') this.readBack(world, client);
    client.memory = workload.session?.learn(client.memory, client.request, outcome) ?? {};
    client.tasks = client.tasks
      .slice(1)
      .filter(
        ({ at, body }) => at >= world.now - OVERDUE_US || config.commands.includes(body.type),
      );
    this.proceed(world, client, outcome.type === 'info' ? AFTER_ERROR_US : 0);
  }

  private readBack(world: World, writer: Client): void {
    const { kind } = this.test;
    const [key] = kind.writtenBy(writer.request)[0] ?? [];
    if (key === undefined) return;
    for (const reader of this.readers()) {
      if (reader.host === writer.host || reader.isAwaiting) continue;
      reader.tasks = [{ at: world.now, body: kind.readOf(key) }, ...reader.tasks];
      this.proceed(world, reader, 0);
    }
  }

  private beginReads(world: World, keys: readonly number[], at: number): void {
    for (const client of this.readers()) {
      client.tasks = keys.map((key) => ({ at, key, body: this.test.kind.readOf(key) }));
      this.proceed(world, client, 0);
    }
  }

  private afterRead(world: World, client: Client, reply: Body): void {
    const { kind } = this.test;
    const { request } = client;
    if (this.phase === 'first reads' && kind.shownBy(request, reply).length > 0) {
      const why = `before any write, it answered ${bodyText(reply)}; expected ${kind.empty}`;
      throw mistakeIn(this.test, request, why);
    }
    this.hasAnswered = true;
    const [task, ...later] = client.tasks as [Task, ...Task[]];
    const page = kind.nextPage?.(request, reply);
    client.tasks = page ? [{ ...task, body: page }, ...later] : later;
    client.failures = 0;
    this.proceed(world, client, 0);
  }

  private afterFailedRead(world: World, client: Client): void {
    if (this.phase === 'final reads' && client.takeRetry())
      return this.proceed(world, client, RETRY_US);
    if (client.failures++ === 0) client.failingSince = world.now;
    const failingUs = world.now - Math.max(client.failingSince, world.lastFaultAt);
    if (this.phase === 'first reads') {
      if (failingUs >= START_US && world.lastFault === null) throw neverAnswered(client);
      // A failpoint has hit the start. The checks of the run report what it has done.
      if (failingUs >= START_US) return this.excuse(client);
    } else if (mayHaveLeft(this.history(), client.host)) {
      return this.excuse(client);
    } else if (failingUs >= IMPAIRED_US && hasCrashLoop(world)) {
      this.phase = 'done';
      return;
    } else if (isImpaired(world)) {
      if (failingUs >= IMPAIRED_US) return this.excuse(client);
    } else if (failingUs >= recoveryUs(world)) {
      this.silence = { client: client.fork(), task: client.tasks[0] as Task };
      this.phase = 'done';
      return;
    }
    client.reset(world);
    const pauses = Math.min(client.failures * client.failures, MOST_PAUSES);
    this.proceed(world, client, pauses * AFTER_ERROR_US);
  }

  private excuse(client: Client): void {
    client.tasks = [];
    client.failures = 0;
    this.excused = [...this.excused, client.name];
  }

  private beginRound(world: World, at: number): void {
    const { test } = this;
    const keys = test.kind.hasKeys ? [UNUSED_KEY, ...writtenKeys(test, this.operations())] : [0];
    this.roundUs = at;
    this.excused = [];
    // The other registers have just been read.
    const isOneKey = test.kind.converges === null && this.finalWrite !== null;
    this.beginReads(world, isOneKey ? keys.slice(-1) : keys, at);
  }

  /** Data may still be spreading, so a loss counts only after the recovery time. */
  private endRound(world: World): void {
    const history = this.history();
    const clients = this.readers().filter(
      ({ name, host }) => !this.excused.includes(name) && !mayHaveLeft(history, host),
    );
    const readers = clients.map(({ name }) => name);
    const verdict =
      readers.length === 0
        ? 'no node answered its final reads, because a fault has lasting effects'
        : checkRound(this.test, this.operations(), readers, this.roundUs);
    const isWrong = verdict !== null && typeof verdict !== 'string';
    const lastUs = Math.max(this.spreadsSinceUs, world.lastFaultAt) + recoveryUs(world);
    if (isWrong && this.loss === null && this.roundUs < lastUs) {
      const gapUs = Math.min(world.now - this.spreadsSinceUs, lastUs - world.now);
      return this.beginRound(world, world.now + Math.max(gapUs, LEAST_ROUND_GAP_US));
    }
    if (this.finalWrite === null && needsWrite(world, isWrong)) {
      const writers = clients.map(({ index }) => index);
      const write = planFinalWrite(this.test, this.operations(), writers, world.now);
      this.loss = verdict;
      if (write !== null) return this.tryWrite(world, write);
    }
    this.verdict = this.loss ?? verdict;
    this.phase = 'done';
  }

  private tryWrite(world: World, write: FinalWrite): void {
    const { writers, failures, key, value } = write;
    const client = this.clients[writers[failures % writers.length] as number] as Client;
    const turns = Math.floor(failures / writers.length);
    const at = world.now + Math.min(turns * turns, MOST_PAUSES) * AFTER_ERROR_US;
    const patienceUs = mayBeReadOnly(world, this.history()) ? 0 : recoveryUs(world);
    const isLate = at >= Math.max(write.beganUs, world.lastFaultAt) + patienceUs;
    this.finalWrite = { ...write, lateAttempts: isLate ? write.lateAttempts + 1 : 0 };
    client.tasks = [{ at, body: this.test.kind.writeOf(key, value) }];
    // A longer timeout must not let a test pass whose load has never written.
    client.failures = write.hasWorked ? turns : 0;
    this.proceed(world, client, 0);
  }

  private afterWrite(world: World, client: Client, outcome: Completion): void {
    const tried = this.finalWrite as FinalWrite;
    const write = { ...tried, value: tried.value + 1 };
    if (outcome.type !== 'ok' && client.takeRetry()) {
      this.finalWrite = write;
      client.tasks = [{ at: world.now, body: this.test.kind.writeOf(write.key, write.value) }];
      return this.proceed(world, client, RETRY_US);
    }
    client.tasks = [];
    client.failures = 0;
    if (outcome.type === 'ok') {
      this.finalWrite = { ...write, status: 'confirmed' };
      this.spreadsSinceUs = world.now;
      this.beginRound(world, world.now + 1);
    } else if (write.lateAttempts < write.writers.length) {
      client.reset(world);
      this.tryWrite(world, { ...write, failures: write.failures + 1 });
    } else {
      const isExcused = mayBeReadOnly(world, this.history()) || hasCrashLoop(world);
      this.finalWrite = { ...write, status: isExcused ? 'excused' : 'refused' };
      this.verdict = this.loss;
      this.phase = 'done';
    }
  }
}

export function resumeWorkload(world: World): void {
  (world.driver as WorkloadDriver).resume(world);
}

/** After a loss, the run goes on only if the scenario may accept that. */
function needsWrite({ config }: World, hasLoss: boolean): boolean {
  if (!config.invariants.some(({ id }) => id === WRITES_RESUME)) return false;
  return (
    !hasLoss || (config.known ?? []).some(({ invariant }) => invariant.startsWith('workload/'))
  );
}

function loadEndUs({ readyAt, config }: World): number {
  return readyAt + (config.lastsUs ?? 0);
}

/** That check reports it at the end of the run, and each further restart would only cost time. */
function hasCrashLoop(world: World): boolean {
  const check = world.watchers.find(({ id }) => id === 'programs/comes-back');
  return Boolean(check?.monitor.fork().atEnd?.(world));
}

function neverAnswered({ host, lastError }: Client): NotSimulatedError {
  return new NotSimulatedError(
    `the adapter could not read through ${host} in ${formatDuration(START_US)}, before any ` +
      `fault: ${lastError}. Check the port, that the cluster forms, and that a key without a ` +
      'value is no error. If only a leader answers, let the adapter follow it',
    'not-started',
  );
}
