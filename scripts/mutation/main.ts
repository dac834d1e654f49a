/** `npm run mutation`: runs the tests against a random sample of mutants. See README.md. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Command, InvalidArgumentError, Option } from 'commander';
import { partOf } from '../../test/helpers/sets.ts';
import { digest, shuffledMutants } from './mutants.ts';
import { printReport, survivorsOf, type Results } from './results.ts';
import { checkoutFiles, hasSwitch, updateSandbox } from './sandbox.ts';
import { AREAS, areaOf, suitesOf, type Suite } from './scope.ts';
import { Trials } from './trials.ts';
import { Worker } from './worker.ts';

const TEST_LIMIT_MS = { quick: 5000, slow: 20_000 };
const INTERRUPTED = 130;

interface Options {
  readonly seed: number;
  readonly size: number;
  readonly areas?: readonly string[];
  readonly core?: boolean;
  readonly seconds?: number;
}

function wholeNumber(text: string): number {
  if (!/^\d+$/.test(text)) throw new InvalidArgumentError('Give a whole number.');
  return Number(text);
}

const command = new Command('npm run mutation --')
  .argument('[tests...]', 'run only the test files whose path contains one of these')
  .option('--seed <number>', 'selects the sample', wholeNumber, 1)
  .option('--size <number>', 'the number of mutants', wholeNumber, 100)
  .addOption(new Option('--areas <names...>', 'mutate only these').choices(Object.keys(AREAS)))
  .option('--core', 'run only the tests of `npm test`')
  .option('--seconds <number>', 'pause after about this time', wholeNumber)
  .parse();
const options = command.opts<Options>();
const areas = Object.keys(AREAS).filter((area) => options.areas?.includes(area) ?? true);
const folder = resolve(`out/mutation/seed-${options.seed}-size-${options.size}-${areas.join('-')}`);
const sandbox = join(folder, 'sandbox');
const resultsFile = join(folder, 'results.json');

async function drawSample(): Promise<Results> {
  const sources = checkoutFiles().filter((file) => areas.includes(areaOf(file) ?? ''));
  const all = await shuffledMutants(sources, options.seed);
  const sample = all.slice(0, options.size);
  await updateSandbox(sandbox, sample);
  const worker = new Worker(sandbox);
  const { failure, reached: statics } = await worker.ask({ load: sources });
  worker.stop();
  if (failure !== null) throw new Error(`the sources do not load; see ${folder}/vitest.log`);
  return {
    population: all.length,
    sample,
    statics,
    kills: {},
    progress: {},
    setAside: {},
    unusable: [],
  };
}

/** One run of a suite with several mutants at once. `key` names it in the results. */
interface Pass {
  readonly key: string;
  readonly suite: Suite;
  readonly mutants: readonly string[];
}

/** Runs a pass up to its next failure. Returns where to go on. */
async function advance({ key, suite, mutants }: Pass, first: number): Promise<number | 'done'> {
  const setAside = results.setAside[key] ?? [];
  const active = mutants.filter((id) => !(id in results.kills) && !setAside.includes(id));
  if (active.length === 0) return 'done';
  const trial = { ...suite, first, active, limitMs: TEST_LIMIT_MS[suite.tier] };
  const { failure } = await trials.run(trial);
  if (failure === null) return 'done';
  const { index, name } = failure;
  const test = `${suite.file}: ${name ?? 'loading the file'}`;
  const cause = await trials.causeOf({ ...trial, first: index, last: index });
  if (cause === null) results.unusable.push(test);
  if (cause?.partner !== undefined) {
    results.setAside[key] = [...setAside, cause.partner];
    return index;
  }
  const killed = Object.entries(cause?.kills ?? {});
  for (const [id, kill] of killed) results.kills[id] = { ...kill, file: suite.file };
  console.log(`${Math.round(process.uptime())} s: ${killed.length} killed by ${test}`);
  if (killed.length > 0) return index;
  return name === null ? 'done' : index + 1;
}

/** Runs a pass, and then another with the mutants that it set aside. False if the time ran out. */
async function runPass(pass: Pass): Promise<boolean> {
  const { key, suite } = pass;
  let next = results.progress[key] ?? 0;
  while (next !== 'done') {
    next = await advance(pass, next);
    results.progress[key] = next;
    writeFileSync(resultsFile, JSON.stringify(results, null, 2));
    if (process.uptime() > (options.seconds ?? Infinity)) return false;
  }
  const mutants = results.setAside[key];
  return mutants === undefined || runPass({ key: `${key} again`, suite, mutants });
}

/** Returns false if the time ran out. */
async function runSuites(suites: readonly Suite[]): Promise<boolean> {
  const mutants = results.sample.map(({ id }) => id);
  for (const suite of suites) {
    const key = `${suite.tier} ${suite.file} ${digest(readFileSync(suite.file, 'utf8'))}`;
    if (!(await runPass({ key, suite, mutants }))) return false;
  }
  return true;
}

// Workers end in a listener of `exit`, which a signal would skip.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(INTERRUPTED));

const suites = suitesOf(checkoutFiles())
  .filter(({ file, tier }) => !options.core || partOf(file, tier) === 'core')
  .filter(
    ({ file }) => command.args.length === 0 || command.args.some((part) => file.includes(part)),
  );
if (suites.length === 0) command.error('No test file matches.', { exitCode: 2 });
const results = existsSync(resultsFile)
  ? (JSON.parse(readFileSync(resultsFile, 'utf8')) as Results)
  : await drawSample();
await updateSandbox(sandbox, results.sample);
const trials = new Trials(sandbox, results.statics);
const isComplete = await runSuites(suites);
trials.stop();
if (isComplete) printReport(results, areas, (mutant) => !hasSwitch(sandbox, mutant));
else console.log(`${survivorsOf(results).length} mutants are left. Run it again to go on.`);
