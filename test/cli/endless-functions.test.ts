/** A function of a user's module that never returns ends its run, and not the process. */
import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { beforeEach, expect, onTestFinished, vi } from 'vitest';
import { SearchContext } from '../../sim/search/index.ts';
import { timeLimits } from '../../sim/support/io/index.ts';
import { slow } from '../helpers/slow.ts';
import { scenarioFiles } from '../simulate/linux-programs.ts';
import { cli } from './harness.ts';

const { file, folder } = scenarioFiles();
const moduleOf = (text: string): string => `./${basename(file(text))}`;

beforeEach(() => {
  const before = { ...timeLimits };
  Object.assign(timeLimits, { slice: 100, patience: 1000 });
  return () => void Object.assign(timeLimits, before);
});

/** `atThirdTick` is on line 5. */
const protocolWith = (atThirdTick: string): string =>
  moduleOf(`export const protocol = {
    name: 'ticks', durable: [], takesPuts: false, onMessage: {},
    start: (_durable, _options, effects) => (effects.setTimer('tick', 10, 10), { count: 0 }),
    onTimer: { tick(state, effects) {
      if (++state.count === 3 && effects.self === 'n2') { ${atThirdTick} }
      effects.setTimer('tick', 10, 10);
    } },
    observe: ({ count }) => ({ role: 'node', epoch: 0, leads: false, leader: null,
      decided: count, applied: count, log: null, quorum: 2 }),
  };
  export const invariants = { counts: (all) => all.every((one) => one.count >= 0) };`);

async function command(words: string, fields: object) {
  const scenario = { cluster_config: { nodes: 3 }, duration: '1s', seed: 1, ...fields };
  const path = file(JSON.stringify(scenario), 'yaml');
  const { code, out, err } = await cli([...words.split(' '), path, '--out', `${folder}/`]);
  return { code, text: out + err };
}

slow.each(['run --no-html', 'search -j1 -n20'])('%s names an endless handler', async (words) => {
  const { code, text } = await command(words, { protocol: protocolWith('for (;;);') });
  expect(text).toMatch(/\.mjs:5: n2 does not return from the timer tick/);
  expect(existsSync(/trace: (.+)/.exec(text)?.[1] ?? '')).toBe(true);
  expect(code).toBe(3);
});

slow('a search passes if its process is held up for longer than the limit', async () => {
  const supervised = vi.spyOn(SearchContext.prototype, 'supervised');
  let hasWaited = false;
  vi.stubGlobal('holdUp', () => {
    if (hasWaited || supervised.mock.calls.length < 2) return;
    hasWaited = true;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1500);
  });
  onTestFinished(() => void vi.restoreAllMocks().unstubAllGlobals());
  const protocol = protocolWith('holdUp();');
  const { code, text } = await command('search -j1 -n4 --strategy random-walk', { protocol });
  expect(hasWaited).toBe(true);
  expect(code, text).toBe(0);
});

slow('an endless rule of a built-in protocol is named', async () => {
  const always = moduleOf('export const always = { spins() {\n for (;;); } };');
  const { code, text } = await command('run --no-html', { protocol: 'raft', always });
  expect(text).toMatch(/\.mjs:2: the invariant \S*spins does not return/);
  expect(code).toBe(3);
});

slow('an endless state machine leaves the clock of the process as it was', async () => {
  const [date, random] = [Date, Math.random];
  const machine = moduleOf(`export const initial = {}, operation = () => ({ type: 'add' });
    export function apply() { for (;;); }`);
  const fields = { protocol: 'raft', state_machine: machine, workload: { clients: 1 } };
  const { code, text } = await command('run --no-html', fields);
  expect(text).toMatch(/\.mjs:2: n\d does not return from apply/);
  expect(code).toBe(3);
  expect([Date, Math.random]).toEqual([date, random]);
});
