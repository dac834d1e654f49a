/** The work of `simulate`: reads its options, plays the runs, and tells what was found. */
import { randomInt } from 'node:crypto';
import { dirname, relative } from 'node:path';
import { checkSeed } from '../property/index.ts';
import { openRepeatable, subjectOf, type Subject } from '../run/index.ts';
import { recordedHistory } from '../../invariants/history/index.ts';
import { catalogue, movedText, withCluster } from '../registry/index.ts';
import { writeYaml, type Catalogue } from '../scenario/index.ts';
import { timelineOf, type Plan } from './faults.ts';
import { hunt } from './hunt.ts';
import { readOptions, type Order } from './options.ts';
import { failureOf, fewRunsText } from './report.ts';
import { Told } from './told.ts';

/** What was done while nothing was found. */
export interface Simulated {
  readonly runs: number;
  /** The seed of the first run. */
  readonly seed: number;
}

/** What the files of a run take at most. */
const FOR_FILES_MS = 300;
/** A test that passes with fewer runs is told that it has not looked far. */
const FEW_RUNS = 20;

/** `since`: when the test asked, by `performance.now()`. */
export async function simulated(
  options: unknown,
  caller: string | null,
  since: number,
): Promise<Simulated> {
  const folder = caller === null ? process.cwd() : dirname(caller);
  const { SCHISM_SEED, SCHISM_TIME } = process.env;
  const order = readOptions(SCHISM_TIME ? withTime(options, SCHISM_TIME) : options, folder);
  const { eventually, timeMs } = order;
  const seed = order.seed ?? seedOf(SCHISM_SEED);
  const ofPlan = await scenarioOf(order, folder, caller);
  const isLate = () => performance.now() - since > timeMs - FOR_FILES_MS;
  const needsEnd = Object.keys(eventually).length > 0;
  const hunted = await hunt({ ...order, subjectOf: ofPlan, needsEnd, seed, isLate });
  if (hunted.doubt !== null) throw new Told(`inconclusive: ${hunted.doubt}`);
  if (hunted.found !== null) throw failureOf(hunted.found, hunted.runs, caller);
  if (hunted.runs < Math.min(FEW_RUNS, order.runs)) console.warn(fewRunsText(hunted.runs));
  return { runs: hunted.runs, seed };
}

/** The environment decides where the test says nothing: a night may search longer than a day. */
function withTime(options: unknown, time: string): unknown {
  return typeof options === 'object' && options !== null ? { time, ...options } : options;
}

/** As on the command line; what nobody has chosen differs from run to run. */
function seedOf(word: string | undefined): number {
  return word === undefined || word === '' ? randomInt(2 ** 31) : checkSeed(word) >>> 0;
}

/** The programs as a scenario, to which faults are added. Files are named from where tests run. */
async function scenarioOf(
  order: Order,
  folder: string,
  caller: string | null,
): Promise<(plan: Plan) => Subject> {
  const { written, programs, always, eventually, consistency } = order;
  const histories = recordedHistory(consistency);
  const bundled = () =>
    withCluster({ programs, folder, always, eventually, histories }, catalogue).catch(refused);
  const test = caller === null ? 'a test' : relative('.', caller);
  const name = `the programs of ${test}`;
  const hasRules = Object.keys({ ...always, ...eventually }).length > 0;
  const common = {
    name: hasRules ? `${name} (its rules are judged by the test only)` : name,
    programs: written,
    consistency_requirement: consistency,
  };
  const head = movedText(writeYaml({ ...common, beyond_tolerance: true }), folder, '.');
  const subjectWith = (known: Catalogue, { drafts, durationMs }: Plan): Subject => {
    const faults = drafts.length === 0 ? {} : { faults: timelineOf(drafts, programs) };
    const text = head + writeYaml({ duration: `${durationMs}ms`, ...faults });
    return subjectOf(text, 'scenario.yaml', known);
  };
  const plain = async () => ({
    ...subjectWith(await bundled(), { drafts: [], durationMs: order.durationMs }),
    remarks: [],
  });
  // A seed is worth something only if programs do the same when they are given the same.
  const opened = await openRepeatable(await plain(), plain);
  if (!opened.ok) throw new Told(opened.problems.map(({ message }) => message).join('\n'));
  return (plan) => subjectWith(opened.open.catalogue, plan);
}

function refused(error: unknown): never {
  if (!(error instanceof Error) || error.name !== 'BundleError') throw error;
  throw new Told(`the programs cannot be run: ${error.message}`);
}
