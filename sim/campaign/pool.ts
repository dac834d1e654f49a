/**
 * The workers of one machine. They are processes, where a search has threads: a thread that runs
 * out of memory may take its process along, and so does the watchdog over a user's functions.
 */
import { fork, type ChildProcess } from 'node:child_process';
import { CampaignError, type Job, type Manifest, type JobResult } from './records.ts';

export interface PoolOptions {
  /** The program of a worker, and the options of Node for it. */
  readonly entry: URL;
  readonly nodeOptions: readonly string[];
  readonly size: number;
  /** For how long one run may go on. */
  readonly runTimeoutMs: number;
}

/** The first message to a worker is the manifest; all others are jobs. */
export type WorkerReply =
  JobResult | { readonly type: 'alive' } | { readonly type: 'refused'; readonly why: string };

/** To load a scenario may take this much longer than a run: programs are bundled. */
const LOADING_MS = 120_000;
/** So much is kept of what a worker writes to its error stream. */
const LAST_WORDS = 8192;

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
   * A job over which a worker dies goes to a fresh one, and is lost if that dies too. Rejects when
   * the code has changed, and when the pool is closed meanwhile.
   */
  async perform(job: Job): Promise<JobResult> {
    const first = await this.attempt(this.idle.pop() ?? this.hire(), job);
    const last = typeof first === 'string' ? await this.attempt(this.hire(), job) : first;
    return typeof last === 'string' ? { type: 'lost', why: last, isOurs: false } : last;
  }

  async close(): Promise<void> {
    this.isClosed = true;
    await Promise.all([...this.all].map((worker) => worker.kill()));
  }

  private async attempt(worker: WorkerProcess, job: Job): Promise<JobResult | string> {
    const answer = await worker.ask(job, this.options.runTimeoutMs);
    if (typeof answer === 'string' || answer.type === 'lost') {
      // What was thrown in the middle of a run may have left anything behind.
      await worker.kill();
      this.all.delete(worker);
    } else this.idle.push(worker);
    this.checkOpen();
    return answer;
  }

  private hire(): WorkerProcess {
    this.checkOpen();
    const worker = new WorkerProcess(this.manifest, this.options);
    this.all.add(worker);
    return worker;
  }

  private checkOpen(): void {
    if (this.isClosed) throw new Error('the worker has left');
  }
}

class WorkerProcess {
  private readonly child: ChildProcess;
  private readonly ended: Promise<void>;
  private death: string | null = null;
  private onDeath: (why: string) => void = () => {};
  private words = '';

  constructor(manifest: Manifest, { entry, nodeOptions }: PoolOptions) {
    this.child = fork(entry, [String(process.pid)], {
      execArgv: [...nodeOptions],
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      // Ctrl-C is for whoever started the worker; on Windows this would open a console.
      detached: process.platform !== 'win32',
    });
    this.child.stderr?.on('data', (chunk: Buffer) => {
      this.words = (this.words + chunk.toString()).slice(-LAST_WORDS);
    });
    this.ended = new Promise((resolve) => {
      const end = (how: string) => {
        this.death ??= causeOf(this.words, how);
        this.onDeath(this.death);
        resolve();
      };
      this.child.on('close', (code, signal) => end(signal ?? `exit code ${code}`));
      this.child.on('error', ({ message }) => end(message));
    });
    this.send(manifest);
  }

  /** The outcome, or why there is none. */
  ask(job: Job, runTimeoutMs: number): Promise<JobResult | string> {
    if (this.death !== null) return Promise.resolve(this.death);
    let timer: NodeJS.Timeout | undefined;
    return new Promise<JobResult | string>((resolve, reject) => {
      const wait = (ms: number) => {
        clearTimeout(timer);
        timer = setTimeout(resolve, ms, `a run did not end within ${ms / 1000} s (--run-timeout)`);
      };
      this.words = '';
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
    // A message that does not arrive is told of by the end of the process.
    this.child.send(message, () => {});
  }
}

function causeOf(words: string, how: string): string {
  if (/out of memory|\bOOM\b/.test(words)) return 'the worker ran out of memory (--memory)';
  const lines = words.trim().split('\n');
  const said = lines.find((line) => /^\w*Error\b/.test(line)) ?? lines.at(-1) ?? '';
  return `the worker ended with ${how}${said === '' ? '' : `: ${said.slice(0, 300)}`}`;
}
