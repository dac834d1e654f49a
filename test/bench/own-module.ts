/** Events per processor second of Raft as a module and as a class, beside the built-in one. */
import { run, timed, World } from '../../sim/engine/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario, type Subject } from '../../sim/load/run/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { exploreBatch } from '../../sim/search/index.ts';
import { buildThisCheckout, measure, VALUES } from './finds/measure.ts';
import { figure, type Row } from './table.ts';

const PROTOCOLS = {
  'built in': 'raft',
  'as a module': './raft-module.ts',
  'the example class': '../examples/consensus/node.ts',
};

/** The protocols take turns, so that a change in the machine's load affects all alike. */
const TURNS = 10;
/** V8 compiles the shared code again once it has seen all protocols, so these do not count. */
const WARM_UP = 4;
const TIMED_EVENTS = 10_000;
const SEARCH_RUNS = 10;
const GOAL = 0.8;

/** Does the work of one turn, and returns its number of events. */
type Turn = (turn: number) => number;

const SETTINGS: Readonly<Record<string, (subject: Subject) => Turn>> = {
  'in runs without faults': (subject) => (turn) => {
    const { world, limits } = subject.prepare(String(turn));
    const result = run(new World(world, timed), { ...limits, maxEvents: TIMED_EVENTS });
    if (result.violation !== null) throw new Error(result.violation.message);
    return result.events;
  },
  'in a search': (subject) => {
    const search = searchOf(subject, { seed: '1' });
    return (turn) => exploreBatch(search, turn * SEARCH_RUNS, (turn + 1) * SEARCH_RUNS).events;
  },
};

export async function ownModuleBench(): Promise<object> {
  const subjects: Subject[] = [];
  for (const protocol of Object.values(PROTOCOLS)) subjects.push(await opened(protocol));
  const rates: Record<string, object> = {};
  const goals: Row[] = [];
  for (const [setting, turnOf] of Object.entries(SETTINGS)) {
    const all = ratesOf(subjects.map(turnOf));
    rates[setting] = Object.fromEntries(Object.keys(PROTOCOLS).map((name, i) => [name, all[i]]));
    const [builtIn = NaN, own = NaN] = all;
    goals.push({
      what: `a module ${setting}: share of the built-in rate`,
      measured: own / builtIn,
      goal: { atLeast: GOAL },
      baseline: `built in: ${figure(builtIn)} events a second`,
      limit: 'its messages are copied, and its state is checked for plain data after each handler',
    });
  }
  return { ...rates, 'the example class in the plain simulator': await plainRate(), goals };
}

async function plainRate(): Promise<number> {
  buildThisCheckout();
  const trial = { name: 'example', test: 0, checkout: '.', firstSeed: 1, values: VALUES };
  const { work, seconds } = await measure({ ...trial, searcher: 'plain', budget: { seconds: 5 } });
  return Math.round(work / seconds);
}

async function opened(protocol: string): Promise<Subject> {
  const keys = { protocol, cluster_config: { nodes: 3 }, workload: { clients: 2 } };
  const text = JSON.stringify({ ...keys, duration: '60s' });
  const result = await openScenario(text, 'test/bench/own-module.yaml', catalogue);
  if (!result.ok) throw new Error(result.problems.map(({ message }) => message).join('\n'));
  return result.open;
}

function ratesOf(turns: readonly Turn[]): number[] {
  const sums = turns.map((play) => ({ play, events: 0, processorUs: 0 }));
  for (let turn = 0; turn < WARM_UP + TURNS; turn++) {
    for (const sum of sums) {
      const before = process.cpuUsage();
      const events = sum.play(turn);
      const { user, system } = process.cpuUsage(before);
      if (turn < WARM_UP) continue;
      sum.events += events;
      sum.processorUs += user + system;
    }
  }
  return sums.map(({ events, processorUs }) => Math.round((1e6 * events) / processorUs));
}
