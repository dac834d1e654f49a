/** A search with `break` and `blackhole` lets a client return before its server misses it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { simulate } from 'schism';
import { expect, test } from 'vitest';
import { simpler } from '../../sim/shrink/timed/simpler-timelines.ts';
import { entriesOf, withOneSidedBreaks, type FaultModel } from '../../sim/faults/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { called, inFolder } from './table/results.ts';

const folder = temporaryFolder();

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

// Unless it is fixed, the end of an old connection ends the session of the new one.
const server = file(
  'server.cjs',
  `const { observe } = require('schism/observe');
  let session;
  observe({ isLost: false });
  require('node:net').createServer((socket) => {
    session = socket.on('error', () => {}).setTimeout(30_000, () => socket.destroy());
    socket.on('data', () => observe({ isLost: session === null }));
    socket.on('close', () => {
      if (!process.env.FIXED || session === socket) session = null;
    });
  }).listen(80);`,
);
const app = file(
  'app.cjs',
  `let socket;
  (function open() {
    socket = require('node:net').connect(80, 'server').on('error', () => {});
    socket.on('close', () => setTimeout(open, 500));
  })();
  let ticks = 0;
  setInterval(() => {
    socket.write('.');
    require('schism/observe').observe({ ticks: ++ticks });
  }, 4000);`,
);

function search({ FIXED = '', faults = {}, rules = {}, onLost = (): boolean => false }) {
  const run = () =>
    simulate({
      programs: { server: { run: server, env: { FIXED } }, app: { run: app } },
      always: { kept: (all) => all.server.every(({ isLost }) => !isLost || onLost()), ...rules },
      faults: { break: ['app'], blackhole: ['app'], ...faults },
      duration: '5s',
      seed: 1,
      runs: 30,
      maxFailures: 1,
    });
  return inFolder(folder, () => called(run));
}

slow('a run lasts until the server has noticed, and its story says who heard nothing', async () => {
  const { verdict, text } = await search({});
  expect(verdict?.failures, text).toMatchObject([{ invariant: 'always/kept' }]);
  expect(text).toContain('All connections of app break, but server hears nothing');
  expect(text).toContain('server closes the half-open connection from app');
});

slow.each([{ FIXED: '1' }, { faults: { 'one-sided-break': false } }])(
  'it passes with %j',
  async (options) => {
    expect((await search(options)).outcome).toBe('passed');
  },
);

slow('a rule that throws only in the extension of a run fails the test', async () => {
  const { outcome, text } = await search({
    onLost() {
      throw new TypeError('a mistake in the rule');
    },
  });
  expect(outcome).toBe('refused');
  expect(text).toContain('a mistake in the rule');
});

slow('a rule that throws in any run of that length leaves it inconclusive', async () => {
  let hasThrown = false;
  function early({ app: [one] }: { app: { ticks?: number }[] }): boolean {
    if ((one?.ticks ?? 0) < 5) return true;
    hasThrown = true;
    throw new TypeError('the rule has no data for this tick');
  }
  const { outcome, text } = await search({ FIXED: '1', rules: { early } });
  expect([outcome, text]).toEqual(['inconclusive', expect.stringContaining('checkedUntil')]);
  expect(hasThrown).toBe(true);
});

test('only a node that both faults may hit gets one-sided breaks', () => {
  const apart = { break: ['a'], blackhole: ['b'] };
  expect(withOneSidedBreaks(apart)).toEqual(apart);
  expect(withOneSidedBreaks({ ...apart, break: ['a', 'b'] })['one-sided-break']).toEqual(['b']);
});

test('a shrink tries a plain break, if the model allows it', () => {
  const faults = entriesOf({ kind: 'one-sided-break', who: 0, atUs: 0, forUs: 0 }, ['a'], ['a']);
  const tried = (model: FaultModel): string[] =>
    [...simpler(faults, [], [], { model })].flat().map(({ fault }) => fault.kind);
  expect(tried({ break: ['a'] })).toContain('break');
  expect(tried({ break: ['b'] })).not.toContain('break');
});
