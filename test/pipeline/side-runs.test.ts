/** Whatever a run after a failure does, the verdict keeps the failure. Only our own bug ends it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { simulate } from 'schism';
import { afterEach, expect, test, vi } from 'vitest';
import { SearchTotals } from '../../sim/pipeline/find/totals.ts';
import {
  setAside,
  aside,
  ModuleError,
  NotSimulatedError,
  simulatorBug,
  World,
  type PendingEvent,
} from '../../sim/engine/index.ts';
import { RunError } from '../../sim/support/io/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { isSampled } from '../helpers/sample.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const out = `${folder}/out/`;
afterEach(() => void vi.restoreAllMocks());

function written(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const throwing = (error: Error) => () => {
  throw error;
};

test('aside excuses the error of a run, also under the name of its run', async () => {
  for (const error of [new NotSimulatedError('a call'), new ModuleError('lock', 'rule', 'x')]) {
    expect(aside(throwing(error))).toBeNull();
    expect(await Promise.reject(new RunError(error, 'seed 1')).catch(setAside)).toBeNull();
  }
});

test('aside swallows no bug of Schism', () => {
  const crash = new RunError(new TypeError('planted'), 'seed 1');
  expect(() => aside(throwing(crash))).toThrow(crash);
  const show = vi.fn<(error: unknown) => void>();
  expect(aside(throwing(crash), show)).toBeNull();
  expect(() => aside(throwing(simulatorBug('is planted')), show)).toThrow('is planted');
  expect(show.mock.calls).toEqual([[crash]]);
});

const app = written(
  'app.cjs',
  `const fs = require('fs');
const { observe } = require('schism/observe');
const isRestart = fs.existsSync('/tmp/started');
observe({ isRestart });
fs.writeFileSync('/tmp/started', '');
setInterval(() => {}, 1000);`,
);
const isFresh = (seen: Record<'app', readonly Record<string, unknown>[]>) =>
  seen.app.every(({ isRestart }) => isRestart !== true);
const common = { seed: 1, runs: 2, out, recoveryTime: '2s' };
const programs = { ...common, programs: { app: { run: app } }, faults: ['kill'] } as const;

const TESTS = {
  always: () => simulate({ ...programs, always: { isFresh }, shrinkAttempts: 2 }),
  eventually: () => simulate({ ...programs, eventually: { isFresh } }),
  finally: () => simulate({ ...programs, finally: () => false }),
};

/** Of the runs that begin after the search has found its failure, the `nth` throws. */
async function withThrow(start: () => Promise<unknown>, nth: number, error: () => Error) {
  const perform: World['perform'] = Reflect.get(World.prototype, 'perform');
  const take = vi.spyOn(SearchTotals.prototype, 'take').mockClear();
  const sideRuns = new Set<World>();
  vi.spyOn(console, 'warn').mockImplementation(() => {});
  World.prototype.perform = function (this: World, event: PendingEvent) {
    const isNew = !sideRuns.has(this) && take.mock.calls.some(([part]) => part.found !== null);
    if (isNew && sideRuns.add(this).size === nth) throw error();
    return perform.call(this, event);
  };
  const thrown = await start().catch((one: unknown) => one);
  World.prototype.perform = perform;
  return { count: sideRuns.size, thrown };
}

const notSimulated = () => new NotSimulatedError('planted');

slow.each(Object.entries(TESTS))('%s keeps its failure if any run throws', async (_, start) => {
  const { count, thrown: plain } = await withThrow(start, 0, notSimulated);
  expect(count, String(plain)).toBeGreaterThan(10);
  for (let nth = 1; nth <= count; nth++) {
    if (!isSampled(3, nth)) continue;
    const { thrown } = await withThrow(start, nth, notSimulated);
    expect(thrown, `run ${nth}`).toMatchObject({ verdict: { outcome: 'failed' } });
  }
});

slow('a bug of Schism in any of those runs ends the test', async () => {
  const bug = () => simulatorBug('is planted');
  const { count } = await withThrow(TESTS.finally, 0, bug);
  expect(count).toBeGreaterThan(10);
  for (let nth = 1; nth <= count; nth++) {
    if (!isSampled(3, nth)) continue;
    const { thrown } = await withThrow(TESTS.finally, nth, bug);
    expect(String(thrown), `run ${nth}`).toContain('is planted');
  }
});
