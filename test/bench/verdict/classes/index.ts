/** Processor time from the failure of a class to its report, for a property and for a search. */
import { resolve } from 'node:path';
import { figure, type Row } from '../../table.ts';
import { stored } from '../stored.ts';
import { BUGS, type Bug } from './bugs.ts';
import { measureClass, type ClassTrial, type Report } from './measure.ts';

export const ENTRY_POINTS: readonly string[] = ['property', 'search'];

const GOALS = { nineInTen: 15, longest: 30, wholeTest: 2 };

export interface Choice {
  /** The names of tests. For classes: bugs, or their groups. Default: all. */
  readonly only: readonly string[] | undefined;
  readonly seeds: readonly string[];
  readonly mostSeconds: number;
  readonly against: string | undefined;
  readonly store: string;
}

export async function reportRows(entry: string, choice: Choice): Promise<Row[]> {
  const { only, seeds, mostSeconds, against, store } = choice;
  const here: Report[] = [];
  const there: Report[] = [];
  const factors: number[] = [];
  for (const bug of BUGS.filter((one) => only?.some((word) => isNamed(one, word)) ?? true)) {
    for (const seed of seeds) {
      const trial = { entry, bug, seed, mostSeconds };
      const report = await measureOnce(resolve('.'), trial, store);
      if (report === null) continue;
      here.push(report);
      const other = against && (await measureOnce(resolve(against), trial, store));
      if (!other) continue;
      there.push(other);
      factors.push(report.found ? other.allSeconds / report.allSeconds : NaN);
    }
  }
  const rowOf = (what: string, share: number, goal: number): Row => {
    const [ours, theirs] = [here, there].map((reports) => atShare(reports, share));
    return {
      what: `${entry}: seconds from a failure to its report, ${what} of ${here.length}`,
      // A test that was stopped has no time.
      measured: ours?.found ? ours.seconds : NaN,
      goal: { atMost: goal },
      baseline: theirs ? `${secondsText(theirs)} there, of ${there.length}` : 'none',
    };
  };
  return [
    rowOf('the median', 0.5, GOALS.nineInTen),
    rowOf('nine in ten', 0.9, GOALS.nineInTen),
    rowOf('the longest', 1, GOALS.longest),
    ...(factors.length === 0 ? [] : [wholeTestRow(entry, factors)]),
  ];
}

function wholeTestRow(entry: string, factors: readonly number[]): Row {
  return {
    what: `${entry}: times as fast from start to report, geometric mean of ${factors.length}`,
    measured: Math.exp(factors.reduce((sum, one) => sum + Math.log(one), 0) / factors.length),
    goal: { atLeast: GOALS.wholeTest },
    baseline: `each: ${factors.map(figure).join(', ')}`,
  };
}

function isNamed({ group, name }: Bug, word: string): boolean {
  return word === group || (word === name && group !== 'slow');
}

/** The report that is at least as slow as this share of all. */
function atShare(reports: readonly Report[], share: number): Report | undefined {
  return reports.toSorted((a, b) => a.seconds - b.seconds)[Math.ceil(share * reports.length) - 1];
}

async function measureOnce(
  checkout: string,
  trial: ClassTrial,
  store: string,
): Promise<Report | null> {
  const { entry, bug, seed, mostSeconds } = trial;
  const name = [entry, bug.group, bug.name, seed, mostSeconds].join('-');
  const report = await stored(store, checkout, name, () => measureClass(checkout, trial, store));
  console.error(`${checkout}: ${name}: ${report === null ? 'no failure' : textOf(report)}`);
  return report;
}

function secondsText({ seconds, found }: Report): string {
  return `${found === null ? 'over ' : ''}${figure(seconds)} s`;
}

function textOf(report: Report): string {
  const { found } = report;
  if (found === null) return secondsText(report);
  const stopped = found.minimal === true ? '' : ', stopped early';
  const seconds = `${secondsText(report)} of ${figure(report.allSeconds)} s`;
  return `${seconds} (${found.shrunkEvents} events${stopped})`;
}
