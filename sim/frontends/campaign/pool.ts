/**
 * The workers of one machine. They are processes, unlike the threads of a search, because an
 * out-of-memory error can kill the whole process.
 */
import { fork, type ChildProcess } from 'node:child_process';
import { CampaignError, type Job, type Manifest, type JobResult } from './records.ts';

export interface PoolOptions {
  /** The worker's entry point, and the Node options to start it with. */
  readonly entry: URL;
  readonly nodeOptions: readonly string[];
  readonly size: number;
  /** The wall-clock limit of one run. */
  readonly runTimeoutMs: number;
}

/** The first message to a worker is the manifest; all others are jobs. */
export type WorkerReply =
  | JobResult
  | { readonly type: 'alive' }
  | { readonly type: 'refused'; readonly why: string };

/** Extra time for loading a scenario, which may include bundling programs. */
const LOADING_MS = 120_000;
/** The number of characters kept from the end of a worker's stderr. */
const STDERR_TAIL = 8192;

export class Pool {
  private readonly manifest: Manifest;
  private readonly options: PoolOptions;
  private readonly all = new Set<WorkerProcess>();
  private readonly idle: WorkerProcess[] = [];
  private isClosed = false;

  constructor(manifest: Manifest, options: PoolOptions) {
    this.manifest = manifest;
    this.options = options;
  }

  /**
   * If the worker dies, the job is retried once in a new worker and then reported as lost. Rejects
   * if the code has changed or the pool is closed.
   */
  async perform(job: Job): Promise<JobResult> {
    const first = await this.attempt(this.idle.pop() ?? this.spawn(), job);
    const last = typeof first === 'string' ? await this.attempt(this.spawn(), job) : first;
    return typeof last === 'string' ? { type: 'lost', why: last, isOurs: false } : last;
  }

  async close(): Promise<void> {
    this.isClosed = true;
    await Promise.all([...this.all].map((worker) => worker.kill()));
  }

  private async attempt(worker: WorkerProcess, job: Job): Promise<JobResult | string> {
    const answer = await worker.ask(job, this.options.runTimeoutMs);
    if (typeof answer === 'string' || answer.type === 'lost') {
      // An exception in the middle of a run may have corrupted the worker's state.
      await worker.kill();
      this.all.delete(worker);
    } else this.idle.push(worker);
    this.checkOpen();
    return answer;
  }

  private spawn(): WorkerProcess {
    this.checkOpen();
    const worker = new WorkerProcess(this.manifest, this.options);
    this.all.add(worker);
    return worker;
  }

  private checkOpen(): void {
    if (this.isClosed) throw new Error('the worker pool is closed');
  }
}

class WorkerProcess {
  private readonly child: ChildProcess;
  private readonly ended: Promise<void>;
  private death: string | null = null;
  private onDeath: (why: string) => void = () => {};
  private stderrTail = '';

  constructor(manifest: Manifest, { entry, nodeOptions }: PoolOptions) {
    this.child = fork(entry, [String(process.pid)], {
      execArgv: [...nodeOptions],
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      // Only the parent should receive Ctrl-C. On Windows, detaching would open a console.
      detached: process.platform !== 'win32',
    });
    this.child.stderr?.on('data', (chunk: Buffer) => {
      this.stderrTail = (this.stderrTail + chunk.toString()).slice(-STDERR_TAIL);
    });
    this.ended = new Promise((resolve) => {
      const end = (how: string) => {
        this.death ??= causeOf(this.stderrTail, how);
        this.onDeath(this.death);
        resolve();
      };
      this.child.on('close', (code, signal) => end(signal ?? `exit code ${code}`));
      this.child.on('error', ({ message }) => end(message));
    });
    this.send(manifest);
  }

  /** Resolves to the job's result, or to the reason why there is none. */
  ask(job: Job, runTimeoutMs: number): Promise<JobResult | string> {
    if (this.death !== null) return Promise.resolve(this.death);
    let timer: NodeJS.Timeout | undefined;
    return new Promise<JobResult | string>((resolve, reject) => {
      const wait = (ms: number) => {
        clearTimeout(timer);
        timer = setTimeout(resolve, ms, `a run did not end within ${ms / 1000} s (--run-timeout)`);
      };
      this.stderrTail = '';
      this.onDeath = resolve;
      this.child.on('message', (reply: WorkerReply) => {
        if (reply.type === 'alive') wait(runTimeoutMs);
        else if (reply.type === 'refused') reject(new CampaignError(reply.why));
        else resolve(reply);
      });
      wait(LOADING_MS + runTimeoutMs);
      this.send(job);
    }).finally(() => {
      clearTimeout(timer);
      this.child.removeAllListeners('message');
    });
  }

  kill(): Promise<void> {
    this.child.kill('SIGKILL');
    return this.ended;
  }

  private send(message: Manifest | Job): void {
    // A send fails only if the process has exited, which the `close` event reports.
    this.child.send(message, () => {});
  }
}

function causeOf(stderrTail: string, how: string): string {
  if (/out of memory|\bOOM\b/.test(stderrTail)) return 'the worker ran out of memory (--memory)';
  const lines = stderrTail.trim().split('\n');
  const last = lines.find((line) => /^\w*Error\b/.test(line)) ?? lines.at(-1) ?? '';
  return `the worker exited with ${how}${last === '' ? '' : `: ${last.slice(0, 300)}`}`;
}
