/** `schism mutants`: reports which mutants the search catches, by which invariant, and how fast. */
import { catalogue, mutants } from '../../load/registry/index.ts';
import { nearest, PROGRAMS, type MutantEntry } from '../../scenario/index.ts';
import {
  attempts,
  ExitCode,
  Interruption,
  LiveLine,
  UsageError,
  VERDICT_CODES,
  wrapper,
  type Session,
} from '../terminal/index.ts';
import { searchMutants, type MutantPlan, type MutantRow, type Wanted } from './search.ts';
import type { MutantsFlags } from './flags.ts';
import { jobsOf, milliseconds, wholeNumber } from '../input/index.ts';
import { portfolioNamed, verdictOf } from '../../pipeline/index.ts';
import { reason } from '../../reasons/index.ts';
import { count } from '../../report/story/index.ts';

/** In a larger cluster, a search covers almost none of the possible behaviour. */
const MOST_NODES = 100;

interface Selection {
  readonly wanted: readonly Wanted[];
  /** The ids of the deep mutants, which are not searched and do not count in `score`. */
  readonly leftOut: readonly string[];
}

/** Returns the exit code. */
export async function mutantsCommand(flags: MutantsFlags, session: Session): Promise<ExitCode> {
  const { io } = session;
  const { leftOut, ...plan } = checked(flags, session);
  const { wanted } = plan;
  const interruption = new Interruption(io, 'reporting the mutants that have finished');
  const line = new LiveLine(io);
  const rows: MutantRow[] = [];
  const width = Math.max(...wanted.map(({ id }) => id.length));
  const progress = () => `${wanted[rows.length]?.id}  (${rows.length + 1} of ${wanted.length})`;
  try {
    line.show(progress);
    for await (const row of searchMutants(plan, io, () => interruption.isOn)) {
      line.clear();
      rows.push(row);
      if (flags.json !== true) io.print(rowText(row, width, session));
      if (rows.length < wanted.length) line.show(progress);
    }
  } finally {
    line.clear();
    interruption.ignore();
  }
  const score = scoreOf(rows);
  const accused = rows.filter(({ control, found }) => control && found > 0);
  const missed = rows.filter(({ control, caught }) => !control && !caught);
  const verdict = verdictOf({
    failures: accused.map(({ id, invariant }) => {
      const message = `the control ${id} has no bug, but a search reported one`;
      return { invariant: invariant ?? '', message, expected: false, trace: null, needs: [] };
    }),
    reasons: missed.map(({ id, nodes }) => reason('mutant-not-caught', { mutant: id, nodes })),
    isInterrupted: interruption.isOn,
  });
  if (flags.json === true) {
    io.print(`${JSON.stringify({ mutants: rows.map(jsonOf), leftOut, score, verdict })}\n`);
  } else io.print(`\n${summary(rows, score)}\n${leftOutText(leftOut, session)}`);
  return interruption.isOn ? ExitCode.interrupted : VERDICT_CODES[verdict.outcome];
}

/** Validates the flags. Throws one UsageError that lists all problems. */
function checked(flags: MutantsFlags, session: Session): MutantPlan & Selection {
  const problems: string[] = [];
  const attempt = attempts(problems);
  const selection = attempt(() => chosen(flags, session));
  const seeds = attempt(() => wholeNumber('--seeds', flags.seeds, 1000));
  const cpuMs = attempt(() => milliseconds('--budget', flags.budget));
  const portfolio = attempt(() => portfolioNamed(flags.strategy));
  const jobs = attempt(() => jobsOf(flags.jobs));
  if (!selection || !seeds || !cpuMs || !portfolio || !jobs)
    throw new UsageError(problems.join('\n'));
  return { ...selection, seeds, cpuMs, strategy: flags.strategy, jobs };
}

/**
 * The selected mutants, once per cluster size. Throws a UsageError that lists every unknown name.
 */
function chosen({ protocol, only, nodes }: MutantsFlags, { call }: Session): Selection {
  const problems: string[] = [];
  const hint = (word: string, known: readonly string[], what: string) => {
    const near = nearest(word, known);
    return near === null ? ` (${call} list ${what} shows all names)` : `; did you mean ${near}?`;
  };
  const sizes = sizesOf(nodes, problems);
  const protocols = [...catalogue.protocols.keys()];
  if (protocol === PROGRAMS) {
    throw new UsageError(
      '--protocol: programs have no mutants; mutants are known bugs of the built-in protocols',
    );
  }
  if (protocol !== undefined && !protocols.includes(protocol)) {
    problems.push(
      `--protocol: there is no protocol "${protocol}"${hint(protocol, protocols, 'protocols')}`,
    );
  }
  const all = mutants().filter((mutant) => protocol === undefined || mutant.protocol === protocol);
  const ids = only?.split(',').map((id) => id.trim());
  const known = (all.length > 0 ? all : mutants()).map(({ id }) => id);
  for (const id of ids ?? []) {
    if (known.includes(id)) continue;
    const where = protocol === undefined ? '' : ` of ${protocol}`;
    problems.push(`--only: there is no mutant "${id}"${where}${hint(id, known, 'mutants')}`);
  }
  if (problems.length === 0 && all.length === 0) problems.push(`${protocol} has no mutants`);
  if (problems.length > 0) throw new UsageError(problems.join('\n'));
  if (ids !== undefined) {
    const named = all.filter(({ id }) => ids.includes(id));
    return { wanted: inSizes(named, sizes), leftOut: [] };
  }
  // A deep mutant would use up the budget of each seed, and make every such command inconclusive.
  const usual = all.filter(({ deep }) => !deep);
  const leftOut = all.filter(({ deep }) => deep).map(({ id }) => id);
  return { wanted: inSizes(usual, sizes), leftOut };
}

