/** Aggregates the entries of a journal. */
import { addFact } from '../../engine/index.ts';
import { Findings } from './findings.ts';
import { asPlayed } from './records.ts';
import type {
  Ending,
  Entry,
  Job,
  Lost,
  Manifest,
  BatchResult,
  Shrunk,
  Target,
  TriedRegressions,
} from './records.ts';
import { StateSample } from './state-sample.ts';
import { storedFact } from './older-facts.ts';

export interface Tally {
  runs: number;
  events: number;
  failures: number;
  cpuMs: number;
}

/** The totals of one scenario. */
export interface Coverage extends Tally {
  readonly target: Target;
  /** The number of runs per strategy. */
  readonly arms: Map<string, number>;
  readonly states: StateSample;
  /** For each probe that was reached, the number of runs that reached it. */
  readonly probes: Map<string, number>;
  /** Counts of what happened in the runs: see `inconclusiveReasons`. */
  readonly happened: Record<string, number>;
  /** A merged campaign may have several. */
  readonly regressions: TriedRegressions[];
  /** By the id of a warning, its run. */
  readonly warningRuns: Map<string, Shrunk>;
  isRetired: boolean;
}

/** The campaign's progress at one time. */
export interface Point {
  readonly atMs: number;
  readonly runs: number;
  readonly states: number;
  readonly probes: number;
  /** The number of runs per strategy. */
  readonly arms: Readonly<Record<string, number>>;
}

/** Beyond this many points, every second one is dropped. */
const MAX_POINTS = 200;

export class Summary {
  readonly manifest: Manifest;
  readonly total = emptyTally();
  readonly arms = new Map<string, number>();
  /** Keyed by scenario file. */
  readonly scenarios = new Map<string, Coverage>();
  readonly findings = new Findings();
  readonly lost: (Lost & { readonly job: Job })[] = [];
  /** The parts of the journal that were unreadable. */
  readonly damage: string[] = [];
  atMs = 0;
  /** Null while the campaign runs, or if it was killed. */
  ending: Ending | null = null;
  private points: Point[] = [];
  private batches = 0;
  private batchesPerPoint = 1;

  constructor(manifest: Manifest) {
    this.manifest = manifest;
    for (const target of manifest.targets) {
      const sets = { arms: new Map(), states: new StateSample(), probes: new Map(), happened: {} };
      this.scenarios.set(target.file, {
        ...emptyTally(),
        ...sets,
        target,
        regressions: [],
        warningRuns: new Map(),
        isRetired: false,
      });
    }
  }

  get isFinished(): boolean {
    return this.ending === 'done' || this.ending === 'time';
  }

  /** A campaign without limits is meant to end with Ctrl-C, so that does not count as cut short. */
  get isCutShort(): boolean {
    const { runs, timeMs } = this.manifest;
    return runs === null && timeMs === null ? this.ending === null : !this.isFinished;
  }

  /** The time limit came before the end of `--runs`, here or in a part of a merge. */
  get lacksRuns(): boolean {
    const { runs, merged } = this.manifest;
    return this.ending === 'time' && (merged !== null || this.total.runs < (runs ?? 0));
  }

  get now(): Point {
    const scenarios = [...this.scenarios.values()];
    return {
      atMs: this.atMs,
      runs: this.total.runs,
      states: scenarios.reduce((sum, { states }) => sum + states.count, 0),
      probes: scenarios.reduce((sum, { probes }) => sum + probes.size, 0),
      arms: Object.fromEntries(this.arms),
    };
  }

  get timeline(): Point[] {
    return [...this.points, this.now];
  }

  take(entry: Entry): void {
    if (entry.type === 'campaign') return;
    this.atMs = Math.max(this.atMs, entry.atMs);
    this.ending = entry.type === 'end' ? entry.why : null;
    if (entry.type === 'mended') this.damage.length = 0;
    if (entry.type === 'end' || entry.type === 'mended') return;
    const coverage = this.scenarios.get(entry.type === 'result' ? entry.job.file : entry.file);
    if (coverage === undefined) return;
    if (entry.type === 'retired') coverage.isRetired = true;
    else if (entry.type === 'regressions') coverage.regressions.push(entry);
    else if (entry.job.warning !== undefined) {
      // Without its run, the warning is still reported, and nothing is left untested.
      if (entry.outcome.type === 'shrunk')
        coverage.warningRuns.set(entry.job.warning.id, entry.outcome);
    } else if (entry.outcome.type === 'played') this.count(coverage, entry.job, entry.outcome);
    else if (entry.outcome.type === 'shrunk') this.findings.takeShrunk(entry.job, entry.outcome);
    else this.lost.push({ ...entry.outcome, job: entry.job });
  }

  private count(coverage: Coverage, job: Job, played: BatchResult): void {
    for (const [name, runs] of Object.entries(played.strategies ?? { [job.arm]: job.runs })) {
      for (const { arms } of [this, coverage]) arms.set(name, (arms.get(name) ?? 0) + runs);
    }
    for (const tally of [this.total, coverage]) {
      tally.runs += job.runs;
      tally.events += played.events;
      tally.cpuMs += played.cpuMs;
      for (const { count } of played.failures) tally.failures += count;
    }
    for (const [name, n] of Object.entries(played.tally ?? {})) {
      addFact(coverage.happened, storedFact(name), n);
    }
    coverage.states.take(played.states, job.level);
    for (const [id, runs] of Object.entries(played.probes)) {
      coverage.probes.set(id, (coverage.probes.get(id) ?? 0) + runs);
    }
    for (const failure of played.failures)
      this.findings.takeFailure(asPlayed(job, played), failure);
    if (this.batches++ % this.batchesPerPoint === 0) this.points.push(this.now);
    if (this.points.length > MAX_POINTS) {
      this.points = this.points.filter((_, index) => index % 2 === 0);
      this.batchesPerPoint *= 2;
    }
  }
}

function emptyTally(): Tally {
  return { runs: 0, events: 0, failures: 0, cpuMs: 0 };
}
