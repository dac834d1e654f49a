/** The process of one trial. It runs in a user's project, and prints the tally of its job. */
import type { Job, Runs, Tally } from './job.ts';

const job = JSON.parse(process.argv[2] ?? '') as Job;
const { finds = Infinity, seconds = Infinity, seeds = Infinity, work = Infinity } = job.budget;
const tally: Tally = { seeds: 0, finds: 0, runs: 0, work: 0, seconds: 0 };

const { searcherOf } = await import(job.searcher === 'plain' ? './plain/run.ts' : './property.ts');
const runsOf: (seed: number) => Runs[] = await searcherOf(job, tally, isSpent);
const began = process.cpuUsage();

function isSpent(): boolean {
  const { user, system } = process.cpuUsage(began);
  tally.seconds = (user + system) / 1e6;
  return tally.seconds >= seconds || tally.work >= work;
}

/** The subjects take turns, so that each has its share of the runs whenever the budget ends. */
async function firstViolation(turns: Runs[]): Promise<string | null> {
  for (let runs = turns.shift(); runs !== undefined && !isSpent(); runs = turns.shift()) {
    const { done, value } = await runs.next();
    if (done === true) continue;
    tally.runs++;
    if (value !== null) return value;
    turns.push(runs);
  }
  return null;
}

while (!isSpent() && tally.seeds < seeds && tally.finds < finds) {
  const violated = await firstViolation(runsOf(job.firstSeed + tally.seeds++));
  if (violated === null) continue;
  tally.finds++;
  tally.violated ??= violated;
}
// The last line, because a pass prints its summary before.
process.stdout.write(`\n${JSON.stringify(tally)}`, () => process.exit());
