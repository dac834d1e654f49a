/** Runs trials, each in its own process and in a project that has one checkout installed. */
import { execFile, execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempDisposableSync } from 'node:fs';
import { symlinkSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { CORPUS } from '../../corpus/index.ts';
import { writeClass, type RightClass } from '../../corpus/right-class.ts';
import { BUILT } from '../process.ts';
import type { Budget, Job, Tally } from './job.ts';

export interface Trial extends Omit<Job, 'subjects'> {
  /** That of a right class, or `CLASS/BUG`. */
  readonly name: string;
  readonly checkout: string;
  /** The position of one of its tests. Default: all of them. */
  readonly test?: number;
}

/** The `numRuns` of the guides. */
export const VALUES = 200;
/** What a user runs, until it fails or has its verdict. */
export const guideTest: Budget = { seeds: 1 };

export const twinOf = (name: string): string => name.split('/')[0] as string;

/** The names of the bugs that match, and of the right classes that match or are their twins. */
export function chosenBy(only = ''): { bugs: string[]; classes: string[] } {
  const pattern = new RegExp(only);
  const bugs = Object.entries(CORPUS)
    .flatMap(([twin, right]) => Object.keys(right.bugs ?? {}).map((bug) => `${twin}/${bug}`))
    .filter((name) => pattern.test(name));
  const twins = new Set(bugs.map(twinOf));
  const classes = Object.keys(CORPUS).filter((name) => twins.has(name) || pattern.test(name));
  return { bugs, classes };
}

/** Trials run the bundle, so this builds it if the sources have changed. */
export function buildThisCheckout(): void {
  execFileSync(process.execPath, ['scripts/build-if-changed.mjs'], { stdio: ['ignore', 2, 2] });
}

export const isBuilt = (checkout: string): boolean => existsSync(join(checkout, BUILT));

/** Keeps every core busy. A trial that throws has an `error`, so that the others are not lost. */
export async function measureAll<T extends Trial>(trials: readonly T[]): Promise<[T, Tally][]> {
  const results: [T, Tally][] = [];
  const queue = trials.entries();
  async function takeTrials(): Promise<void> {
    for (const [i, trial] of queue) {
      const tally = await measure(trial).catch(withError);
      results[i] = [trial, tally];
      const { finds, runs, work, seconds, violated = '', error = violated } = tally;
      const cost = `${work} events, ${seconds.toFixed(1)} s`;
      const result = `${finds} of ${runs} runs fail, ${cost} ${error}`;
      const side = trial.checkout === '.' ? trial.searcher : trial.checkout;
      console.error(`${i + 1}/${trials.length} ${trial.name}, ${side}: ${result}`);
    }
  }
  await Promise.all(Array.from({ length: availableParallelism() }, takeTrials));
  return results;
}

function withError({ message, stderr }: Error & { stderr?: string }): Tally {
  return { seeds: 0, finds: 0, runs: 0, work: 0, seconds: 0, error: stderr || message };
}

export async function measure({ name, checkout, test, ...rest }: Trial): Promise<Tally> {
  using project = mkdtempDisposableSync(join(tmpdir(), 'schism-finds-'));
  const cwd = project.path;
  cpSync(import.meta.dirname, cwd, { recursive: true });
  writeFileSync(join(cwd, 'package.json'), '{ "type": "module" }');
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(resolve(checkout), join(cwd, 'node_modules/schism'), 'junction');
  for (const library of ['node_modules/fast-check', 'node_modules/seedrandom']) {
    symlinkSync(resolve(checkout, library), join(cwd, library), 'junction');
  }
  const [twin = '', bug = ''] = name.split('/');
  const right = CORPUS[twin] as RightClass;
  const subjects = writeClass(join(cwd, 'class'), right, right.bugs?.[bug]);
  const job: Job = { ...rest, subjects: subjects.filter((_, i) => i === (test ?? i)) };
  const args = ['trial.ts', JSON.stringify(job)];
  const { stdout } = await promisify(execFile)(process.execPath, args, {
    cwd,
    maxBuffer: Infinity,
  });
  return JSON.parse(stdout.slice(stdout.lastIndexOf('\n'))) as Tally;
}
