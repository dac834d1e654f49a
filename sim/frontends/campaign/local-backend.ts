/** The backend without a server: jobs go directly to worker processes on this machine. */
import type { Backend, Listener } from './backend.ts';
import { Pool, type PoolOptions } from './pool.ts';
import { idOf, type Job, type Manifest } from './records.ts';

export class LocalBackend implements Backend {
  readonly workers: number;
  private readonly pool: Pool;
  private readonly listener: Listener;
  private readonly wanted = new Set<string>();
  private readonly waiting: Job[] = [];
  private busy = 0;

  constructor(manifest: Manifest, options: PoolOptions, listener: Listener) {
    this.workers = options.size;
    this.pool = new Pool(manifest, options);
    this.listener = listener;
  }

  submit(job: Job, isUrgent: boolean): void {
    if (this.wanted.has(idOf(job))) return;
    this.wanted.add(idOf(job));
    if (isUrgent) this.waiting.unshift(job);
    else this.waiting.push(job);
    if (this.busy < this.workers) void this.work();
  }

  withdraw(job: Job): void {
    this.wanted.delete(idOf(job));
  }

  close(): Promise<void> {
    this.wanted.clear();
    return this.pool.close();
  }

  private async work(): Promise<void> {
    this.busy++;
    for (let job; (job = this.waiting.shift()) !== undefined;) {
      const id = idOf(job);
      if (!this.wanted.has(id)) continue;
      try {
        const outcome = await this.pool.perform(job);
        if (this.wanted.delete(id)) this.listener.onOutcome(job, outcome);
      } catch (error) {
        if (this.wanted.has(id)) this.listener.onError(error);
      }
    }
    this.busy--;
  }
}
