/** Machine-readable campaign results: JSON, JUnit, SARIF and GitHub annotations. */
import { coveredBy, type Covered, type Tally } from '../../evidence/index.ts';
import { messagesOf, type Reason } from '../../reasons/index.ts';
import type { Finding, Review, Reviewed } from '../../frontends/campaign/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import type { Session, UserProblem } from '../terminal/index.ts';
import { junitText, type TestCase } from '../../report/index.ts';
import { pathInRepository } from './history.ts';
import { commandLine, factsText, labelOf, noteLines } from './text.ts';

/** A journal up to version 0.13.0 does not count the checks that held, so it has no `checks`. */
function coveredIn(tally: Readonly<Tally>): Covered {
  const { checks = {}, ...rest } = coveredBy(tally);
  const isCounted = Object.values(checks).some(({ held, violated }) => held ?? violated);
  return isCounted ? coveredBy(tally) : rest;
}

export function printLine(type: string, fields: object, { exact }: Session): void {
  // GitHub treats `##[` as a command anywhere in a line. The escape keeps the JSON value unchanged.
  exact.print(`${JSON.stringify({ type, ...fields }).replaceAll('##[', String.raw`#\u0023[`)}\n`);
}

export function findingJson(finding: Reviewed) {
  const { novelty, paths, replay } = finding;
  return { ...plainJson(finding), novelty, files: paths, replay };
}

function plainJson({ id, job, invariant, key, message, isExpected, failures, shrunk }: Finding) {
  return {
    id,
    scenario: job.file,
    invariant,
    key,
    message,
    expected: isExpected,
    failures,
    ...(shrunk?.firstWrongStep && { firstWrongStep: shrunk.firstWrongStep }),
    shape: shrunk?.shape ?? null,
    events: shrunk?.events ?? null,
    strategy: job.arm,
    seed: job.seed,
    run: job.shrink?.run,
  };
}

export function reviewJson(review: Review) {
  const { summary, folder, state, verdict, since } = review;
  const outcome = {
    passed: 'passed',
    failed: 'violated',
    inconclusive: 'inconclusive',
    interrupted: 'inconclusive',
  }[verdict.outcome];
  const doubts = verdict.reasons.map(({ data, message }) => ({
    file: data['scenario'] ?? null,
    text: message,
  }));
  const { id, seed, started, commit, shard, skipped } = summary.manifest;
  const { runs, events, failures } = summary.total;
  const about = { id, folder, seed, started, commit: commit?.hash ?? null, shard, state, outcome };
  const counts = {
    runs,
    events,
    failures,
    states: summary.now.states,
    seconds: summary.atMs / 1000,
  };
  const scenarios = [...summary.scenarios].map(([file, one]) => ({
    file,
    runs: one.runs,
    failures: one.failures,
    states: one.states.count,
    covered: coveredIn(one.happened),
    probes: Object.fromEntries(one.target.probes.map(({ id }) => [id, one.probes.get(id) ?? 0])),
    arms: Object.fromEntries(one.target.arms.map(({ name }) => [name, one.arms.get(name) ?? 0])),
  }));
  const [findings, gone] = [review.findings.map(findingJson), review.gone.map(plainJson)];
  return { ...about, verdict, ...counts, since, findings, gone, doubts, skipped, scenarios };
}

/** One test case per scenario, so that a CI server can track each scenario over time. */
export function junitOf({ summary, findings, verdict }: Review): string {
  const caseOf = (file: string | null, name: string, seconds: number): TestCase => {
    const failed = findings.filter(({ job, isExpected }) => job.file === file && !isExpected);
    const isOwn = ({ data }: Reason): boolean => (data['scenario'] ?? null) === file;
    const errors = messagesOf(verdict.reasons.filter(isOwn));
    const warnings = messagesOf(verdict.warnings?.filter(isOwn) ?? []);
    const kind = failed.length > 0 ? 'failure' : errors.length > 0 ? 'error' : 'passed';
    const lines = [
      ...failed.flatMap(linesOf),
      ...errors,
      ...warnings.map((text) => `warning: ${text}`),
    ];
    return { file: file ?? 'campaign', name, seconds, kind, lines };
  };
  return junitText([
    ...[...summary.scenarios].map(([file, one]) => caseOf(file, one.target.name, one.cpuMs / 1000)),
    ...summary.manifest.skipped.map(({ file, why, code }): TestCase => {
      return { file, name: file, seconds: 0, kind: code ? 'error' : 'skipped', lines: [why] };
    }),
    caseOf(null, 'the campaign is complete', 0),
  ]);
}

export function annotationsOf({ findings }: Review): UserProblem[] {
  return findings
    .filter(({ isExpected }) => !isExpected)
    .map((finding) => ({ file: finding.job.file, message: linesOf(finding).join('\n') }));
}

/** SARIF 2.1.0. Code hosts use the fingerprint to recognize a finding in later campaigns. */
export function sarifOf(review: Review): string {
  const findings = review.findings.filter(({ isExpected }) => !isExpected);
  const rules = [...new Set(findings.map(({ invariant }) => invariant))].map((id) => {
    return { id, shortDescription: { text: `${id} is violated` } };
  });
  const results = findings.map((finding) => {
    const uri = pathInRepository(finding.job.file).split('/').map(encodeURIComponent).join('/');
    // In SARIF messages, brackets mark links and braces mark placeholders.
    const text = linesOf(finding)
      .join('\n')
      .replaceAll(/[[\]]/g, '\\$&')
      .replaceAll(/[{}]/g, '$&$&');
    return {
      ruleId: finding.invariant,
      level: 'error',
      message: { text },
      locations: [{ physicalLocation: { artifactLocation: { uri }, region: { startLine: 1 } } }],
      // GitHub reads only `primaryLocationLineHash`.
      partialFingerprints: { 'finding/v1': finding.id, primaryLocationLineHash: finding.id },
      baselineState: finding.novelty === 'known' ? 'unchanged' : 'new',
    };
  });
  const tool = { driver: { name: 'Schism', version: packageVersion(), rules } };
  const $schema = 'https://json.schemastore.org/sarif-2.1.0.json';
  return `${JSON.stringify({ $schema, version: '2.1.0', runs: [{ tool, results }] }, null, 2)}\n`;
}

function linesOf(finding: Reviewed): string[] {
  const { invariant, message } = finding;
  return [
    `${invariant} is violated (${labelOf(finding)}): ${message}`,
    ...noteLines(finding),
    factsText(finding),
    commandLine(finding),
  ];
}
