/** The verdict of each invariant, and the summary line. */
import { handlersDoNotThrow } from '../../engine/index.ts';
import { vacuousIn } from '../../trace/index.ts';
import { outcomeText, warningsText, whyInconclusive } from '../../pipeline/index.ts';
import type { RunReport } from './run-one.ts';
import { SHORT_TITLES } from './short-titles.ts';
import type { Verdict } from '../../trace/index.ts';
import type { Session } from '../terminal/index.ts';
import { list, ms } from '../../faults/index.ts';
import { count } from '../../report/story/index.ts';

/** In each group, this many invariants that hold get a full line. The most important come first. */
const MAX_DESCRIBED = 5;
/** The columns of a row besides its id and title. */
const MARGINS = 16;

/** One line per invariant: verdict, id and title. If many hold, the rest are only counted. */
export function verdictTable(report: RunReport, session: Session, isWhole: boolean) {
  const { prepared, run } = report;
  const { io, paint } = session;
  const titles = new Map(
    [...prepared.world.invariants, handlersDoNotThrow].map(({ id, title }) => [id, title]),
  );
  const accepted = acceptedIn(run);
  const idle = idleIn(run);
  const doubted = doubtedIn(report);
  const apart = [...idle, ...doubted];
  const others = run.verdicts.filter((one) => !accepted.includes(one.id) && !apart.includes(one));
  const rest = isWhole ? [] : abbreviated(others, run.world.unjudged);
  const idleRest = isWhole ? [] : abbreviated(idle, []);
  const described = run.verdicts.filter((one) => !rest.includes(one) && !idleRest.includes(one));
  const isShort = rest[0]?.outcome === 'unknown';
  const width = Math.max(0, ...described.map(({ id }) => id.length));
  const room = io.out.isTty && !isWhole ? io.out.columns - width - MARGINS : Infinity;
  const signs = {
    holds: paint.good(paint.yes),
    violated: paint.bad(paint.no),
    unknown: paint.warn(paint.open),
  };
  const lines = described.map((verdict) => {
    const { id } = verdict;
    const isIdle = idle.includes(verdict);
    const outcome = isIdle ? 'unknown' : verdict.outcome;
    const title = isIdle ? 'had nothing to check' : fitting(id, titles.get(id) ?? '', room);
    const about = `${id.padEnd(width)}  ${paint.dim(title)}`;
    if (accepted.includes(id)) return `  ${signs.unknown} accepted  ${about}`;
    if (doubted.includes(verdict)) return `  ${signs.unknown} in doubt  ${about}`;
    const words = { holds: 'holds', violated: 'violated', unknown: 'untested' }[outcome];
    return `  ${signs[outcome]} ${words.padEnd(8)}  ${about}`;
  });
  const counted = ({ length }: readonly Verdict[], sign: string, words: string): string[] =>
    length === 0 ? [] : [`  ${sign} ${length} more ${words} (-v lists them)`];
  const more = [
    ...counted(rest, isShort ? signs.unknown : signs.holds, isShort ? 'are untested' : 'hold'),
    ...counted(idleRest, signs.unknown, 'had nothing to check'),
  ];
  return [...lines, ...more].map((line) => `${line.trimEnd()}\n`).join('');
}

/** The full title, unless only the short one fits. */
function fitting(id: string, title: string, room: number): string {
  const short = SHORT_TITLES.get(id) ?? title;
  return title.length > room && short.length <= room ? short : title;
}

/** The invariants that hold only because the run gave them nothing to check. */
export function idleIn({ world, verdicts }: RunReport['run']): Verdict[] {
  const ids = vacuousIn(world);
  return verdicts.filter(({ id, outcome }) => outcome === 'holds' && ids.includes(id));
}

/** The rules that hold, but may be wrong: one reads a field that no node has, for example. */
function doubtedIn({ run, verdict }: Pick<RunReport, 'run' | 'verdict'>): Verdict[] {
  const ids = [...verdict.reasons, ...(verdict.warnings ?? [])].map(({ data }) => data['rule']);
  return run.verdicts.filter(({ id, outcome }) => outcome === 'holds' && ids.includes(id));
}

