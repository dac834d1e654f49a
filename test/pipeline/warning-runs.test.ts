/** A warning about the code under test comes with its run, at every entry point. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as fc from 'fast-check';
import { plugin, schedules, subject } from 'schism/property';
import { expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import type { Failure } from '../../sim/play/run.ts';
import { budgetOfWarning } from '../../sim/shrink/warning.ts';
import { readTrace } from '../../sim/trace/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { examplesIn, verdictIn } from './evidence/verdict-of.ts';

const folder = temporaryFolder();
const out = `${folder}/out/`;

function written(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** It does not store its term. */
const protocol = written(
  'forgetful.mjs',
  `export const protocol = {
    name: 'forgetful', paper: 'none', durable: [],
    start(_durable, _options, effects) {
      effects.setTimer('tick', 10, 20);
      return { term: 0 };
    },
    onTimer: { tick(state) { state.term = 7; } },
    onRequest() {},
    onMessage: {},
    observe: ({ term }) => ({ role: 'follower', term, commitIndex: 0, log: [] }),
  };`,
);
const forgetful = {
  name: 'f',
  protocol: './forgetful.mjs',
  cluster_config: { nodes: 3 },
  duration: '1s',
  seed: 1,
};
const faults = [{ at: '100ms', crash: 'n2', for: '10ms' }];
const plain = written('plain.yaml', JSON.stringify(forgetful));
const crashing = written('crashing.yaml', JSON.stringify({ ...forgetful, faults }));
const LOST_TERM = /n\d was in term 7, and came back in term 0/;

slow.each([
  ['run', ['run', crashing, '--out', out]],
  ['run --runs', ['run', crashing, '--runs', '2', '-j1', '--out', out]],
  ['search', ['search', plain, '--strategy', 'random-walk', '--runs', '20', '-j1', '--out', out]],
  [
    'campaign',
    ['campaign', 'start', crashing, '--runs', '2', '--seed', '1', '-j1', '--store', out],
  ],
])('%s saves the run', async (_name, command) => {
  const printed = await cli([...command, '--json']);
  const { verdict } = JSON.parse(printed.out.trim().split('\n').at(-1) ?? '');
  expect(verdict?.failures, printed.out).toEqual([]);
  expect(await examplesIn(verdict)).toMatch(LOST_TERM);
});

slow('a property saves the run', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  const runs = schedules(
    subject(
      { ...forgetful, protocol, skip: ['raft/liveness'] },
      await import(pathToFileURL(protocol).href),
    ),
  );
  const property = fc.asyncProperty(runs, async (run) => run.holds());
  const options = { seed: 1, numRuns: 5, plugins: [plugin({ out })] };
  await expect(fc.assert(property, options)).rejects.toThrow("the role 'leader'");
  const [, story = ''] = /story: (.*)/.exec(warn.mock.calls.join('\n')) ?? [];
  warn.mockRestore();
  expect(readFileSync(story, 'utf8')).toMatch(LOST_TERM);
});

function app(name: string, code: string): object {
  written(name, `${code}\nsetInterval(() => {}, 500);`);
  return { programs: { app: { run: `./${name}` } }, faults: {}, duration: '1s' };
}

slow('each exception has its own run, also if it is rare', async () => {
  const code = `process.on('uncaughtException', () => {});
    setTimeout(() => { throw new Error('always') }, 10);
    setTimeout(() => { if (Math.random() < 0.2) throw new Error('index 12') }, 600);`;
  const verdict = await verdictIn(folder, app('throws.mjs', code), 20);
  expect(verdict.outcome).toBe('passed');
  expect(await examplesIn(verdict)).toMatch(/app: Error: always\n.*app: Error: index 12$/);
});

slow('the run of a warning can be shrunk, and checks a fix', async () => {
  const code = `process.on('uncaughtException', () => {});
    setTimeout(() => { throw new Error('reset') }, 10);`;
  const { warnings } = await verdictIn(folder, app('fixed.mjs', code));
  const trace = String(warnings?.[0]?.data['trace']);
  expect((await cli(['shrink', trace, '-j1', '--out', out])).out).toContain('Shrunk');
  const before = await cli(['replay', trace, '--lenient']);
  expect(before.out).toContain('still fails');
  expect(before.err).not.toContain('no longer fails');
  app('fixed.mjs', '');
  const after = await cli(['replay', trace, '--lenient']);
  expect(after.err).toContain('the saved run no longer fails');
  expect(after.code).toBe(0);
});

slow('a search removes the faults that a warning does not need', async () => {
  const code = `import fs from 'node:fs';
    process.on('uncaughtException', () => {});
    fs.appendFileSync('starts', '+');
    setTimeout(() => fs.readFileSync('starts').length > 1 && fs.statSync('gone'), 3000);`;
  const scenario = { ...app('restarts.mjs', code), faults: ['kill', 'pause'], duration: '6s' };
  const verdict = await verdictIn(folder, scenario, 10);
  expect(await examplesIn(verdict)).toContain('ENOENT');
  const path = verdict.warnings?.find(({ data }) => 'trace' in data)?.data['trace'];
  const { text = '' } = readTrace(readFileSync(String(path))).trace?.header.scenario ?? {};
  expect(parse(text).faults).toHaveLength(1);
});

test('warnings share a part of the work of their search, and a costly run gets none', () => {
  const run = { steps: Array.from({ length: 100 }) } as unknown as Failure;
  const searched = { work: 4_000_000, events: 100_000 };
  expect(budgetOfWarning(run, searched, 1)).toBe(1_000_000);
  expect(budgetOfWarning(run, searched, 2)).toBe(500_000);
  expect(budgetOfWarning(run, { ...searched, events: 1000 }, 1)).toBe(0);
});
