/** The data behind every campaign report: findings compared with earlier ones, and the verdict. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ExitCode, quoted, type Style } from '../io/index.ts';
import { writeArtifacts } from '../pipeline/index.ts';
import type { ArtifactPaths } from '../report/index.ts';
import { inconclusiveReasons, messagesOf } from '../run/index.ts';
import { count } from '../story/index.ts';
import { goneFindings, noveltyOf, type Finding, type Novelty } from './findings.ts';
import { lockHolder } from './lock.ts';
import type { Job } from './records.ts';
import type { Coverage, Summary } from './summary.ts';

/** For each scenario, the earlier campaigns whose findings count as known. */
export type Baseline = ReadonlyMap<string, readonly Summary[]>;

export interface Reviewed extends Finding {
  readonly novelty: Novelty;
  readonly paths: ArtifactPaths | null;
  /** The command that reproduces it: a replay, or a search of its batch if there is no trace. */
  readonly replay: string;
}

/** A reason why a campaign without findings is inconclusive. */
export interface InconclusiveReason {
  /** Null if it concerns the whole campaign. */
  readonly file: string | null;
  readonly text: string;
}

export class Review {
  readonly folder: string;
  readonly summary: Summary;
  /** The ids of the campaigns that this one is compared with. */
  readonly since: readonly string[];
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
    return goneFindings(findings.all, this.before, (file) => (scenarios.get(file)?.runs ?? 0) > 0);
  }

  get state(): 'running' | 'finished' | 'stopped' {
    if (lockHolder(this.folder) !== null) return 'running';
    return this.summary.isFinished ? 'finished' : 'stopped';
  }

  get doubts(): InconclusiveReason[] {
    const { manifest, scenarios, lost, damage, isCutShort, findings } = this.summary;
    const whole = [
      ...damage,
      ...(manifest.merged?.missingShards ?? []).map((shard) => `shard ${shard} is missing`),
      ...(isCutShort ? ['the campaign is not finished'] : []),
    ];
    const seen = new Set(
      findings.all.flatMap(({ isExpected, job }) => (isExpected ? job.file : [])),
    );
    return [
      ...whole.map((text) => ({ file: null, text })),
      ...lost.map((one) => ({ file: one.job.file, text: lostText(one) })),
      ...[...scenarios].flatMap(([file, coverage]) => {
        const text = inconclusiveReason(coverage, seen.has(file));
        return text === null ? [] : [{ file, text }];
      }),
    ];
  }

  get outcome(): 'violated' | 'inconclusive' | 'passed' {
    if (this.summary.findings.all.some(({ isExpected }) => !isExpected)) return 'violated';
    return this.doubts.length > 0 ? 'inconclusive' : 'passed';
  }

  get exitCode(): ExitCode {
    const { outcome, summary } = this;
    if (outcome === 'violated') return ExitCode.violated;
    if (summary.lost.some(({ isOurs }) => isOurs)) return ExitCode.internal;
    return outcome === 'passed' ? ExitCode.ok : ExitCode.inconclusive;
  }

  /** Writes the trace, scenario and HTML report from the journal, replacing existing files. */
  keep(finding: Finding): Reviewed {
    const { kept = null } = finding.shrunk ?? {};
    if (kept !== null) {
      const place = { name: finding.id, out: `${this.stemOf(finding)}.msgpack` };
      const bytes = Buffer.from(kept.trace, 'base64');
      writeArtifacts(
        { ...kept, bytes, ...(kept.tale && { storyData: kept.tale }) },
        place,
        this.style,
      );
    }
    return this.reviewed(finding);
  }

  private reviewed(finding: Finding): Reviewed {
    const paths = this.pathsOf(finding);
    const { job } = finding;
    const search = `search ${quoted(job.file)} ${flagsOf(job, this.summary.manifest.faults)}`;
    const replay = `${this.style.call} ${paths ? `replay ${quoted(paths.trace)}` : search}`;
    return { ...finding, novelty: noveltyOf(finding, this.before), paths, replay };
  }

  /** Null unless the trace on disk matches the one in the journal. */
  private pathsOf(finding: Finding): ArtifactPaths | null {
    const [trace, scenario = null, page = null] = ['msgpack', 'yaml', 'html']
      .map((ending) => `${this.stemOf(finding)}.${ending}`)
      .map((path) => (existsSync(path) ? path : undefined));
    const kept = finding.shrunk?.kept;
    if (trace === undefined || readFileSync(trace, 'base64') !== kept?.trace) return null;
    return { trace, scenario: kept.hasSchedule ? scenario : null, page };
  }

  private stemOf({ job, id }: Finding): string {
    const name = basename(job.file).replace(/\.ya?ml$/i, '');
    return join(
      this.folder,
      'findings',
      `${name.replaceAll(/[^\p{L}\p{M}\p{N}_.-]+/gu, '-')}-${id}`,
    );
  }
}

export function lostText({ job, why, isOurs }: Summary['lost'][number]): string {
  const what =
    job.shrink === undefined ? count(job.runs, 'run') : `shrinking run ${job.shrink.run + 1}`;
  const blame = isOurs ? ' (internal error in Schism: please report it)' : '';
  return `abandoned ${what} of search ${flagsOf(job)}: ${why}${blame}`;
}

function flagsOf({ arm, seed }: Job, faults?: string): string {
  const model = faults === undefined ? '' : ` --faults ${quoted(faults)}`;
  return `--strategy ${arm} --seed ${quoted(seed)}${model}`;
}

function inconclusiveReason(
  { isRetired, runs, target, happened, failures }: Coverage,
  isMet: boolean,
): string | null {
  if (isRetired) return 'no longer searched, because its batches were abandoned repeatedly';
  if (runs === 0) return 'no run was completed';
  if (target.expectsViolation) return isMet ? null : 'the expected violation was not found';
  if (failures > 0 || target.scenario === undefined) return null;
  return messagesOf(inconclusiveReasons(target.scenario, happened)).join('; ') || null;
}