/** The invariants that a known failure has violated, after which the run went on. */
function acceptedIn({ world: { known, config }, verdicts }: RunReport['run']): string[] {
  const ids = known?.entries.map((index) => config.known?.[index]?.invariant) ?? [];
  return verdicts.flatMap(({ id, outcome }) => (outcome === 'holds' && ids.includes(id) ? id : []));
}

/**
 * The verdicts to abbreviate: those that hold, beyond the first few of each group. In a run that
 * was cut short, those that held so far. A single one is never abbreviated.
 */
function abbreviated(
  verdicts: readonly Verdict[],
  unjudged: readonly string[],
): readonly Verdict[] {
  const isShort = verdicts.every(({ outcome }) => outcome === 'unknown');
  const holding = verdicts.filter(({ id, outcome }) =>
    isShort ? !unjudged.includes(id) : outcome === 'holds',
  );
  const groups = holding.map(({ id }) => id.slice(0, id.indexOf('/')));
  const rest = holding.filter(
    (_, i) => groups.slice(0, i).filter((group) => group === groups[i]).length >= MAX_DESCRIBED,
  );
  return rest.length > 1 ? rest : [];
}

/** `✓ passed: all 13 invariants hold` */
export function verdictLine(report: RunReport, session: Session): string {
  return `${outcomeText(report.outcome, session)}: ${whyOf(report)}`;
}

/** The reason for the verdict. */
export function whyOf({ outcome, verdict, run, prepared }: RunReport): string {
  const { verdicts, events, virtualUs, violation } = run;
  const ids = (word: string) => verdicts.filter((one) => one.outcome === word).map(({ id }) => id);
  switch (outcome) {
    case 'passed':
      if (violation === null) {
        const accepted = acceptedIn(run);
        const idle = idleIn(run).length;
        const doubted = doubtedIn({ run, verdict }).length;
        const holds = ids('holds').length - idle - doubted;
        const text = holding(holds, ids('unknown').length, idle, doubted);
        const known = `only known failures violate ${list(accepted)}`;
        return (accepted.length === 0 ? text : known) + warningsText(verdict);
      }
      if (violation.isKnown) return `the run ended at a known failure${warningsText(verdict)}`;
      return `${violation.invariant} is violated, as the scenario expects`;
    case 'failed':
      if (violation !== null && !violation.isKnown)
        return `${violation.invariant} is violated${warningsText(verdict)}`;
      if (verdict.failures[0] !== undefined)
        return `${verdict.failures[0].invariant} is violated near this run; use search to see it`;
      return `the scenario expects ${expected(prepared.expectation)} to be violated, but it is not`;
    case 'inconclusive':
      return whyInconclusive(verdict).join('\n  ');
    case 'interrupted':
      return `after ${count(events, 'event')}, at ${ms(virtualUs)}; these results are not final`;
    case 'unusable':
      return 'its schedule cannot be performed';
  }
}

function holding(holds: number, open: number, idle: number, doubted: number): string {
  if (holds + open + idle + doubted === 0) return 'there was no invariant to check';
  const all = open + idle + doubted === 0 ? 'all ' : '';
  const held = holds === 1 ? '1 invariant holds' : `${all}${holds} invariants hold`;
  const parts = [
    holds === 0 && idle + doubted > 0 ? 'no invariant is violated' : held,
    idle > 0 && `${idle} had nothing to check`,
    doubted > 0 && `${doubted} ${doubted === 1 ? 'is' : 'are'} in doubt`,
    open > 0 && `${open} ${open === 1 ? 'was' : 'were'} not tested`,
  ];
  return parts.filter((part) => part !== false).join(', ');
}

function expected(expectation: RunReport['prepared']['expectation']): string {
  if (expectation.type === 'all') return 'an invariant';
  const named = [...expectation.of].filter(([, outcome]) => outcome === 'violates');
  return list(named.map(([id]) => id));
}
