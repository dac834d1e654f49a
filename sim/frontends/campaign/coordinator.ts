/**
 * Runs a campaign, whether new or resumed. It always replays the plan from the start and reuses the
 * results in the journal, so resuming and repairing a damaged journal are the same operation.
 */
import type { Backend, OpenBackend } from './backend.ts';
import { Journal, readJournal } from './journal.ts';
import { Lock } from './lock.ts';
import { Planner, type Action } from './planner.ts';
import { idOf, type Ending, type Entry, type Job, type JobResult } from './records.ts';
import { journalOf, summaryOf, type Campaign } from './store.ts';
import type { Summary } from './summary.ts';

export interface CoordinatorOptions {
  readonly backend: OpenBackend;
  /** How long to search, or null for the rest of the campaign's own time limit. */
  readonly timeMs: number | null;
  /** Called after the entry has been added to the journal and the summary. */
  readonly onEntry: (entry: Entry) => void;
  readonly onTick: () => void;
}

interface Open {
  readonly job: Job;
  readonly isUrgent: boolean;
  readonly since: number;
}

const TICK_MS = 250;
const SYNC_MS = 2000;
/** After the time limit, violations that have no trace yet get at most this long to record one. */
const OVERTIME_MS = 60_000;

export class Coordinator {
  readonly summary: Summary;
  /** The parts of the journal that were unreadable. */
  readonly repaired: readonly string[];
  private readonly options: CoordinatorOptions;
  private readonly lock: Lock;
  private readonly journal: Journal;
  private readonly planner: Planner;
  /** The open jobs by id, oldest first. */
  private readonly open = new Map<string, Open>();
  /** Results in the journal that the plan has not reached yet. */
  private readonly known = new Map<string, JobResult>();
  private readonly retired = new Set<string>();
  /** When the campaign would have started if it had never been stopped. */
  private readonly origin: number;
  private readonly untilMs: number;
  private backend: Backend | null = null;
  private phase: 'searching' | 'overtime' | 'over' = 'searching';
  private syncedAtMs = 0;
  private resolve: (why: Ending) => void = () => {};
  private reject: (error: unknown) => void = () => {};

  constructor(campaign: Campaign, options: CoordinatorOptions) {
    const { folder, manifest } = campaign;
    this.options = options;
    this.lock = new Lock(folder);
    this.summary = summaryOf(campaign);
    this.repaired = [...this.summary.damage];
    this.journal = new Journal(journalOf(folder));
    this.planner = new Planner(manifest);
    this.apply(this.planner.begin());
    for (const entry of readJournal(journalOf(folder))) {
      if (entry.type !== 'result') continue;
      const { job, outcome } = entry;
      if (this.open.delete(idOf(job))) this.apply(this.planner.take(job, outcome));
      else this.known.set(idOf(job), outcome);
    }
    const { atMs } = this.summary;
    this.origin = performance.now() - atMs;
    this.untilMs = options.timeMs === null ? (manifest.timeMs ?? Infinity) : atMs + options.timeMs;
  }

  /** `lagMs` is the age of the oldest open job. */
  get load() {
    const [oldest] = this.open.values();
    const lagMs = oldest === undefined ? 0 : performance.now() - oldest.since;
    return { workers: this.backend?.workers ?? 0, openJobs: this.open.size, lagMs };
  }

  get isInOvertime(): boolean {
    return this.phase === 'overtime';
  }

  get atMs(): number {
    return Math.round(performance.now() - this.origin);
  }

  async run(): Promise<Ending> {
    const ticks = setInterval(() => this.step(() => this.tick()), TICK_MS);
    try {
      return await new Promise<Ending>((resolve, reject) => {
        [this.resolve, this.reject] = [resolve, reject];
        this.step(() => this.begin());
      });
    } finally {
      this.phase = 'over';
      clearInterval(ticks);
      await this.backend?.close();
      this.journal.close();
      this.lock.release();
    }
  }

  /** Ends `run` now. The jobs in progress are repeated on resume. */
  interrupt(): void {
    this.step(() => this.end('interrupted'));
  }

