/** Text about a campaign, shared by the terminal and the HTML report. */
import {
  firstWrongStepLine,
  rareLines,
  knownEntryText,
  passedFaultModelNote,
} from '../../report/index.ts';
import { outcomeText } from '../../pipeline/index.ts';
import { addTally, coveredBy, coveredRow, exitRows, type Tally } from '../../evidence/index.ts';
import type { Reason } from '../../reasons/index.ts';
import type {
  Finding,
  Manifest,
  Summary,
  Review,
  Reviewed,
} from '../../frontends/campaign/index.ts';
import { noteText } from '../../support/io/index.ts';
import { number, table, type Session } from '../terminal/index.ts';

/** The terminal shows this many reasons for "inconclusive"; the HTML report shows all. */
const SHOWN = 12;

export function headText({ id, targets, seed, shard, commit, merged }: Manifest): string {
  return [
    `campaign ${id}`,
    many(targets.length, 'scenario'),
    `seed ${seed}`,
    ...(shard === null ? [] : [`shard ${shard.index}/${shard.count}`]),
    ...(merged === null ? [] : [`merged from ${merged.ids.length}`]),
    ...(commit
      ? [`commit ${commit.hash.slice(0, 10)}${commit.isClean ? '' : ' with changes'}`]
      : []),
  ].join(' · ');
}

/** The line of a finding that has its command. */
export function commandLine({ recheck, replay }: Reviewed): string {
  return recheck === null ? replay : `Check fix ${recheck}`;
}

/** A finding has its own note. */
function faultModelNotes({ summary, findings, verdict }: Review, session: Session): string {
  if (verdict.outcome !== 'passed' || findings.length > 0) return '';
  const notes = [...summary.scenarios.values()].flatMap(({ target: { scenario }, happened }) =>
    scenario === undefined ? [] : (passedFaultModelNote(scenario, coveredBy(happened)) ?? []),
  );
  return [...new Set(notes)].map((note) => noteText(note, session)).join('');
}

/** `more` holds extra rows for the closing table. */
export function reviewText(
  review: Review,
  more: readonly (readonly [string, string])[],
  session: Session,
): string {
  const { paint } = session;
  const { findings, gone, summary, since } = review;
  const { outcome, reasons, warnings = [] } = review.verdict;
  const blocks = findings.map((finding) => {
    const { job, title, key, message, isExpected, outsideNote } = finding;
    const label = (isExpected ? paint.dim : paint.bad)(labelOf(finding).padEnd(9));
    const lines = [
      `${paint.bold(title)} in ${job.file}`,
      message,
      ...noteLines(finding),
      factsText(finding),
    ];
    const entry = key === undefined || isExpected ? null : knownEntryText({ ...finding, key });
    if (outsideNote !== null) lines.push(outsideNote);
    lines.push(commandLine(finding));
    if (outsideNote === null && entry !== null)
      lines.push(`to accept it, add to \`known\`: ${entry}`);
    return `  ${label} ${lines.join(`\n${' '.repeat(12)}`)}\n`;
  });
  const shown = reasons.slice(0, SHOWN).map(reasonText);
  if (reasons.length > SHOWN) shown.push(`… ${reasons.length - SHOWN} more`);
  shown.push(...warnings.slice(0, SHOWN).map((one) => `warning: ${reasonText(one)}`));
  if (warnings.length > SHOWN) shown.push(`… ${warnings.length - SHOWN} more warnings`);
  const rows: (readonly [string, string])[] = [['Explored', exploredText(summary)]];
  const all: Tally = {};
  for (const { happened } of summary.scenarios.values()) addTally(all, happened);
  // Journals written by earlier versions have no counts.
  if ('runs' in all && outcome !== 'failed') rows.push(coveredRow(coveredBy(all), session));
  rows.push(...exitRows(coveredBy(all)));
  if (since.length > 0) rows.push(['Since', since.join(', ')]);
  return [
    ...blocks,
    table(gone.map((finding) => ['gone', goneText(finding, summary)])),
    shown.map((text) => `  ${paint.warn(paint.open)} ${text}\n`).join(''),
    `${outcomeText(outcome, session)}: ${tallyText(review)}\n${faultModelNotes(review, session)}`,
    table([...rows, ...more]),
  ]
    .filter((part) => part !== '')
    .join('\n');
}

/** The first wrong step of a finding, and the rare behaviours that it needs. */
export function noteLines({ shrunk }: Finding): string[] {
  const step = shrunk?.firstWrongStep;
  return [...(step ? [firstWrongStepLine(step)] : []), ...rareLines(shrunk?.needs ?? [])];
}

export function labelOf({ isExpected, novelty }: Reviewed): string {
  if (isExpected) return 'expected';
  // To the reader, `known` is the list of accepted failures.
  return novelty === 'known' ? 'recurring' : novelty;
}

/** `3 findings (1 new, 2 recurring) from 812 failing runs; 1 gone` */
export function tallyText({ findings, gone, summary }: Review): string {
  const labels = findings.map(labelOf);
  const parts = [...new Set(labels)].map(
    (label) => `${labels.filter((one) => one === label).length} ${label}`,
  );
  const from = many(summary.total.failures, 'failing run');
  const found = `${many(labels.length, 'finding')} (${parts.join(', ')}) from ${from}`;
  return (
    (labels.length === 0 ? 'no findings' : found) + (gone.length > 0 ? `; ${gone.length} gone` : '')
  );
}

export function factsText({ shrunk, failures, job, warnings }: Finding): string {
  const seen = `${warnings.length > 0 ? 'it or its warning ' : ''}seen in ${many(failures, 'run')}`;
  if (shrunk === null) return `not shrunk yet · ${seen}`;
  const { shape, before, events, isMinimal, kept } = shrunk;
  const from = before === events ? '' : `${number(before)} → `;
  const length = `${from}${many(events, 'event')}${isMinimal ? '' : ', not minimal'}`;
  const lack = kept === null ? ['no trace, which is a bug of Schism'] : [];
  return [shape, length, `strategy: ${job.arm}`, seen, ...lack].join(' · ');
}

export function goneText({ title, job, shrunk, failures }: Finding, now: Summary): string {
  const runs = many(now.scenarios.get(job.file)?.runs ?? 0, 'run');
  const shape = shrunk === null ? '' : ` (${shrunk.shape})`;
  return `${title} in ${job.file}${shape}: not seen in ${runs}; earlier in ${number(failures)}`;
}

export function reasonText({ data: { scenario }, message }: Reason): string {
  return scenario === undefined ? message : `${String(scenario)}: ${message}`;
}

export function exploredText({ total, now, scenarios, atMs, manifest }: Summary): string {
  const about = [...scenarios.values()].some(({ states }) => states.level > 0) ? 'about ' : '';
  const counts = [runsText(total.runs, manifest), many(total.events, 'event')];
  if (now.states > 0) counts.push(`${about}${many(now.states, 'distinct final state')}`);
  return `${counts.join(', ')} in ${timeText(atMs)}`;
}

export function runsText(done: number, { runs }: Manifest): string {
  return runs === null || done >= runs
    ? many(done, 'run')
    : `${number(done)} of ${many(runs, 'run')}`;
}

export function timeText(ms: number): string {
  const minutes = Math.round(ms / 60_000);
  if (ms < 300_000) return `${(ms / 1000).toFixed(ms < 10_000 ? 1 : 0)} s`;
  return minutes < 60 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

/** `1,200 runs` */
export function many(count: number, one: string): string {
  return `${number(count)} ${one}${count === 1 ? '' : 's'}`;
}
