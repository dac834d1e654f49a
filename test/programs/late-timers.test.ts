/** Each order is that of Node 26 on Linux, with SIGSTOP at 450 ms and SIGCONT a second later. */
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { runPrograms } from './run-programs.ts';

const PRELUDE = `const at = (ms, call) => setTimeout(call, ms);
  const say = (name, ms) => at(ms, () => console.log(name));`;

// prettier-ignore
const CASES = [
  ['those of one delay fire together', 'A C B',
    `say('A', 500); say('B', 700); at(400, () => say('C', 500));`],
  ['an interval fires once, with its list', 'A C B',
    `setInterval(() => console.log('A'), 600).unref(); say('B', 700);
    at(300, () => say('C', 600));`],
  ['a refreshed timer keeps its place', 'A B C',
    `say('A', 500); const b = say('B', 600); say('C', 700); at(300, () => b.refresh());`],
  ['it loses a place that came before the pause', 'B A',
    `const a = say('A', 350); say('B', 500); at(250, () => a.refresh());`],
  ['a list keeps the place of a cleared timer', 'A C B',
    `say('A', 500); const x = say('X', 600); say('B', 700);
    at(300, () => { say('C', 600); clearTimeout(x); });`],
  ['an empty list does not', 'A B C',
    `say('A', 500); const x = say('X', 600); say('B', 700);
    at(300, () => { clearTimeout(x); say('C', 600); });`],
  ['unless that timer was unreferenced', 'A C B',
    `say('A', 500); const x = say('X', 600).unref(); say('B', 700);
    at(300, () => { clearTimeout(x); say('C', 600); });`],
  ['a callback clears or refreshes later ones', 'C B',
    `const a = say('A', 600); const b = say('B', 700); say('C', 800);
    at(500, () => { clearTimeout(a); b.refresh(); });`],
] as const;

slow.each(CASES)('late timers: %s', async (_, order, code) => {
  const faults = [{ at: '450ms', pause: 'app', for: '1s' }];
  const { said } = await runPrograms({ app: PRELUDE + code }, { faults, duration: '3s' });
  expect(said.join(' ').replaceAll('app: ', '')).toBe(order);
});
