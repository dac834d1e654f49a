/**
 * `npm run bench -- strategies [--only REGEX] [--seed 1,2,3] [--work 300000]`: what the default
 * search of programs loses without each strategy. `leave-out` does that for protocols.
 */
import { join } from 'node:path';
import { openPrograms } from '../../../sim/frontends/simulate/index.ts';
import { searchFor } from '../../../sim/pipeline/target.ts';
import { settlerOf } from '../../../sim/load/run/subject.ts';
import { strategies } from '../../../sim/search/index.ts';
import { testOf, type Pair } from '../bugs/pair.ts';
import { pairs } from '../bugs/pairs.ts';
import { trialOf, type Bug, type Trial } from './trial.ts';

interface Options {
  readonly only?: string;
  readonly seed?: string;
  readonly work?: string;
}

type Named = Trial & { readonly bug: string };

export async function strategiesBench(options: Options): Promise<object> {
  const { only = '', seed: seeds = '1,2,3', work = '300000' } = options;
  const trials: Named[] = [];
  for (const pair of pairs.filter(({ name }) => new RegExp(only).test(name))) {
    for (const seed of seeds.split(',')) {
      trials.push({ bug: pair.name, ...(await trialOf(await bugOf(pair, seed), Number(work))) });
      console.error(JSON.stringify({ seed, ...trials.at(-1) }));
    }
  }
  const rows = strategies.map(({ name }) => [name, summary(name, trials, Number(work))] as const);
  const missed = trials.filter(({ finder }) => finder === null).map(({ bug }) => bug);
  return { searches: trials.length, missed: missed.join(' '), ...Object.fromEntries(rows) };
}

async function bugOf(pair: Pair, seed: string): Promise<Bug> {
  const file = join(import.meta.dirname, '../bugs/pair.ts');
  const subject = await openPrograms(testOf(pair, 'buggy'), file);
  const hasRule = (pair.always ?? pair.eventually ?? pair.finally) !== undefined;
  return {
    search: searchFor({ subject, seed: `${seed}000000`, hasConsecutiveSeeds: true }),
    isBug: ({ invariant }) => !hasRule || /^(?:always|eventually|finally)\//.test(invariant),
    settle: settlerOf(subject),
  };
}

function summary(name: string, all: readonly Named[], budget: number): string {
  const trials = all.filter(({ without }) => name in without);
  if (trials.length === 0) return 'had no run';
  const found = trials.filter(({ finder }) => finder === name);
  const lost = found.filter(({ without }) => without[name] === budget).map(({ bug }) => bug);
  const sum = (of: (trial: Trial) => number) => trials.reduce((total, one) => total + of(one), 0);
  const factor = sum(({ without }) => without[name] ?? 0) / sum(({ work }) => work);
  return (
    `first in ${found.length} of ${trials.length}; without it ${factor.toFixed(2)} times the ` +
    `work, and ${lost.length} more missed ${[...new Set(lost)].join(' ')}`
  ).trim();
}
