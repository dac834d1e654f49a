/** The scoreboard as text. */
import { figure, markdownTable } from '../table.ts';
import type { Tally } from './job.ts';
import { twinOf } from './measure.ts';
import { isClearlyDearer } from './odds.ts';

/** By the name of a bug or of a right class. */
export type Results = ReadonlyMap<string, Tally>;

export interface Column {
  readonly title: string;
  readonly results: Results;
  /** Only a column of Schism has the guide's test for all right classes. */
  readonly isSchism: boolean;
}

export function perFind<Key extends string>(sums: Record<Key | 'finds', number>, key: Key): string {
  return sums.finds === 0 ? `> ${figure(sums[key])}` : figure(sums[key] / sums.finds);
}

export function listed(title: string, items: readonly string[]): string[] {
  return items.length === 0 ? [] : [`${title}:`, ...items.map((item) => `  ${item}`), ''];
}

export function twinPasses(results: Results, bug: string): boolean {
  const twin = results.get(twinOf(bug));
  return twin?.finds === 0 && twin.error === undefined;
}

/** A violation counts as a find only if the right twin has none. */
export function findsOf(results: Results, bug: string): number {
  return twinPasses(results, bug) ? (results.get(bug)?.finds ?? 0) : 0;
}

export function alarmsIn(results: Results): { accused: string[]; inconclusive: string[] } {
  const classes = [...results].filter(([name]) => name === twinOf(name));
  return {
    accused: classes
      .filter(([, { finds }]) => finds > 0)
      .map(([name, { violated, runs }]) => `${name}: ${violated}, in run ${runs}`),
    inconclusive: classes
      .filter(([, { finds, inconclusive }]) => finds === 0 && inconclusive !== undefined)
      .map(([name, { inconclusive }]) => `${name}: ${inconclusive}`),
  };
}

export function errorsIn(results: Results): string[] {
  return [...results].flatMap(([name, { error }]) => (error ? [`${name}: ${error}`] : []));
}

/** The first column decides the order: what it never found comes first, then the dearest finds. */
export function scoreboard(columns: readonly Column[], bugs: readonly string[], seconds: number) {
  const [own, ...others] = columns as [Column, ...Column[]];
  const rateOf = (bug: string) => findsOf(own.results, bug) / (own.results.get(bug)?.seconds || 1);
  const rows = bugs
    .toSorted((a, b) => rateOf(a) - rateOf(b))
    .map((bug) => [bug, ...columns.flatMap((column) => cellsOf(column, bug))]);
  const head = columns.flatMap(({ title, isSchism }) => [
    `${title}: finds`,
    ...(isSchism ? ['runs', 'events', 'seconds'] : ['seconds']),
  ]);
  return [
    ...(bugs.length === 0 ? [] : [...markdownTable(['bug', ...head], rows), '', LEGEND, '']),
    ...columns.flatMap((column) => summaryOf(column, bugs, seconds)),
    ...others.flatMap((other) => comparison(own, other, bugs)),
  ].join('\n');
}

const LEGEND =
  'Runs, events and processor seconds are means for one find; ">" gives all of a miss.';

function cellsOf({ results, isSchism }: Column, bug: string): string[] {
  const tally = results.get(bug) as Tally;
  const finds = findsOf(results, bug);
  const count = finds === tally.finds ? `${finds} of ${tally.seeds} seeds` : 'twin accused';
  const keys = isSchism ? (['runs', 'work', 'seconds'] as const) : (['seconds'] as const);
  return [count, ...keys.map((key) => (finds === tally.finds ? perFind(tally, key) : ''))];
}

function summaryOf({ title, results, isSchism }: Column, bugs: readonly string[], seconds: number) {
  const found = bugs.filter((bug) => findsOf(results, bug) > 0).length;
  const classes = results.size - bugs.length;
  const { accused, inconclusive } = alarmsIn(results);
  const unsure = isSchism ? `, and ${inconclusive.length} are inconclusive` : '';
  return [
    `${title} finds ${found} of ${bugs.length} bugs within ${seconds} s each.`,
    `It accuses ${accused.length} of ${classes} right classes${unsure}.\n`,
    ...listed('Accused', accused),
    ...listed('Inconclusive', inconclusive),
    ...listed('Trials that ended with an error', errorsIn(results)),
  ];
}

function comparison(own: Column, other: Column, bugs: readonly string[]): string[] {
  const onlyIn = (one: Column, rest: Column) =>
    bugs.filter((bug) => findsOf(one.results, bug) > 0 && findsOf(rest.results, bug) === 0);
  const onlyOther = listed(`Found only by ${other.title}`, onlyIn(other, own));
  if (!other.isSchism) return onlyOther;
  const counted = ({ results }: Column, bug: string) => ({
    finds: findsOf(results, bug),
    work: results.get(bug)?.work ?? 0,
  });
  const dearerIn = (one: Column, rest: Column) =>
    bugs.filter((bug) => isClearlyDearer(counted(rest, bug), counted(one, bug)));
  return [
    ...onlyOther,
    ...listed(`Not found by ${other.title}`, onlyIn(own, other)),
    ...listed(`Clearly more events for a find than in ${other.title}`, dearerIn(own, other)),
    ...listed(`Clearly fewer events for a find than in ${other.title}`, dearerIn(other, own)),
  ];
}
