/** Processor time from the start of a test to its report or pass, beside another built checkout. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { figure, type Row } from '../table.ts';
import { installPackages, measure, TESTS, type Measured, type Trial } from './measure.ts';

/** Lists have commas. */
interface Flags {
  readonly against?: string;
  readonly only?: string;
  readonly seed?: string;
  /** `wrong`, `right` or both. */
  readonly columns?: string;
  /** The processor seconds after which a test is stopped. */
  readonly time?: string;
  /** The folder for packages and results. */
  readonly out?: string;
}

const GOALS = { report: 1.3, meanOfReports: 2, pass: 1 };

export async function verdictBench(flags: Flags): Promise<{ goals: Row[] }> {
  const { against, only, seed: seeds = '1,1001,2001', columns = 'wrong,right' } = flags;
  const { time = '75', out = join(tmpdir(), 'schism-bench-verdict') } = flags;
  if (against === undefined) throw new Error('name another built checkout with --against DIR');
  const store = resolve(out);
  mkdirSync(store, { recursive: true });
  installPackages(store);
  const goals: Row[] = [];
  for (const variant of columns.split(',')) {
    const rows: Row[] = [];
    for (const test of only?.split(',') ?? TESTS) {
      const here: Measured[] = [];
      const there: Measured[] = [];
      for (const seed of seeds.split(',')) {
        const trial = { test, seed, variant, mostSeconds: Number.parseFloat(time) };
        there.push(await measureOnce(resolve(against), trial, store));
        here.push(await measureOnce(resolve('.'), trial, store));
      }
      rows.push(rowOf(test, variant === 'wrong', here, there));
    }
    goals.push(...rows, ...(variant === 'wrong' ? [meanOf(rows)] : []));
  }
  return { goals };
}

/** A result is stored by the hash of its build, so a release is measured only once. */
async function measureOnce(checkout: string, trial: Trial, store: string): Promise<Measured> {
  const bundle = readFileSync(join(checkout, 'dist/bundle.cjs'));
  const build = createHash('sha256').update(bundle).digest('hex').slice(0, 12);
  const name = Object.values(trial).join('-');
  const file = join(store, `${build}-${name}.json`);
  if (!existsSync(file)) writeFileSync(file, JSON.stringify(await measure(checkout, trial, store)));
  const measured = JSON.parse(readFileSync(file, 'utf8')) as Measured;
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