/** Each mutant in each size that is large enough for it. Throws a UsageError if there is none. */
function inSizes(named: readonly MutantEntry[], sizes: readonly number[] | null): Wanted[] {
  if (sizes === null) return named.map(({ protocol, id }) => ({ protocol, id }));
  const wanted = named.flatMap(({ protocol, id, minNodes }) =>
    sizes.filter((size) => size >= minNodes).map((size) => ({ protocol, id, nodes: size })),
  );
  if (wanted.length > 0) return wanted;
  const least = Math.min(...named.map(({ minNodes }) => minNodes));
  throw new UsageError(`--nodes: too few; these mutants need at least ${least} nodes`);
}

/** The distinct sizes in --nodes, or null without that flag. */
function sizesOf(text: string | undefined, problems: string[]): readonly number[] | null {
  if (text === undefined) return null;
  const attempt = attempts(problems);
  const sizes = text.split(',').map((size) => {
    return attempt(() => wholeNumber('--nodes', size.trim(), MOST_NODES));
  });
  return [...new Set(sizes.filter((size) => size !== null))];
}

/** The fraction of the bugs that were caught, or null if none was searched for. */
function scoreOf(rows: readonly MutantRow[]): number | null {
  const errors = rows.filter(({ control }) => !control);
  const caught = errors.filter((row) => row.caught);
  return errors.length === 0 ? null : Math.round((1000 * caught.length) / errors.length) / 1000;
}

function rowText(row: MutantRow, width: number, session: Session): string {
  const { paint } = session;
  const { id, nodes, control, found, searches, runs, events } = row;
  const isGood = control ? found === 0 : row.caught;
  const sign = isGood ? paint.good(paint.yes) : paint.bad(paint.no);
  const head = `${sign} ${id.padEnd(width)}  ${count(nodes, 'node')}`;
  if (found === 0) {
    const silent = control ? 'control: no violation' : 'not caught';
    return `${head}  ${silent} in ${costText(runs, events)}, ${seconds(row)}\n`;
  }
  const by = row.expected ? row.invariant : `${row.invariant} (not the documented invariant)`;
  const some = found < searches ? `  ${found} of ${searches} searches` : '';
  const lengths = `${row.foundEvents} → ${row.shrunkEvents ?? '?'}`;
  const best = row.bestKnown === null ? '' : `, best known ${row.bestKnown}`;
  const cost = costText(runs, events);
  const measured = `${cost}, ${seconds(row)}; length ${lengths}${best}`;
  const margin = `    ${''.padEnd(width)}`;
  const why = row.remark === null ? '' : wrapper(session)(margin, row.remark);
  const aimed = `an early warning aimed the attack in ${row.aimed} of ${searches} searches`;
  const help = row.aimed === 0 ? '' : `${margin}${aimed}\n`;
  return `${head}  ${by}${some}\n${margin}${measured}\n${help}${namedText(row, margin)}${why}`;
}

/** The result of the extra search that checks only the mutant's documented invariants. */
function namedText({ named }: MutantRow, margin: string): string {
  if (named === null) return '';
  const who = named.invariant ?? 'no violation';
  return (
    `${margin}with only the documented invariants, ${who}: ` +
    `${costText(named.runs, named.events)}, ${seconds(named)}\n`
  );
}

function costText(runs: number, events: number): string {
  const [played, done] = [runs, events].map((number) => number.toLocaleString('en'));
  return `${played} ${runs === 1 ? 'run' : 'runs'}, ${done} events`;
}

function seconds({ cpuMs }: Pick<MutantRow, 'cpuMs'>): string {
  return cpuMs < 1000 ? `${Math.round(cpuMs)} ms CPU` : `${(cpuMs / 1000).toFixed(1)} s CPU`;
}

function summary(rows: readonly MutantRow[], score: number | null): string {
  const errors = rows.filter(({ control }) => !control);
  const controls = rows.filter(({ control }) => control);
  const caught = errors.filter((row) => row.caught).length;
  const silent = controls.filter(({ found }) => found === 0).length;
  const silence = `${silent} of ${controls.length} controls passed`;
  const end = score === null ? '' : ` · score ${score}`;
  const aimed = errors.filter((row) => row.aimed > 0).length;
  const help = `Early warnings aimed attacks that found ${aimed === 0 ? 'none' : aimed} of them.`;
  const totals = `${caught} of ${errors.length} bugs caught, ${silence}${end}`;
  return caught + aimed === 0 ? totals : `${totals}\n${help}`;
}

function leftOutText(ids: readonly string[], session: Session): string {
  if (ids.length === 0) return '';
  const bugs = count(ids.length, 'deep bug');
  const text = `The score leaves out ${bugs}, which a search often misses: ${ids.join(', ')}.`;
  return wrapper(session)('', `${text} To search for such a bug, name it with --only.`);
}

function jsonOf(row: MutantRow) {
  const { id, nodes, caught, found, searches, invariant, expected, named, control } = row;
  const { runs, events, cpuMs, shrunkEvents } = row;
  const cost = { runs, events, cpuMs, shrunkEvents };
  const more = named === null ? {} : { named };
  return {
    id,
    nodes,
    caught,
    /** How many of the `searches` found a violation. */
    found,
    searches,
    /** How many found it with an attack that an early warning had aimed. */
    aimed: row.aimed,
    invariant,
    /** Whether a documented invariant caught the bug. If not, `named` tried only those. */
    expected,
    ...cost,
    control,
    ...more,
  };
}
