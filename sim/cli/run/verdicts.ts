/** The verdict of every invariant, and the one sentence that sums them up. */
import { handlersDoNotThrow } from '../../engine/index.ts';
import { doubtsOfRun, mayViolate, openIn } from '../../run/index.ts';
import type { RunReport } from './run-one.ts';
import type { Verdict } from '../../trace/index.ts';
import { wrapper, type Session } from '../terminal/index.ts';
import { list, ms } from '../../faults/index.ts';
import { count, some } from '../../story/index.ts';

/** So many of a group that hold are told in full; the most important come first. */
const TOLD = 5;
/** So many open invariants are named in a sentence. */
const NAMED = 5;

/** One line for each: how it ended, its id, its sentence. Of many that hold, the rest by name. */
export function verdictTable({ prepared, run }: RunReport, session: Session, isWhole: boolean) {
  const { io, paint } = session;
  const titles = new Map(
    [...prepared.world.invariants, handlersDoNotThrow].map(({ id, title }) => [id, title]),
  );
  const rest = isWhole ? [] : lesser(run.verdicts, run.world.unjudged);
  const told = run.verdicts.filter((verdict) => !rest.includes(verdict));
  const isShort = rest[0]?.outcome === 'unknown';
  const width = Math.max(0, ...told.map(({ id }) => id.length));
  const room = io.out.isTty ? Math.max(20, io.out.columns - width - 16) : Infinity;
  const signs = {
    holds: paint.good(paint.yes),
    violated: paint.bad(paint.no),
    unknown: paint.warn(paint.open),
  };
  const lines = told.map(({ id, outcome }) => {
    const title = titles.get(id) ?? '';
    const text = title.length > room ? `${title.slice(0, room - 1)}…` : title;
    const words = { holds: 'holds', violated: 'violated', unknown: 'untested' }[outcome];
    return `  ${signs[outcome]} ${words.padEnd(8)}  ${id.padEnd(width)}  ${paint.dim(text)}`;
  });
  const table = lines.map((line) => `${line.trimEnd()}\n`).join('');
  if (rest.length === 0) return table;
  const names = rest.map(({ id }) => id.slice(id.indexOf('/') + 1)).join(', ');
  const more = `${rest.length} more ${isShort ? 'are untested' : 'hold'} (-v says what they are)`;
  const sign = isShort ? signs.unknown : signs.holds;
  return `${table}${wrapper(session)(`  ${sign} `, `${more}: ${names}`)}`;
}

/**
 * What holds (or, of a run that was cut short, did so far), but for the first of each group; a
 * single one is not worth a line of its own.
 */
function lesser(verdicts: readonly Verdict[], unjudged: readonly string[]): readonly Verdict[] {
  const isShort = verdicts.every(({ outcome }) => outcome === 'unknown');
  const holding = verdicts.filter(({ id, outcome }) =>
    isShort ? !unjudged.includes(id) : outcome === 'holds',
  );
  const groups = holding.map(({ id }) => id.slice(0, id.indexOf('/')));
  const rest = holding.filter(
    (_, i) => groups.slice(0, i).filter((group) => group === groups[i]).length >= TOLD,
  );
  return rest.length > 1 ? rest : [];
}

/** `✓ passed: all 13 invariants hold` */
export function verdictLine(outcome: RunReport, { paint }: Session): string {
  const why = whyOf(outcome);
  switch (outcome.outcome) {
    case 'passed':
      return `${paint.good(`${paint.yes} passed`)}: ${why}`;
    case 'failed':
      return `${paint.bad(`${paint.no} failed`)}: ${why}`;
    default:
      return `${paint.warn(`${paint.open} ${outcome.outcome}`)}: ${why}`;
  }
}

/** What the verdict rests on. */
export function whyOf({ outcome, run, prepared }: RunReport): string {
  const { verdicts, events, virtualUs, violation } = run;
  const ids = (word: string) =>
    verdicts.filter((verdict) => verdict.outcome === word).map(({ id }) => id);
  switch (outcome) {
    case 'passed':
      if (violation === null) return holding(ids('holds').length, ids('unknown').length);
      return `${violation.invariant} is violated, as the scenario expects`;
    case 'failed': {
      const id = violation?.invariant;
      if (id !== undefined && !mayViolate(prepared.expectation, id)) return `${id} is violated`;
      return `the scenario expects ${expected(prepared.expectation)} to be violated, and it is not`;
    }
    case 'inconclusive': {
      const doubts = run.reason === 'events' ? [] : doubtsOfRun(run, prepared);
      return doubts.join('\n  ') || openText(run, prepared);
    }
    case 'interrupted':
      return `after ${count(events, 'event')}, at ${ms(virtualUs)}; nothing of this is final`;
    case 'unusable':
      return 'its schedule cannot be performed';
  }
}

/** Why it cannot be told, and of what; first what the run has not put to the test at all. */
function openText(run: RunReport['run'], prepared: RunReport['prepared']): string {
  const { verdicts, reason, events, violation, world } = run;
  const open = openIn(prepared, verdicts, reason !== 'events');
  const never = open.filter((id) => world.unjudged.includes(id));
  const names = some([...never, ...open.filter((id) => !never.includes(id))], NAMED);
  const are = open.length === 1 ? 'is' : 'are';
  if (violation !== null) {
    return `the run ended when ${violation.invariant} was violated; ${names} ${are} still untested`;
  }
  if (reason === 'events') {
    const nothing =
      open.length === 0 ? 'nothing is violated yet' : `${names} ${are} still untested`;
    return `after ${count(events, 'event')} (max_events) ${nothing}`;
  }
  return `the run ended before ${names} ${open.length === 1 ? 'was' : 'were'} put to the test`;
}

function holding(holds: number, open: number): string {
  if (holds + open === 0) return 'nothing was to be checked';
  const untested = open === 0 ? '' : `, ${open} ${open === 1 ? 'was' : 'were'} not put to the test`;
  if (holds === 1) return `1 invariant holds${untested}`;
  return `${open === 0 ? 'all ' : ''}${holds} invariants hold${untested}`;
}

function expected(expectation: RunReport['prepared']['expectation']): string {
  if (expectation.type === 'all') return 'an invariant';
  const named = [...expectation.of].filter(([, outcome]) => outcome === 'violates');
  return list(named.map(([id]) => id));
}
