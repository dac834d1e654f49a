/** The data behind every campaign report: findings compared with earlier ones, and the verdict. */
import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { hasFact } from '../../engine/index.ts';
import { ExitCode, quoted, VERDICT_CODES, type Style } from '../../support/io/index.ts';
import {
  baseNameOf,
  needsItsTest,
  safeName,
  savedTrace,
  scenarioFileOf,
  stemOf,
  joinedVerdict,
  verdictOf,
  warningPlace,
  withWarningRuns,
  withWrongStep,
  type Place,
  type Verdict,
  type ViolationSummary,
  type WarningRun,
} from '../../pipeline/index.ts';
import {
  faultModelNote,
  isOutsideFaultModel,
  recheckCommand,
  writeUpPaths,
  type ArtifactPaths,
} from '../../report/index.ts';
import { askedBy, described, type Reason } from '../../reasons/index.ts';
import { count } from '../../report/story/index.ts';
import { knownEntriesOf, mayBeEntryFor } from '../../scenario/index.ts';
import { readTrace } from '../../trace/index.ts';
import { goneFindings, noveltyOf, type Finding, type Novelty } from './findings.ts';
import { copyUsersWork, filesAt, writeRun } from './finding-files.ts';
import { traceOf } from './finding-trace.ts';
import { lockHolder } from './lock.ts';
import { searchFlags } from './options.ts';
import { digest, type Kept, type Manifest } from './records.ts';
import type { Summary } from './summary.ts';

/** For each scenario, the earlier campaigns whose findings count as known. */
export type Baseline = ReadonlyMap<string, readonly Summary[]>;

export interface Reviewed extends Finding {
  readonly novelty: Novelty;
  readonly paths: ArtifactPaths | null;
  /** The command that reproduces it: a replay, or a search of its batch if there is no trace. */
  readonly replay: string;
  /** The command that checks a fix. Null without a trace, and if there is nothing to fix. */
  readonly recheck: string | null;
  /** Set if its run is outside the protocol's fault model: the note that says so. */
  readonly outsideNote: string | null;
}

const CUT = 'the time limit came before the end of --runs; resume the campaign with more --time';
const RETIRED = 'no longer searched, because its batches were abandoned repeatedly';

export class Review {
  readonly folder: string;
  readonly summary: Summary;
  /** The ids of the campaigns that this one is compared with. */
  readonly since: readonly string[];
  isInterrupted = false;
  private readonly before: readonly Finding[];
  private readonly style: Style;

  constructor(folder: string, summary: Summary, baseline: Baseline, style: Style) {
    this.folder = folder;
    this.summary = summary;
    this.style = style;
    const earlier = [...new Set([...baseline.values()].flat())];
    this.since = earlier.map(({ manifest }) => manifest.id);
    this.before = earlier.flatMap((campaign) => {
      const { findings, damage } = campaign;
      if (damage.length > 0) style.io.note(`${damage[0]}: known findings may be reported as new\n`);
      return findings.all.filter(({ job }) => baseline.get(job.file)?.includes(campaign));
    });
  }

  /** Sorted: new findings first, expected ones last. */
  get findings(): Reviewed[] {
    const rank = ({ isExpected, novelty }: Reviewed) =>
      (isExpected ? 3 : 0) + ['new', 'variant', 'known'].indexOf(novelty);
    const all = this.summary.findings.all.map((finding) => this.reviewed(finding));
    return all.toSorted((a, b) => rank(a) - rank(b));
  }

  /** The number of new unexpected findings. Reads no file. */
  get newCount(): number {
    const isNew = (one: Finding) => !one.isExpected && noveltyOf(one, this.before) === 'new';
    return this.summary.findings.all.filter(isNew).length;
  }

  get gone(): Finding[] {
    const { findings, scenarios } = this.summary;
    const isSearched = (file: string): boolean => (scenarios.get(file)?.runs ?? 0) > 0;
    const absent = goneFindings(findings.all, this.before, isSearched);
    return absent.filter((finding) => !this.mayHaveBeenAccepted(finding));
  }

