/** A test that has failed does little optional work. */
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { runCli } from '../../sim/cli/program.ts';
import { classProject, moduleWith } from '../classes/project.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const project = classProject();

function written(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

// The exception is a warning, and the exit a failure.
written(
  'app.cjs',
  `process.on('uncaughtException', () => {});
  setTimeout(() => { throw new Error('swallowed'); }, 10);
  setTimeout(() => process.exit(1), 50);`,
);
const app = written(
  'app.yaml',
  '{ programs: { app: { run: ./app.cjs } }, faults: {}, duration: 1s, seed: 1 }',
);

slow.each([
  ['run', ['run', app, '--no-html']],
  ['run --runs', ['run', app, '--no-html', '--runs', '2', '-j1']],
  ['search', ['search', app, '--runs', '2', '-j1']],
])('a failed %s keeps its warning, and repeats no run for it (seed 1)', async (name, command) => {
  const out = `${folder}/${name}/`;
  const { code, out: printed } = await cli([...command, '--json', '--out', out]);
  const { warnings = [] } = JSON.parse(printed.trim().split('\n').at(-1) ?? '').verdict;
  expect(code).toBe(1);
  expect(warnings).toContainEqual(expect.objectContaining({ code: 'unhandled-exception' }));
  expect(readdirSync(out).filter((file) => file.includes('.unhandled-exception'))).toEqual([]);
});

written(
  'throws.mjs',
  `export const protocol = {
    name: 'throws', paper: 'none', durable: [], onMessage: {}, onRequest() {},
    start(_durable, _options, effects) { effects.setTimer('tick', 10, 20); return {}; },
    onTimer: { tick() { throw new Error('at once'); } },
    observe: () => ({ role: 'follower', term: 0, commitIndex: 0, log: [] }),
  };`,
);
const short = written('short.yaml', '{ protocol: ./throws.mjs, cluster_config: { nodes: 3 } }');
const SEARCH = ['search', short, '--seed', '1', '--runs', '5', '-j1'];

slow.each([
  ['is saved only after its shrink', false],
  ['is saved at once by Ctrl-C', true],
])('a short run %s (seed 1)', async (name, isInterrupted) => {
  let err = '';
  let interrupt = (): void => {};
  await runCli([...SEARCH, '--out', `${folder}/${name}/`], {
    env: {},
    out: { isTty: false, columns: 100 },
    err: { isTty: false },
    print() {},
    note(text) {
      err += text;
      if (isInterrupted && text.includes('; shrinking it')) interrupt();
    },
    readInput: () => new Uint8Array(),
    clock: () => 0,
    onInterrupt(listener) {
      interrupt = listener;
      return () => {};
    },
    exit() {},
  });
  expect(err).toContain('; shrinking it');
  expect(err.includes('Saved the run as it was found')).toBe(isInterrupted);
  expect(readdirSync(join(folder, name))).toContain('short-1.msgpack');
});

slow('few runs of a class look for harm, and the report says how to go on (seed 1)', async () => {
  const invariants = `export const invariants = [{
    id: 'own/step', title: 'no step is wrong', source: 'an example', isEarlyWarning: true,
    create: () => ({ afterEvent: () => ({ message: "a", facts: [] }), fork() { return this; } }),
  }];`;
  const source = moduleWith('setInterval(() => {}, 50);', '', invariants);
  const { code, text } = await project.search(source);
  const [, runs] = /No harm was found in\s+(\d+)\s+further/.exec(text) ?? [];
  expect(code, text).toBe(1);
  expect(Number(runs), text).toBeLessThan(200);
  expect(text).toMatch(/skip:\s+\['own\/step'\]/);
});
