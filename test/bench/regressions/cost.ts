/** What a fixed bug costs: processor time with its regression files, beside that without them. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import * as fc from 'fast-check';
import { schedules, subject } from '../../../sim/frontends/property/index.ts';
import { openPrograms, testPrograms } from '../../../sim/frontends/simulate/index.ts';
import { changed, subjectOf } from '../../../sim/load/run/index.ts';
import { knownIn, recheck, type Regression } from '../../../sim/pipeline/index.ts';
import type { Recording } from '../../../sim/play/play.ts';
import { setting } from '../../../sim/scenario/index.ts';
import { testOf, type Pair, type Version } from '../bugs/pair.ts';
import { pairs } from '../bugs/pairs.ts';
import { figure, type Row } from '../table.ts';

const RUNS = 100;
const REPEATS = 2;

interface Fixed {
  /** The test of the fixed code. It throws unless it passes. */
  readonly test: (regressions: string) => Promise<void> | void;
  /** The saved failure, with the fixed code. */
  readonly known: Regression;
}

function found(recording: Recording | null | undefined): Recording {
  if (!recording) throw new Error('the test has not found its bug');
  return recording;
}

/** Each finds its bug, and keeps it in the folder. */
const forms: Record<string, (folder: string) => Promise<Fixed> | Fixed> = {
  async simulate(folder) {
    const pair = pairs[0] as Pair;
    const caller = resolve('test/bench/bugs/pair.ts');
    const run = (version: Version, regressions: string) => {
      const options = { seed: 1, runs: RUNS, regressions, out: `${folder}-out` };
      return testPrograms({ ...testOf(pair, version), ...options }, caller, { warn() {} });
    };
    const { text, trace } = found((await run('buggy', folder)).failures[0]?.kept);
    const { file, catalogue } = await openPrograms(testOf(pair, 'fixed'), caller);
    return {
      known: knownIn(trace, subjectOf(text, file, catalogue)) as Regression,
      async test(regressions) {
        const { outcome } = (await run('fixed', regressions)).verdict;
        if (outcome !== 'passed') throw new Error(`the fixed test is ${outcome}`);
      },
    };
  },
  property(folder) {
    const protocol = './test/corpus/call-raft/node.ts';
    const open = (bug: string) =>
      subject({ protocol, cluster_config: { nodes: 3 }, options: { bug } });
    const property = (bug: string, regressions: string) =>
      fc.property(schedules(open(bug), { regressions }), (run) => run.holds());
    const { counterexample } = fc.check(property('vote-not-stored', folder), { seed: 1 });
    const { text, trace } = found(counterexample?.[0].keep());
    const { file, catalogue } = open('none');
    const fixed = changed(subjectOf(text, file, catalogue), setting({ bug: 'none' }, 'options'));
    return {
      known: knownIn(trace, fixed) as Regression,
      test: (regressions) => fc.assert(property('none', regressions), { seed: 1, numRuns: RUNS }),
    };
  },
};

/** `only`: `simulate` or `property`. */
export async function fixedBugsBench(only?: string): Promise<{ goals: Row[] }> {
  const root = mkdtempSync(join(tmpdir(), 'schism-fixed-'));
  const goals: Row[] = [];
  try {
    for (const [name, open] of Object.entries(forms)) {
      const folder = join(root, name);
      if ((only ?? name) === name) goals.push(...(await measure(name, await open(folder), folder)));
    }
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
  return { goals };
}

async function measure(name: string, { test, known }: Fixed, folder: string): Promise<Row[]> {
  const plain = await secondsOf(() => test(`${folder}-none`));
  const row = async (what: string, atMost: number, work: () => unknown): Promise<Row> => ({
    what: `${name}: ${what}, in passing tests`,
    measured: (await secondsOf(work)) / plain,
    goal: { atMost },
    baseline: `${RUNS} runs without files: ${figure(plain)} s`,
  });
  const ten = withCopies(folder, 10);
  // Each saved run comes on top of the fifth.
  return [
    await row('the test with one file', 1.2 + 1 / RUNS, () => test(folder)),
    await row('the test with ten files', 1.2 + 10 / RUNS, () => test(ten)),
    await row('the check of the fix', 1.2, async () => {
      const { outcome } = await recheck(known);
      if (outcome !== 'not-found') throw new Error(`the check of the fix says ${outcome}`);
    }),
  ];
}

/** A new folder with the file of this one, under several seeds. */
function withCopies(folder: string, files: number): string {
  const text = readFileSync(join(folder, readdirSync(folder)[0] ?? ''), 'utf8');
  const copies = `${folder}-${files}`;
  mkdirSync(copies);
  for (let seed = 1; seed <= files; seed++) {
    writeFileSync(
      join(copies, `${seed}.regression`),
      text.replace(/^seed: .*/m, `seed: '${seed}'`),
    );
  }
  return copies;
}

/** The least processor time of a few calls, because the first also compiles. */
async function secondsOf(work: () => unknown): Promise<number> {
  let least = Infinity;
  for (let i = 0; i < REPEATS; i++) {
    const before = process.cpuUsage();
    await work();
    const { user, system } = process.cpuUsage(before);
    least = Math.min(least, (user + system) / 1e6);
  }
  return least;
}
