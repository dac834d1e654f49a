/**
 * `npm run soak [-- name …] [--amount N] [--jobs N] [--from PART] [--parts N]`: the long searches.
 * `--from 400 --parts 100` runs a piece of one, and `--parts 1` repeats the part of an alarm.
 */
import { parseArgs } from 'node:util';
import { jobsOf, wholeNumber } from '../../sim/cli/input/index.ts';
import { attempts } from '../../sim/cli/terminal/index.ts';
import { addTally, type Tally } from '../../sim/evidence/index.ts';
import { inOrder, type Jobs } from '../../sim/support/threads/index.ts';
import type { Soak } from './soak.ts';
import { soaks, task } from './soaks.ts';

const { values, positionals } = parseArgs({
  options: {
    amount: { type: 'string' },
    from: { type: 'string', default: '0' },
    parts: { type: 'string' },
    jobs: { type: 'string', short: 'j' },
  },
  allowPositionals: true,
});

const names = Object.keys(soaks);
/** `servers` stands for `servers/etcd` and its siblings. */
const named = (given: string) => names.filter((name) => `${name}/`.startsWith(`${given}/`));
const problems = positionals
  .filter((name) => named(name).length === 0)
  .map((name) => `no such soak: ${name}; there are: ${names.join(', ')}`);
const asked = attempts(problems)(() => jobsOf(values.jobs));
const first = attempts(problems)(() => wholeNumber('--from', values.from, 1e9, 0)) ?? 0;
const most = attempts(problems)(() =>
  values.parts === undefined ? Infinity : wholeNumber('--parts', values.parts, 1e9, 1),
);
if (!(Number(values.amount ?? 1) >= 1)) {
  problems.push(`--amount: expected a number from 1 on, found "${values.amount}"`);
}
if (problems.length > 0 || asked === null) {
  console.error(problems.join('\n'));
  process.exit(2);
}

for (const name of positionals.length > 0 ? positionals.flatMap(named) : names)
  await perform(name, asked);

async function perform(name: string, jobs: Jobs): Promise<void> {
  const soak = soaks[name] as Soak;
  const amount = Number(values.amount ?? soak.amount);
  const say = (text: string) => console.log(`${name}: ${text}`);
  say(`${amount.toLocaleString('en')} ${soak.what}`);
  const count = Math.min(soak.parts(amount) - first, most ?? Infinity);
  const onDeath = (why: string) => say(`a worker died: ${why}`);
  const parts = inOrder(task, { name, amount, first }, { count, jobs, onDeath });
  let [index, total, alarmCount] = [first, 0, 0];
  const tenths = () => Math.floor((10 * total) / amount);
  const sums: Tally = {};
  let inUse: string[] = [];
  const state = () =>
    [
      `${Math.round(total).toLocaleString('en')} done before part ${index}`,
      ...Object.entries(sums).map(([what, sum]) => `${sum.toLocaleString('en')} ${what}`),
      ...inUse,
    ].join(', ');
  for await (const { done, alarms = [], counts = {}, level } of parts) {
    addTally(sums, counts);
    if (level !== undefined) inUse = [level];
    for (const alarm of alarms) say(`part ${index}: ${alarm}`);
    const before = tenths();
    index++;
    total += done;
    alarmCount += alarms.length;
    if (soak.parts(amount) === Infinity && total >= amount) break;
    if (tenths() > before && total < amount) say(state());
  }
  const verdict = alarmCount === 0 ? 'silent' : `alarms: ${alarmCount}`;
  say(`${state()}, ${verdict}`);
  if (alarmCount > 0) process.exitCode = 1;
}
