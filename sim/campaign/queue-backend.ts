/**
 * The back end over BullMQ. Redis holds nothing that cannot be made again: a job is removed only
 * when its outcome has been heard, and all open jobs are added again and again, which BullMQ
 * ignores for the ids that it has. So the server may come back empty.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Job as QueueJob, Queue } from 'bullmq';
import type { Backend, Listener } from './backend.ts';
import type { PoolOptions } from './pool.ts';
import { joinQueue, workersOf } from './queue-worker.ts';
import { idOf, outcomeSchema, type Job, type Manifest, type JobResult } from './records.ts';
import { announce, announceEnd, briefly, PREFIX, type Server } from './redis.ts';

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

  /** This machine works as well, unless its pool has the size 0. */
  constructor(server: Server, manifest: Manifest, options: PoolOptions, listener: Listener) {
    this.server = server;
    this.manifest = manifest;
    this.listener = listener;
    this.queue = new server.bullmq.Queue(manifest.id, { connection: server.redis, prefix: PREFIX });
    // The connection says itself when it is away.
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
    await briefly(this.tidy());
  }

  private async tidy(): Promise<void> {
    await this.polling;
    await announceEnd(this.server, this.manifest.id);
    await this.queue.obliterate({ force: true });
    await this.queue.close();
  }

  private async poll(): Promise<void> {
    let complaint = '';
    while (!this.isClosed) {
      try {
        await this.collect();
        await this.send();
      } catch (error) {
        // It is full, or loads its data, or has become a replica: all of that may pass.
        const [what = ''] = (error as Error).message.split(/\.| script:/);
        if (what !== complaint && !this.isClosed) this.server.note(`Redis: ${what}; trying again`);
        complaint = what;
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

/** Null: its worker has handed it back. */
function outcomeOf({ returnvalue, failedReason }: QueueJob): JobResult | null {
  if (/\bstalled\b/.test(failedReason ?? '')) {
    return { type: 'lost', why: 'one machine after the other died over it', isOurs: false };
  }
  return outcomeSchema.safeParse(returnvalue).data ?? null;
}