  /** A failure that the scenario now lists under `known` occurs without becoming a finding. */
  private mayHaveBeenAccepted({ job, invariant, key }: Finding): boolean {
    const { target, happened } = this.summary.scenarios.get(job.file) ?? {};
    const entries = target?.scenario ? knownEntriesOf(target.scenario) : [];
    return entries.some((entry, index) => {
      const hasOccurred = hasFact(happened ?? {}, 'known-entry', index);
      return hasOccurred && mayBeEntryFor(entry, { invariant, key });
    });
  }

  get state(): 'running' | 'finished' | 'stopped' {
    if (lockHolder(this.folder) !== null) return 'running';
    return this.summary.isFinished ? 'finished' : 'stopped';
  }

  /** A reason that concerns one scenario has its file in `data.scenario`. */
  get verdict(): Verdict {
    const { manifest, scenarios, lost, damage, isCutShort } = this.summary;
    const { findings, isInterrupted } = this;
    const incomplete = [
      ...damage,
      ...(manifest.merged?.missingShards ?? []).map((shard) => `shard ${shard} is missing`),
      ...(isCutShort ? ['the campaign is not finished'] : []),
    ];
    const ofScenarios = [...scenarios].map(([scenario, coverage]) => {
      const { isRetired, runs, target, happened, regressions } = coverage;
      if (isRetired)
        return verdictOf({ reasons: [described('batch-abandoned', RETIRED, { scenario })] });
      const judged = verdictOf({
        // Journals written by earlier versions have neither the scenario nor its counts.
        runs: { scenario: target.scenario, tally: { runs, ...happened } },
        reasons: regressions.flatMap((tried) => [...tried.reasons, ...tried.warnings]),
        expectsViolation: target.expectsViolation,
        failures: findings.filter(({ job }) => job.file === scenario).map(violatedOf),
      });
      const { reasons, warnings = [] } = withWarningRuns(judged, (id) =>
        this.warningRun(scenario, id),
      );
      const named = (one: Reason) => ({ ...one, data: { ...one.data, scenario } });
      return { failures: [], reasons: reasons.map(named), warnings: warnings.map(named) };
    });
    const reasons = [
      ...incomplete.map((text) => described('campaign-incomplete', text)),
      ...manifest.skipped.flatMap(({ file, why, code }) =>
        code === undefined ? [] : [described(code, why, { scenario: file })],
      ),
      ...lost.map((one) =>
        described(one.code ?? 'batch-abandoned', lostText(one, manifest), {
          scenario: one.job.file,
        }),
      ),
    ];
    if (this.summary.lacksRuns) {
      const cut = described('search-cut', CUT, { runs: this.summary.total.runs });
      reasons.push(manifest.requireAllRuns === true ? askedBy(cut, 'requireAllRuns') : cut);
    }
    const strict = manifest.targets.some(({ scenario }) => scenario?.strict);
    const failed = verdictOf({ failures: findings.map(violatedOf) });
    return joinedVerdict([failed, verdictOf({ reasons, strict }), ...ofScenarios], isInterrupted);
  }

  get exitCode(): ExitCode {
    if (this.isInterrupted) return ExitCode.interrupted;
    if (this.summary.lost.some((one) => one.isSimulatorBug)) return ExitCode.internal;
    const { outcome } = this.verdict;
    const isOurs = outcome !== 'failed' && this.summary.lost.some((one) => one.isOurs);
    return isOurs ? ExitCode.internal : VERDICT_CODES[outcome];
  }

  /** Writes the trace, scenario and reports from the journal. */
  keep(finding: Finding): Reviewed {
    const { kept = null } = finding.shrunk ?? {};
    if (kept !== null) {
      const bytes = traceOf(finding, kept.trace, this.summary);
      writeRun(this.traceFileOf(finding), { kept, bytes }, finding.runs, this.style);
    }
    return this.reviewed(finding);
  }

  /** Writes the files of each warning's run from the journal. */
  keepWarnings(): void {
    for (const { path, kept } of this.warningFiles()) {
      writeRun(path, { kept, bytes: Buffer.from(kept.trace, 'base64') }, [], this.style);
    }
  }