  private begin(): void {
    if (this.repaired.length > 0) this.write({ type: 'mended', atMs: this.atMs });
    this.backend = this.options.backend({
      onOutcome: (job, outcome) => this.step(() => this.take(job, outcome)),
      onError: this.reject,
    });
    this.tick();
    for (const { job, isUrgent } of this.open.values()) this.submit(job, isUrgent);
  }

  /** At the time limit, an urgent job ends itself and returns a trace. Others are withdrawn. */
  private submit(job: Job, isUrgent: boolean): void {
    const until = Date.now() + this.untilMs - this.atMs;
    this.backend?.submit(isUrgent && until < Infinity ? { ...job, until } : job, isUrgent);
  }

  /** Wraps every state change, so that nothing is written after the end or after an error. */
  private step(act: () => void): void {
    if (this.phase === 'over') return;
    try {
      this.lock.renew();
      act();
      if (this.open.size === 0) this.end(this.phase === 'overtime' ? 'time' : 'done');
    } catch (error) {
      this.phase = 'over';
      this.reject(error);
    }
  }

  private take(given: Job, outcome: JobResult): void {
    const { until: _, ...job } = given;
    if (!this.open.delete(idOf(job))) return;
    this.write({ type: 'result', atMs: this.atMs, job, outcome });
    this.apply(this.planner.take(job, outcome));
    this.noteRetired();
  }

  private apply(actions: Action[]): void {
    // The loop appends to the list that it iterates over.
    for (const action of actions) {
      if (action.type === 'retire') {
        this.retired.add(action.file);
        this.withdraw(({ job }) => job.file === action.file && job.shrink === undefined);
        continue;
      }
      const { job, isUrgent } = action;
      const id = idOf(job);
      const outcome = this.known.get(id);
      this.known.delete(id);
      if (outcome !== undefined) actions.push(...this.planner.take(job, outcome));
      else {
        this.open.set(id, { job, isUrgent, since: performance.now() });
        this.submit(job, isUrgent);
      }
    }
  }

  private noteRetired(): void {
    for (const file of this.retired) {
      if (this.summary.scenarios.get(file)?.isRetired === true) continue;
      this.write({ type: 'retired', atMs: this.atMs, file });
    }
  }

  private withdraw(isMeant: (open: Open) => boolean): void {
    for (const [id, open] of this.open) {
      if (isMeant(open) && this.open.delete(id)) this.backend?.withdraw(open.job);
    }
  }

  private tick(): void {
    const isLate = this.atMs >= this.untilMs && this.open.size > 0;
    if (isLate && this.phase === 'searching') this.beginOvertime();
    if (this.atMs >= this.untilMs + OVERTIME_MS) this.withdraw(() => true);
    this.options.onTick();
  }

  private beginOvertime(): void {
    this.phase = 'overtime';
    // The first shrink of each violation is urgent, and is kept.
    this.withdraw(({ isUrgent }) => !isUrgent);
    const tried = [...this.open.values(), ...this.summary.lost].map(({ job }) => job);
    for (const { job, shrunk } of this.summary.findings.all) {
      const isAlike = ({ file, shrink }: Job) =>
        file === job.file && shrink?.kind === job.shrink?.kind;
      if (shrunk !== null || tried.some(isAlike)) continue;
      this.apply([{ type: 'submit', job, isUrgent: true }]);
    }
  }

  private end(why: Ending): void {
    this.write({ type: 'end', atMs: this.atMs, why });
    this.phase = 'over';
    this.resolve(why);
  }

  /**
   * Findings are synced before they are reported. A batch lost in a power failure just runs again.
   */
  private write(entry: Entry): void {
    this.journal.append(entry);
    const isBatch = entry.type === 'result' && entry.outcome.type === 'played';
    if (!isBatch || this.atMs - this.syncedAtMs >= SYNC_MS) {
      this.journal.sync();
      this.syncedAtMs = this.atMs;
    }
    this.summary.take(entry);
    this.options.onEntry(entry);
  }
}
