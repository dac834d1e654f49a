/** Races inside one server: what the default search finds, beside a stress test on Linux. */
import { z } from 'zod';
import { figure, type Row } from '../table.ts';
import { native } from './native.ts';
import { pairs, type Pair } from './pairs.ts';
import { simulated, type Outcome } from './simulated.ts';

const list = z.string().transform((text) => text.split(','));
const namesOf = ({ set, file, kind }: Pair) => [set, file, kind, ...file.split('.')];
const options = z.object({
  only: list.pipe(z.array(z.enum(pairs.flatMap(namesOf)))).optional(),
  columns: list.pipe(z.array(z.enum(['wrong', 'native', 'right']))).prefault('wrong,native,right'),
  time: z.coerce.number().positive().default(30),
  runs: z.coerce.number().int().positive().default(300),
  seed: z.string().default('1'),
  against: z.string().optional(),
});

type Column = 'wrong' | 'native' | 'right' | 'against';
type Measured = { readonly pair: Pair } & Partial<Record<Column, Outcome>>;

function lineOf({ pair, ...columns }: Measured): string {
  const cells = Object.entries(columns).map(([column, { failure, runs, seconds }]) => {
    const isIntended = failure === pair.symptom && (column === 'wrong' || column === 'native');
    const what = failure === null ? 'no failure' : isIntended ? 'found' : `UNEXPECTED ${failure}`;
    return `${column}: ${what}, ${runs} runs, ${figure(seconds)} s`.padEnd(38);
  });
  return [pair.file.padEnd(14), pair.kind.padEnd(12), ...cells].join(' | ').trimEnd();
}

function goalsOf(set: string, all: readonly Measured[], time: number, runs: number): Row[] {
  const rows: Row[] = [];
  const has = (column: Column) => all.every((one) => column in one);
  const found = (column: Column) => all.filter((one) => one[column]?.failure === one.pair.symptom);
  const add = (
    what: string,
    measured: number,
    goal: Row['goal'],
    bad: readonly Measured[],
    baseline = '',
  ) => {
    const limit = bad.map(({ pair }) => pair.file).join(', ');
    rows.push({ what: `${set} set: ${what}`, measured, goal, baseline, limit });
  };
  if (has('wrong')) {
    const missed = all.filter((one) => !found('wrong').includes(one));
    const goal = { atLeast: Math.ceil((all.length * 20) / 24) };
    const linux = has('native') ? `Linux shows ${found('native').length}` : '';
    add(`bugs of ${all.length} found in ${time} s`, found('wrong').length, goal, missed, linux);
    const shown = found('native').filter((one) => missed.includes(one));
    if (has('native')) add('bugs that only Linux shows', shown.length, { atMost: 0 }, shown);
  }
  if (has('right')) {
    const failed = all.filter(({ right }) => right?.failure !== null);
    add(`right programs that do not pass ${runs} runs`, failed.length, { atMost: 0 }, failed);
  }
  if (has('against')) {
    const cost = (of?: Outcome) => (of?.failure === null ? of.seconds / of.runs : NaN);
    const factor = ({ right, against }: Measured) => cost(right) / cost(against);
    const costly = all.filter((one) => !(factor(one) <= 1.5));
    const worst = Math.max(...all.map(factor));
    add('cost per run, largest factor', worst, { atMost: 1.5 }, costly, 'the other checkout');
  }
  return rows;
}

export async function racesBench(given: object): Promise<{ goals: Row[] }> {
  const parsed = options.safeParse(given);
  if (!parsed.success) throw new Error(z.prettifyError(parsed.error));
  const { only, columns, time, runs, seed, against } = parsed.data;
  const sets = new Map<string, Measured[]>();
  for (const pair of pairs) {
    if (only?.some((name) => namesOf(pair).includes(name)) === false) continue;
    const one: Measured = { pair };
    if (columns.includes('wrong')) one.wrong = simulated(pair, 'wrong', { seed, seconds: time });
    if (columns.includes('native')) one.native = await native(pair, 'wrong', time);
    if (columns.includes('right')) {
      one.right = simulated(pair, 'right', { seed, runs });
      if (against !== undefined) one.against = simulated(pair, 'right', { seed, runs }, against);
    }
    console.error(lineOf(one));
    sets.set(pair.set, [...(sets.get(pair.set) ?? []), one]);
  }
  return { goals: [...sets].flatMap(([set, all]) => goalsOf(set, all, time, runs)) };
}
