/** Writes a study to the terminal, to its CSV file and to its page. */
import { messagesOf } from '../../../reasons/index.ts';
import { count } from '../../../report/story/index.ts';
import { studyPageWriter, type StudyPage } from '../../../report/viewer/index.ts';
import { maskSecrets, widthOf } from '../../../support/io/index.ts';
import {
  attempts,
  keep,
  number,
  openOutput,
  table,
  UsageError,
  wrapper,
  writeBytes,
} from '../../terminal/index.ts';
import type { Output, Session } from '../../terminal/index.ts';
import type { RunFlags } from '../flags.ts';
import { reproduceLine, verdictsText } from '../many-seeds-text.ts';
import type { Ending } from '../run-seed.ts';
import { notesOf } from './notes.ts';
import { pageDataOf } from './page.ts';
import type { Point } from './points.ts';
import type { Counted, StudyResult } from './result.ts';
import { columnsOf, csvLine, rowOf, type Cell } from './rows.ts';
import { tableText } from './table.ts';

/** The rows of --json wait in memory. */
const MOST_JSON_ROWS = 100_000;
/** Without --set, the JSON stays below the megabyte that a script's `execSync` accepts. */
const MOST_PLAIN_JSON_ROWS = 1000;

const WIDEST_TABLE = 130;

interface Planned {
  readonly file: string;
  readonly keys: readonly string[];
  /** The runs of all points. */
  readonly count: number;
}

export class StudyOutputs {
  private readonly flags: RunFlags;
  private readonly session: Session;
  private readonly columns: readonly string[];
  private readonly csv: Output | null;
  private readonly page: Output | null;
  private readonly htmlOf: ((study: StudyPage) => string) | null;
  private readonly rows: Record<string, Cell>[] | null;

  /** Opens the files, so that an unwritable path is reported before the first run. */
  constructor(planned: Planned, flags: RunFlags, session: Session) {
    const problems: string[] = [];
    const attempt = attempts(problems);
    const open = (path: string | undefined, format: Output['format']): Output | null =>
      path === undefined ? null : attempt(() => openOutput(path, format, [planned.file]));
    this.flags = flags;
    this.session = session;
    this.columns = columnsOf(planned.keys);
    this.csv = open(flags.csv, 'CSV file');
    this.page = open(flags.report, 'page');
    this.htmlOf = this.page && attempt(studyPageWriter);
    if (problems.length > 0) throw new UsageError(problems.join('\n'));
    const most = planned.keys.length > 0 ? MOST_JSON_ROWS : MOST_PLAIN_JSON_ROWS;
    this.rows = flags.json === true && planned.count <= most ? [] : null;
    if (flags.json === true && this.rows === null && this.csv === null)
      session.io.note(`--json has no rows beyond ${number(most)} runs; --csv writes them all\n`);
    if (this.csv !== null) write(this.csv, csvLine(this.columns));
  }

  add(point: Point, seed: string, ending: Ending | null): void {
    const row = rowOf(point, seed, ending);
    if (this.csv !== null) write(this.csv, maskSecrets(csvLine(row)));
    this.rows?.push(Object.fromEntries(this.columns.map((name, i) => [name, row[i] ?? null])));
  }

  keepRows(): void {
    if (this.csv !== null) keep(this.csv);
  }

  finish(result: StudyResult): void {
    const { flags, session, page, htmlOf } = this;
    if (flags.json === true) this.printJson(result);
    else session.io.print(this.textOf(result));
    if (page === null || htmlOf === null) return;
    write(page, htmlOf(pageDataOf(result, flags, session)));
    keep(page);
  }

  private textOf(result: StudyResult): string {
    const { flags, session, csv, page } = this;
    const { file, first, last, done, points } = result;
    const at = points.length === 1 ? '' : ` at ${count(points.length, 'point')}`;
    const head = session.paint.bold(
      `${file}: ${count(done, 'run')}${at}, seeds ${first} to ${last}`,
    );
    const verdicts = verdictsText(result, flags, session);
    if (flags.quiet === true) return `${head}\n${verdicts}`;
    const notes = notesOf(result).map((note) => wrapper(session)('  ', note));
    const figures = tableText(result, Math.min(widthOf(session), WIDEST_TABLE)) + notes.join('');
    const files =
      (csv ? table([['Rows', csv.path]]) : '') + (page ? table([['Plots', page.path]]) : '');
    return `${head}\n${figures && `\n${figures}\n`}${verdicts}${files && `\n${files}`}`;
  }

  private printJson(result: StudyResult): void {
    const { file, first, done, verdict, covered, points } = result;
    const { io } = this.session;
    const inconclusive = points.reduce((sum, { cutShort }) => sum + cutShort.length, 0);
    const unfinished = [...new Set(points.flatMap((point) => point.unfinished))];
    const value = {
      scenario: file,
      verdict,
      runs: done,
      seed: first,
      violations: points.flatMap(({ point, violations }) =>
        violations.map((one) => ({ ...one, ...(point.length > 0 && { set: valuesOf(point) }) })),
      ),
      covered,
      doubts: messagesOf(verdict.reasons),
      ...(inconclusive > 0 && { inconclusive }),
      ...(unfinished.length > 0 && { unfinished }),
      points: points.map(pointJson),
      notes: notesOf(result),
      ...(this.rows && { rows: this.rows }),
    };
    for (const point of points.filter((one) => one.verdict.outcome === 'failed'))
      io.note(reproduceLine(file, point, this.flags, this.session));
    // JSON form: With `--runs`
    io.print(`${JSON.stringify(value)}\n`);
  }
}

function valuesOf(point: Point): Record<string, unknown> {
  return Object.fromEntries(point.map(({ key, value }) => [key, value]));
}

function pointJson({ point, done, verdict, summary }: Counted) {
  const { estimates: figures, unfinishedFailovers } = summary;
  return {
    set: valuesOf(point),
    runs: done,
    outcome: verdict.outcome,
    figures,
    unfinishedFailovers,
  };
}

function write(output: Output, text: string): void {
  writeBytes(output, new TextEncoder().encode(text));
}
