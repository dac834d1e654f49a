/** Live output of a running campaign: new findings, the progress line and metrics. */
import {
  lostText,
  type Review,
  type Entry,
  type Coordinator,
} from '../../frontends/campaign/index.ts';
import { perSecond, type LiveLine, type Session } from '../terminal/index.ts';
import { findingJson, printLine } from './formats.ts';
import { metricsText, type MetricsOutlet } from './metrics.ts';
import { labelOf, many, runsText, timeText } from './text.ts';

export interface Watched {
  readonly coordinator: Coordinator;
  readonly review: Review;
  readonly line: LiveLine;
  readonly metrics: MetricsOutlet | null;
  readonly isJson: boolean;
}

const RATE_MS = 10_000;
const PUBLISH_MS = 2000;

export class Watch {
  private readonly watched: Watched;
  private readonly session: Session;
  /** The ids of the findings that have been printed. */
  private readonly printed: Set<string>;
  private marks: { readonly atMs: number; readonly runs: number }[] = [];
  private newest: string | undefined;
  private publishAtMs = 0;

  constructor(watched: Watched, session: Session) {
    const { all } = watched.coordinator.summary.findings;
    this.watched = watched;
    this.session = session;
    this.printed = new Set(all.map(({ id }) => id));
  }

  onEntry(entry: Entry): void {
    if (entry.type !== 'result' || entry.outcome.type === 'played') return;
    const { review, line } = this.watched;
    const { job, outcome } = entry;
    line.clear();
    if (outcome.type === 'lost') {
      const { file, arm: strategy, seed, runs } = job;
      const fields = { scenario: file, strategy, seed, runs, why: outcome.why };
      const text = lostText({ ...outcome, job }, review.summary.manifest);
      this.report('lost', fields, `${file}: ${text}`);
      return;
    }
    const shortest = review.summary.findings.all.find(({ shrunk }) => shrunk === outcome);
    if (shortest === undefined) return;
    const finding = review.keep(shortest);
    if (this.printed.has(finding.id)) return;
    this.printed.add(finding.id);
    this.newest = finding.invariant;
    const text = `${labelOf(finding)}: ${finding.title} in ${job.file}, ${outcome.shape}`;
    this.report('finding', findingJson(finding), text);
  }

  onTick(): void {
    const { atMs, summary } = this.watched.coordinator;
    this.marks = this.marks.filter((mark) => mark.atMs >= atMs - RATE_MS);
    this.marks.push({ atMs, runs: summary.total.runs });
    // A line that wraps cannot be overwritten.
    this.watched.line.show(() => this.progressText().slice(0, this.session.io.out.columns - 3));
    if (atMs >= this.publishAtMs) this.publish();
  }

  publish(): void {
    const { coordinator, review, metrics, isJson } = this.watched;
    const { summary, atMs, load } = coordinator;
    const rate = Math.round(this.rate);
    this.publishAtMs = atMs + PUBLISH_MS;
    metrics?.publish(metricsText(coordinator, rate, review.newCount));
    if (!isJson) return;
    const { runs, states } = summary.now;
    const counts = { runs, rate, states, findings: summary.findings.all.length };
    printLine('progress', { seconds: atMs / 1000, ...counts, workers: load.workers }, this.session);
  }

  private get rate(): number {
    const { atMs, summary } = this.watched.coordinator;
    const [first] = this.marks;
    if (first === undefined || first.atMs === atMs) return 0;
    return (1000 * (summary.total.runs - first.runs)) / (atMs - first.atMs);
  }

  private progressText(): string {
    const { summary, load, isInOvertime } = this.watched.coordinator;
    if (isInOvertime) return `time limit reached; saving ${many(load.openJobs, 'last run')}`;
    const { states } = summary.now;
    const newest = this.newest === undefined ? '' : `, last ${this.newest}`;
    return [
      runsText(summary.total.runs, summary.manifest),
      load.workers === 0 ? 'no workers' : `${perSecond(this.rate, 1000)}/s`,
      states > 0 ? many(states, 'state') : many(summary.total.events, 'event'),
      `${many(summary.findings.all.length, 'finding')}${newest}`,
    ].join('  ');
  }

  private report(type: string, fields: object, text: string): void {
    const { isJson, coordinator } = this.watched;
    if (isJson) printLine(type, fields, this.session);
    else this.session.io.note(`  ${timeText(coordinator.atMs).padStart(9)} ${text}\n`);
  }
}
