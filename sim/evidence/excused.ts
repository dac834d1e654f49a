/** The errors that fail no run. A pass counts them, and those without an explanation are gaps. */
import { countOf, countsOf, hasFact, namesIn, recordsIn, type Tally } from '../engine/index.ts';
import { reason, type Reason } from '../reasons/index.ts';
import { number } from '../support/io/index.ts';
import { printable } from '../support/values/index.ts';

export interface Excused {
  /** The databases that refused a statement or command, and how many they answered in all. */
  readonly refusals: readonly {
    readonly program: string;
    readonly refused: number;
    readonly answered: number;
  }[];
  /** The statements that never succeeded, and from which a program seemed to fall back. */
  readonly fallbacks: readonly string[];
  /** The statements that never succeeded, because of a condition such as a `CHECK`. */
  readonly forbidden: readonly string[];
  /** How often a node of a class stopped because its write had failed. */
  readonly stops: number;
  /** How many exits `restart` has excused, by the key of the failure; absent without any. */
  readonly exits?: Readonly<Record<string, number>>;
}

/** One missing table fails many statements. */
const MOST_SHOWN = 3;
const LONGEST_QUOTE = 160;
/** A fault may prevent a fallback, or may reorder statements so that they look like one. */
const LEAST_SHARE_OF_FALLBACKS = 0.25;

interface Failing {
  readonly statement: string;
  readonly error: string;
  readonly hasFallback: boolean;
}

/** Null if nothing was excused. */
export function excusedIn(tally: Readonly<Tally>): Excused | null {
  const refusals = Object.entries(countsOf(tally, 'command-refused')).map(([program, refused]) => ({
    program,
    refused,
    answered: countOf(tally, 'command-answered', program),
  }));
  const stops = tally['stop-explained'] ?? 0;
  const exits = countsOf(tally, 'exit-excused');
  const hasExits = Object.keys(exits).length > 0;
  if (refusals.length === 0 && stops === 0 && !hasExits) return null;
  const fallbacks = alwaysFailing(tally)
    .filter(({ hasFallback }) => hasFallback)
    .map(({ statement }) => statement);
  const forbidden = namesIn(tally, 'statement-forbidden')
    .filter((statement) => !hasFact(tally, 'statement-succeeded', statement))
    .map(quote);
  return { refusals, fallbacks, forbidden, stops, ...(hasExits && { exits }) };
}

/** `db refused 48 of 96 commands` */
export function excusedText({ refusals, fallbacks, forbidden, stops, exits }: Excused): string {
  const parts = refusals.map(
    ({ program, refused, answered }) =>
      `${program} refused ${number(refused)} of ${number(answered)} commands`,
  );
  for (const statement of fallbacks.slice(0, MOST_SHOWN)) {
    parts.push(`\`${statement}\` never succeeded, but seems to have a fallback`);
  }
  for (const statement of forbidden.slice(0, MOST_SHOWN)) {
    parts.push(`\`${statement}\` never succeeded, which may be intended`);
  }
  if (stops > 0) parts.push(`${number(stops)} ${stops === 1 ? 'stop' : 'stops'} at a failed write`);
  if (exits !== undefined) parts.push(exitsText(exits));
  return parts.join('; ');
}

/** Counts the exits, and quotes the most frequent keys. */
function exitsText(exits: Readonly<Record<string, number>>): string {
  const counts = Object.entries(exits).toSorted(([a, m], [b, n]) => n - m || (a < b ? -1 : 1));
  const all = counts.reduce((sum, [, n]) => sum + n, 0);
  const named = counts.slice(0, MOST_SHOWN).map(([key, n]) => `${number(n)} × \`${quote(key)}\``);
  if (counts.length > MOST_SHOWN) named.push('…');
  return `restart excused ${number(all)} ${all === 1 ? 'exit' : 'exits'}: ${named.join(', ')}`;
}

export function unexplainedErrors(tally: Readonly<Tally>): Reason[] {
  const statements = alwaysFailing(tally)
    .filter(({ hasFallback }) => !hasFallback)
    .map(({ statement, error }) => reason('write-invalid', { statement, error }));
  const stops = namesIn(tally, 'stop-unexplained').map((error) =>
    reason('stop-unexplained', { error }),
  );
  return [...statements, ...stops].slice(0, MOST_SHOWN);
}

/** Each statement has its most frequent error. */
function alwaysFailing(tally: Readonly<Tally>): Failing[] {
  const failed = new Map<string, { error: string; runs: number }>();
  for (const { statement, error, count } of recordsIn(tally, 'statement-failed')) {
    if (hasFact(tally, 'statement-succeeded', statement)) continue;
    const known = failed.get(statement) ?? { error, runs: 0 };
    failed.set(statement, { ...known, runs: known.runs + count });
  }
  return Array.from(failed, ([statement, { error, runs }]) => ({
    statement: quote(statement),
    error: quote(error),
    hasFallback: countOf(tally, 'statement-replaced', statement) >= LEAST_SHARE_OF_FALLBACKS * runs,
  }));
}

function quote(text: string): string {
  return printable(text.length > LONGEST_QUOTE ? `${text.slice(0, LONGEST_QUOTE)}…` : text);
}
