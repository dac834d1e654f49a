/** The result of a search as text. */
import {
  boundsText,
  passMark,
  coveredIn,
  verdictText,
  searchFor,
  failuresText,
} from '../../pipeline/index.ts';
import type { SearchTotals, SavedFailure, Verdict } from '../../pipeline/index.ts';
import { noteText, widthOf } from '../../support/io/index.ts';
import { coveredRow, exitRows } from '../../evidence/index.ts';
import { mutantTexts, protocolText } from '../../load/run/index.ts';
import { headText, number, table, type Session } from '../terminal/index.ts';
import { list } from '../../faults/index.ts';
import { passedFaultModelNote } from '../../report/index.ts';
import { count } from '../../report/story/index.ts';
import type { SearchFlags } from './flags.ts';
import type { SearchPlan } from './plan.ts';
import type { Rows } from './reproduce.ts';

interface SearchResult {
  readonly plan: SearchPlan;
  readonly totals: SearchTotals;
  readonly saved: SavedFailure | null;
  readonly failures: readonly SavedFailure[];
  readonly verdict: Verdict;
}

/** Printed before the search starts, so that the seed is visible even if the search hangs. */
export function printSearchHead(
  plan: Pick<SearchPlan, 'file' | 'subject' | 'seed'>,
  flags: SearchFlags,
  session: Session,
): void {
  const { io } = session;
  const { scenario } = plan.subject;
  const clients = scenario.workload?.clients ?? 0;
  const parts = [
    plan.file,
    protocolText(scenario),
    ...(scenario.mutants.length === 0 ? [] : [`with ${list(mutantTexts(scenario))}`]),
    [
      count(scenario.cluster_config.nodes, 'node'),
      ...(clients === 0 ? [] : [count(clients, 'client')]),
    ].join(', '),
    `seed ${plan.seed}`,
  ];
  const head = `${parts.join(' · ')}\n`;
  if (flags.json === true) io.note(head);
  else {
    const text = headText(head, plan.file, scenario.name, session);
    // On a terminal no empty row follows, which leaves more of the screen for a failure.
    io.print(io.out.isTty ? text.slice(0, -1) : text);
  }
}

export function printSearch(
  result: SearchResult,
  rows: Rows,
  flags: SearchFlags,
  session: Session,
): void {
  const { io } = session;
  const { plan, totals, saved, failures, verdict } = result;
  const covered = coveredIn(plan, totals);
  const columns = widthOf(session);
  const isVerbose = session.isVerbose === true;
  const remarks = [
    table(exitRows(covered), undefined, columns),
    flags.coverage === true ? `\n${coverage(result)}` : '',
    isVerbose ? `\n${explored(result, columns)}\n${searchIdLine(result)}\n` : '',
  ].join('');
  if (saved !== null) {
    const gap = isVerbose || flags.coverage === true ? '\n' : '';
    io.print(failuresText(failures, session, { remarks: remarks + gap, verdict, rows }));
    return;
  }
  io.print(verdictLine(verdict, `in ${count(covered.runs, 'run')}`, session));
  const note = passedFaultModelNote(plan.subject.scenario, covered);
  if (note !== null && verdict.outcome === 'passed') io.print(noteText(note, session));
  io.print(table([coveredRow(covered, session)], undefined, columns));
  io.print(remarks);
}

/** `extent` says how far a pass has looked. */
export function verdictLine(verdict: Verdict, extent: string, session: Session): string {
  const hasKnown = verdict.warnings?.some(({ code }) => code === 'known-failure') === true;
  const what = hasKnown ? 'no new violation' : 'no violation';
  return `${verdictText(verdict, `${passMark(verdict, session)}${what} ${extent}`, session)}\n`;
}

function explored({ totals, plan, failures }: SearchResult, columns: number): string {
  const { runs, events } = totals;
  const made = `${count(runs, 'run')}, ${number(events)} events`;
  const until = failures.length > 0 ? ' up to the first failure' : '';
  const rows = [
    ['Explored', `${made}${until}`],
    ['Bounds', boundsText(plan.subject, searchFor(plan))],
  ] as const;
  return table(rows, undefined, columns);
}

function coverage({ totals, plan }: SearchResult): string {
  const strategies = [...totals.strategies].toSorted(([, a], [, b]) => b.runs - a.runs);
  const rows = strategies.map(([name, { runs, events, hits }]) => {
    const average = Math.round(events / runs);
    const found = hits === 0 ? '' : `, ${count(hits, 'violation')}`;
    return [name, `${count(runs, 'run')} of ${average} events on average${found}`] as const;
  });
  const probes = (searchFor(plan).probes ?? []).map(({ id, title }) => {
    return [id, `at the end of ${count(totals.probes.get(id) ?? 0, 'run')}: ${title}`] as const;
  });
  return `${table(rows, 16)}\n${table(probes, 16)}`;
}

function searchIdLine({ plan, totals }: SearchResult): string {
  const strategy = plan.strategy === 'portfolio' ? 'default strategies' : plan.strategy;
  return `seed ${plan.seed} · ${strategy} · ${count(totals.runs, 'run')}`;
}
