/**
 * The BullMQ backend. Redis holds no state that cannot be rebuilt, so it may restart empty. A job
 * is removed only after its result has been received. All open jobs are added again periodically,
 * and BullMQ ignores the ids that it already has.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Job as QueueJob, Queue } from 'bullmq';
import type { Backend, Listener } from './backend.ts';
import type { PoolOptions } from './pool.ts';
import { joinQueue, workersOf } from './queue-worker.ts';
import { idOf, outcomeSchema, type Job, type Manifest, type JobResult } from './records.ts';
import { announce, announceEnd, withCleanupTimeout, PREFIX, type Server } from './redis.ts';

interface Wanted {
  readonly job: Job;
  readonly isUrgent: boolean;
  isSent: boolean;
}

const POLL_MS = 200;
const REPEAT_MS = 5000;

export class QueueBackend implements Backend {
  workers = 0;
  private readonly server: Server;
  private readonly manifest: Manifest;
  private readonly listener: Listener;
  private readonly queue: Queue;
  private readonly wanted = new Map<string, Wanted>();
  private readonly withdrawn: string[] = [];
  private readonly leave: (() => Promise<void>) | null;
  private readonly polling: Promise<void>;
  private repeatAt = 0;
  private isClosed = false;

  /** This machine runs jobs too, unless its pool size is 0. */
  constructor(server: Server, manifest: Manifest, options: PoolOptions, listener: Listener) {
    this.server = server;
    this.manifest = manifest;
    this.listener = listener;
    this.queue = new server.bullmq.Queue(manifest.id, { connection: server.redis, prefix: PREFIX });
    // `connect` already reports connection errors.
    this.queue.on('error', () => {});
    this.leave =
      options.size === 0
        ? null
        : joinQueue(server, manifest, options, (error) => listener.onError(error));
    this.polling = this.poll();
  }

  submit(job: Job, isUrgent: boolean): void {
    if (!this.wanted.has(idOf(job))) this.wanted.set(idOf(job), { job, isUrgent, isSent: false });
  }

  withdraw(job: Job): void {
    if (this.wanted.delete(idOf(job))) this.withdrawn.push(idOf(job));
  }

  async close(): Promise<void> {
    this.isClosed = true;
    this.wanted.clear();
    await this.leave?.();
    await withCleanupTimeout(this.tidy());
  }

  private async tidy(): Promise<void> {
    await this.polling;
    await announceEnd(this.server, this.manifest.id);
    await this.queue.obliterate({ force: true });
    await this.queue.close();
  }

  private async poll(): Promise<void> {
    let lastError = '';
    while (!this.isClosed) {
      try {
        await this.collect();
        await this.send();
      } catch (error) {
        // Redis may be full, loading its data, or demoted to a replica. All of these can be
        // temporary.
        const [what = ''] = (error as Error).message.split(/\.| script:/);
        if (what !== lastError && !this.isClosed) this.server.note(`Redis: ${what}; trying again`);
        lastError = what;
      }
      await sleep(POLL_MS);
    }
  }

  private async collect(): Promise<void> {
    const ended = await this.queue.getJobs(['completed', 'failed'], 0, -1, true);
    const ids = ended.map((one) => {
      const { id = '' } = one;
      const wanted = this.wanted.get(id);
      if (wanted === undefined) return id;
      const outcome = outcomeOf(one);
      wanted.isSent = false;
      if (outcome !== null && this.wanted.delete(id)) this.listener.onOutcome(wanted.job, outcome);
      return id;
    });
    await Promise.all([...ids, ...this.withdrawn.splice(0)].map((id) => this.queue.remove(id)));
  }

  private async send(): Promise<void> {
    const isRepeat = performance.now() >= this.repeatAt;
    const due = [...this.wanted].filter(([, { isSent }]) => isRepeat || !isSent);
    const jobs = due.map(([jobId, { job, isUrgent }]) => {
      return { name: job.file, data: job, opts: { jobId, lifo: isUrgent } };
    });
    if (jobs.length > 0) await this.queue.addBulk(jobs);
    for (const [, wanted] of due) wanted.isSent = true;
    if (isRepeat) {
      await announce(this.server, this.manifest);
      this.repeatAt = performance.now() + REPEAT_MS;
    }
    if (isRepeat || this.workers === 0) this.workers = await workersOf(this.queue);
  }
}

/** Returns null if the worker gave the job back. */
function outcomeOf({ returnvalue, failedReason }: QueueJob): JobResult | null {
  if (/\bstalled\b/.test(failedReason ?? '')) {
    return { type: 'lost', why: 'several machines died while running this job', isOurs: false };
  }
  return outcomeSchema.safeParse(returnvalue).data ?? null;
}
