/** One default search, bundled with a patched protocol. Arguments: scenario, seed, milliseconds. */
import { blockRange, searchOf } from '../../../sim/property/index.ts';
import { subject } from '../../../sim/run/index.ts';
import { exploreBatch } from '../../../sim/search/index.ts';

export interface Searched {
  /** Null: none was violated. */
  readonly invariant: string | null;
  readonly runs: number;
  readonly cpuMs: number;
}

const [scenario = '', seed = '', budgetMs] = process.argv.slice(2);
const world = subject(scenario);
const since = process.cpuUsage();
const search = searchOf(world, { seed });

function spentMs(): number {
  const { user, system } = process.cpuUsage(since);
  return Math.round((user + system) / 1000);
}

const hasTime = () => spentMs() < Number(budgetMs);
let invariant: string | null = null;
let runs = 0;
for (let block = 0; invariant === null && hasTime(); block++) {
  const exploration = exploreBatch(search, ...blockRange(block, Infinity), hasTime);
  runs += exploration.runs;
  invariant = exploration.found?.violation.invariant ?? null;
}
console.log(JSON.stringify({ invariant, runs, cpuMs: spentMs() } satisfies Searched));
