/** Writes a campaign's report files and prints its result. */
import { dirname, join } from 'node:path';
import type { Manifest, Review } from '../../frontends/campaign/index.ts';
import type { Format } from '../../support/io/index.ts';
import {
  annotate,
  attempts,
  discard,
  ExitCode,
  openOutput,
  quoted,
  writeWhole,
} from '../terminal/index.ts';
import type { Output, Session } from '../terminal/index.ts';
import { annotationsOf, junitOf, printLine, reviewJson, sarifOf } from './formats.ts';
import type { CampaignFlags } from './flags.ts';
import { reportPage } from './page.ts';
import { headText, reviewText } from './text.ts';

/** Throws if an output file is not writable, so that a long campaign fails before it starts. */
export function checkOutputs({ out, junit, sarif }: CampaignFlags, { targets }: Manifest): void {
  const inputs = targets.map(({ file }) => file);
  const opened: Output[] = [];
  try {
    if (out !== undefined) opened.push(openOutput(out, 'page', inputs));
    if (junit !== undefined) opened.push(openOutput(junit, 'JUnit file', inputs));
    if (sarif !== undefined) opened.push(openOutput(sarif, 'SARIF file', inputs));
  } finally {
    opened.forEach(discard);
  }
}

export function printHead(manifest: Manifest, flags: CampaignFlags, { io, paint }: Session): void {
  if (flags.json !== true) io.print(`${paint.bold(headText(manifest))}\n`);
}

/** Prints the findings even if the files cannot be written. */
export function conclude(review: Review, flags: CampaignFlags, session: Session): ExitCode {
  const { out = join(review.folder, 'report.html'), junit, sarif } = flags;
  const problems: string[] = [];
  const write = (path: string, format: Format, text: string) =>
    attempts(problems)(() => writeWhole(path, format, text)) !== null;
  for (const finding of review.summary.findings.all) review.keep(finding);
  review.keepWarnings();
  const isWritten = write(out, 'page', reportPage(review, dirname(out)));
  if (junit !== undefined) write(junit, 'JUnit file', junitOf(review));
  if (sarif !== undefined) write(sarif, 'SARIF file', sarifOf(review));
  annotate(session.exact, annotationsOf(review));
  printReview(review, isWritten ? out : null, flags, session);
  for (const problem of problems) session.io.note(`${problem}\n`);
  return problems.length > 0 ? ExitCode.usage : review.exitCode;
}

export function printReview(
  review: Review,
  report: string | null,
  flags: CampaignFlags,
  session: Session,
): void {
  if (flags.json === true) return printLine('result', { ...reviewJson(review), report }, session);
  const { state, summary } = review;
  const { manifest, damage } = summary;
  const rows: [string, string][] = [['State', state]];
  if (report !== null) rows.push(['Report', report]);
  if (manifest.merged === null && (state === 'stopped' || damage.length > 0)) {
    rows.push(['Resume', resumeCall(manifest, flags, session)]);
  }
  session.io.print(`\n${reviewText(review, rows, session)}`);
}

export function resumeCall({ id }: Manifest, { store }: CampaignFlags, { call }: Session): string {
  return `${call} campaign resume ${id}${store === undefined ? '' : ` --store ${quoted(store)}`}`;
}
