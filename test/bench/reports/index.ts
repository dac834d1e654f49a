/**
 * `npm run bench -- reports [--only NAME,SET,…] [--print] [--out FOLDER] [--time 10] [--reuse]`:
 * whether failure reports show the guilty event. `Pair.set` lists the sets.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { treeCpuMs } from '../process.ts';
import type { Row } from '../table.ts';
import { examine, type Examined } from './examine.ts';
import type { Pair } from './pair.ts';
import { pairs } from './pairs.ts';
import { hashOf } from './stored.ts';

interface Options {
  readonly only?: string;
  /** Prints each report. */
  readonly print?: boolean;
  /** Gets a numbered folder with each pair's report and wrong program, and a list of causes. */
  readonly out?: string;
  /** Processor seconds for the search and the shrink of each pair, in place of its own limit. */
  readonly time?: string;
  /** Writes new reports of the runs that were measured last. */
  readonly reuse?: boolean;
}

export async function reportsBench({ only, print, out, time, reuse }: Options) {
  const chosen = pairsNamed(only?.split(','));
  // The numbers must not tell a reader which pair is which.
  const shuffled = chosen.toSorted((a, b) => hashOf(a).localeCompare(hashOf(b)));
  const numberOf = (pair: Pair) => String(shuffled.indexOf(pair) + 1).padStart(2, '0');
  if (out !== undefined) {
    const causes = shuffled.map((pair) => `- ${numberOf(pair)} (${pair.name}): ${pair.cause}\n`);
    mkdirSync(out, { recursive: true });
    writeFileSync(join(out, 'causes.md'), causes.join(''));
  }
  const all: Examined[] = [];
  await onProcessorTime(async () => {
    for (const pair of chosen) {
      const seconds = time === undefined ? pair.seconds : Number.parseFloat(time);
      const one = await examine(pair, seconds, { out: out && resolve(out, numberOf(pair)), reuse });
      if (print === true && one.failure) console.error(`\n${one.failure.report}\n`);
      console.error(lineOf(one));
      all.push(one);
    }
  });
  const listed = (outcome: Examined['outcome']) =>
    Object.fromEntries(
      all.filter((one) => one.outcome === outcome).map(({ pair, detail }) => [pair.name, detail]),
    );
  return { fails: listed('fails'), doesNotApply: listed('does not apply'), goals: goalsOf(all) };
}

function pairsNamed(names: readonly string[] | undefined): readonly Pair[] {
  if (names === undefined) return pairs;
  const known = new Set(pairs.flatMap(({ name, set }) => [set, name]));
  const unknown = names.filter((name) => !known.has(name));
  if (unknown.length > 0) {
    console.error(`no such pair: ${unknown.join(', ')}; there are: ${[...known].join(', ')}`);
    process.exit(2);
  }
  const named = names.flatMap((word) =>
    pairs.filter(({ name, set }) => [name, set].includes(word)),
  );
  return [...new Set(named)];
}

/**
 * Lets `performance.now()` count the processor time of this process and its servers. Time limits
 * then give the same result on a busy host as on an idle one.
 */
async function onProcessorTime(work: () => Promise<void>): Promise<void> {
  const wall = performance.now.bind(performance);
  let [readAt, ms] = [-Infinity, 0];
  performance.now = () => {
    if (wall() - readAt > 100) [readAt, ms] = [wall(), Math.max(ms, treeCpuMs() || wall())];
    return ms;
  };
  await work().finally(() => (performance.now = wall));
}

function lineOf({ pair, outcome, detail, failure }: Examined): string {
  if (failure === null) return `${pair.name}: ${outcome}: ${detail}`;
  const { report, seed, found, saved, told, shrinkSeconds, storyLines, fixedPasses } = failure;
  const figures =
    `seed ${seed}, ${found} events found, ${saved} saved, ${told} told, ` +
    `${shrinkSeconds.toFixed(1)} s, ${storyLines} of ${report.trim().split('\n').length} lines`;
  const alarm = fixedPasses ? '' : ', THE FIXED PROGRAM FAILS';
  return `${pair.name}: ${outcome} (${figures}${alarm}): ${detail}`;
}

function goalsOf(all: readonly Examined[]): Row[] {
  const names = (some: readonly Examined[]) => some.map(({ pair }) => pair.name).join(', ');
  const score = (what: string, sets: readonly Pair['set'][], atLeast: number): Row[] => {
    const some = all.filter(({ pair }) => sets.includes(pair.set));
    const having = (outcome: string) => some.filter((one) => one.outcome === outcome);
    const [passes, fails] = [having('passes'), having('fails')];
    const applies = passes.length + fails.length;
    const row = {
      what: `${what}: % of reports that show the guilty event`,
      measured: (100 * passes.length) / Math.max(applies, 1),
      goal: { atLeast },
      baseline: `${passes.length} of ${applies}; does not apply to ${some.length - applies}`,
      limit: names(fails),
    };
    return some.length === 0 ? [] : [row];
  };
  const none = (what: string, among: readonly Examined[], isBad: (f: Figures) => boolean): Row => {
    const told = among.filter(({ failure }) => failure !== null);
    const bad = told.filter(({ failure }) => isBad(failure as Figures));
    const baseline = `of ${told.length}`;
    return { what, measured: bad.length, goal: { atMost: 0 }, baseline, limit: names(bad) };
  };
  const rafts = all.filter(({ pair }) => pair.name.startsWith('raft-'));
  return [
    ...score('short and long pairs', ['short', 'long'], 95),
    ...score('long pairs', ['long'], 95),
    ...score('further pairs', ['further'], 80),
    ...score('histories', ['histories'], 90),
    ...score('further histories', ['further-histories'], 90),
    ...score('Multi-Paxos', ['multi-paxos'], 90),
    ...score('PBFT', ['pbft'], 90),
    none('told runs that the fixed program fails', all, ({ fixedPasses }) => !fixedPasses),
    none('shrunk runs longer than found', all, (f) => Math.max(f.saved, f.told) > f.found),
    none('Rafts told in more than 30 events', rafts, ({ told }) => told > 30),
  ];
}

type Figures = NonNullable<Examined['failure']>;