  /** For a merged campaign, before its files are written. `parts` are the folders of its parts. */
  takeUsersWork(parts: readonly string[]): void {
    const files = [
      ...this.summary.findings.all.map((one) => ({ path: this.traceFileOf(one), runs: one.runs })),
      ...this.warningFiles().map(({ path, kept }) => ({ path, runs: [kept] })),
    ];
    for (const { path, runs } of files) {
      for (const part of parts) copyUsersWork(join(part, relative(this.folder, path)), path, runs);
    }
  }

  private warningFiles(): { path: string; kept: Kept }[] {
    return [...this.summary.scenarios].flatMap(([file, { warningRuns }]) =>
      [...warningRuns].flatMap(([id, { kept }]) =>
        kept === null ? [] : { path: `${stemOf(this.placeOfWarning(file, id))}.msgpack`, kept },
      ),
    );
  }

  private warningRun(file: string, id: string): WarningRun | null {
    const run = this.summary.scenarios.get(file)?.warningRuns.get(id);
    if (run === undefined) return null;
    const trace = `${stemOf(this.placeOfWarning(file, id))}.msgpack`;
    return {
      message: run.message,
      paths: existsSync(trace) ? { trace, ...writeUpPaths(trace) } : null,
    };
  }

  /** Scenarios in different folders may have the same name. */
  private placeOfWarning(file: string, id: string): Place {
    const name = safeName(`${baseNameOf(file)}-${digest(file)}`);
    return warningPlace({ name, out: join(this.folder, 'warnings', `${name}.msgpack`) }, id);
  }

  private reviewed(finding: Finding): Reviewed {
    const paths = finding.shrunk?.kept ? filesAt(this.traceFileOf(finding)) : null;
    const { job } = finding;
    const search = `search ${quoted(job.file)}${searchFlags(job, this.summary.manifest)}`;
    const replay = `${this.style.call} ${paths ? `replay ${quoted(paths.trace)}` : search}`;
    const outsideNote = finding.isExpected ? null : outsideNoteOf(finding);
    const hasFix = !finding.isExpected && outsideNote === null;
    const recheck = paths && hasFix ? this.recheckOf(paths.trace, search) : null;
    const novelty = noveltyOf(finding, this.before);
    return { ...finding, novelty, paths, replay, recheck, outsideNote };
  }

  /** A replay confirms no fix if a secret may have another value, or only a test has a rule. */
  private recheckOf(trace: string, search: string): string {
    const saved = savedTrace(trace);
    if (saved === null || !needsItsTest(saved)) return recheckCommand(trace, this.style);
    const file = scenarioFileOf(saved);
    return /\.ya?ml$/i.test(file) ? `${this.style.call} ${search}` : `run ${file} again`;
  }

  private traceFileOf({ job, id }: Finding): string {
    return join(this.folder, 'findings', `${safeName(baseNameOf(job.file))}-${id}.msgpack`);
  }
}

export function lostText(
  { job, why, isOurs }: Summary['lost'][number],
  manifest: Manifest,
): string {
  const what =
    job.shrink === undefined ? count(job.runs, 'run') : `shrinking run ${job.shrink.run + 1}`;
  const blame = isOurs ? ' (internal error in Schism: please report it)' : '';
  return `abandoned ${what} of search${searchFlags(job, manifest)}: ${why}${blame}`;
}

function outsideNoteOf({ shrunk }: Finding): string | null {
  const trace = shrunk?.kept && readTrace(Buffer.from(shrunk.kept.trace, 'base64')).trace;
  return trace && isOutsideFaultModel(trace) ? faultModelNote(trace) : null;
}

function violatedOf(finding: Reviewed): ViolationSummary {
  const { invariant, message, key, lacksHandler, isExpected, paths, shrunk } = finding;
  const needs = shrunk?.needs ?? [];
  const summary = { invariant, message, expected: isExpected, trace: paths?.trace ?? null, needs };
  const identity = { ...(key && { key }), ...(lacksHandler && { lacksHandler }) };
  return withWrongStep({ ...summary, ...identity }, shrunk?.firstWrongStep);
}
