/** Processor time from the start of a test to its report or pass, beside another built checkout. */
import { mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { figure, type Row } from '../table.ts';
import { ENTRY_POINTS, reportRows, type Choice } from './classes/index.ts';
import { installPackages, measure, TESTS, type Measured, type Trial } from './measure.ts';
import { stored } from './stored.ts';

/** Lists have commas. */
interface Flags {
  readonly against?: string;
  readonly only?: string;
  readonly seed?: string;
  /** `wrong` and `right` time whole tests; `property` and `search` time the reports of classes. */
  readonly columns?: string;
  /** The processor seconds after which a test is stopped. */
  readonly time?: string;
  /** The folder for packages and results. */
  readonly out?: string;
}

const GOALS = { report: 1.3, meanOfReports: 2, pass: 1 };

export async function verdictBench(flags: Flags): Promise<{ goals: Row[] }> {
  const { against, columns = 'wrong,right,property,search' } = flags;
  const { time = '75', out = join(tmpdir(), 'schism-bench-verdict') } = flags;
  const only = flags.only?.split(',');
  const mostSeconds = Number.parseFloat(time);
  const store = resolve(out);
  mkdirSync(store, { recursive: true });
  const goals: Row[] = [];
  for (const column of columns.split(',')) {
    const isOfClasses = ENTRY_POINTS.includes(column);
    const seeds = (flags.seed ?? (isOfClasses ? '1' : '1,1001,2001')).split(',');
    const choice = { only, seeds, mostSeconds, against, store };
    goals.push(...(await (isOfClasses ? reportRows : wholeTestRows)(column, choice)));
  }
  return { goals };
}

async function wholeTestRows(variant: string, choice: Choice): Promise<Row[]> {
  const { only, seeds, mostSeconds, against, store } = choice;
  if (against === undefined) throw new Error('name another built checkout with --against DIR');
  installPackages(store);
  const rows: Row[] = [];
  for (const test of only ?? TESTS) {
    const here: Measured[] = [];
    const there: Measured[] = [];
    for (const seed of seeds) {
      const trial = { test, seed, variant, mostSeconds };
      there.push(await measureOnce(resolve(against), trial, store));
      here.push(await measureOnce(resolve('.'), trial, store));
    }
    rows.push(rowOf(test, variant === 'wrong', here, there));
  }
  return variant === 'wrong' ? [...rows, meanOf(rows)] : rows;
}

async function measureOnce(checkout: string, trial: Trial, store: string): Promise<Measured> {
  const name = Object.values(trial).join('-');
  const measured = await stored(store, checkout, name, () => measure(checkout, trial, store));
  console.error(`${checkout}: ${name}: ${textOf(measured)}`);
  return measured;
}

function textOf({ seconds, result }: Measured): string {
  if (result === null) return `over ${figure(seconds)} s`;
  const { runs, found } = result;
  const faults = found?.faults === undefined ? '' : `${found.faults} faults, `;
  const verdict = found === null ? 'no failure' : `${faults}${found.shrunkEvents} events`;
  return `${figure(seconds)} s (${runs} runs, ${verdict})`;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
const secondsOf = (all: readonly Measured[]): number => sum(all.map(({ seconds }) => seconds));

/** A wrong or missing verdict of this checkout gives no factor. */
function rowOf(test: string, hasBug: boolean, here: Measured[], there: Measured[]): Row {
  const isRight = here.every(({ result }) => result !== null && (result.found !== null) === hasBug);
  const bound = there.some(({ result }) => result === null) ? ', at least' : '';
  return {
    what: `${test}: times as fast to the ${hasBug ? 'report' : 'pass'}${bound}`,
    measured: isRight ? secondsOf(there) / secondsOf(here) : NaN,
    goal: { atLeast: hasBug ? GOALS.report : GOALS.pass },
    baseline: `${figure(secondsOf(here))} s here, ${figure(secondsOf(there))} s there`,
  };
}

function meanOf(rows: readonly Row[]): Row {
  return {
    what: 'geometric mean of the reports',
    measured: Math.exp(sum(rows.map(({ measured }) => Math.log(measured))) / rows.length),
    goal: { atLeast: GOALS.meanOfReports },
    baseline: 'the other checkout',
  };
}
