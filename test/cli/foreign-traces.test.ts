/** A trace of another user runs nothing outside the project unasked. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { beforeEach, expect, test } from 'vitest';
import { foreignCode, movedText, rememberChosen } from '../../sim/load/registry/index.ts';
import { needsLinux } from '../helpers/needs.ts';
import { savedFolders } from './saved-folder.ts';

const enter = savedFolders();
beforeEach(() => {
  enter();
  mkdirSync('bin');
  for (const file of ['package.json', 'app.js', 'bin/own']) writeFileSync(file, '{}');
});

const own = 'run: ../bin/own';

test.each([
  ['programs: { a: { run: "perl -e CODE" } }', 'perl -e 1'],
  ['programs: { a: { run: /usr/bin/perl, args: [-e, "CODE"] } }', 'perl'],
  ['programs: { a: { run: ../app.js } }\nsetup: perl -e CODE', 'perl -e 1'],
  [`programs: { a: { ${own}, start: { init: [[perl, -e, "CODE"]] } } }`, 'perl'],
  [`programs: { a: { ${own}, start: { form: [{ on: all, run: [perl, -e, "CODE"] }] } } }`, 'perl'],
  [`programs: { a: { ${own}, env: { LD_PRELOAD: /tmp/CODE.so } } }`, 'own'],
  ['programs: { a: { run: etcd, options: { bin: perl }, args: [-e, "CODE"] } }', 'perl'],
  ['programs: { a: { run: ../app.js, runtime: node, env: { NODE_OPTIONS: -r CODE } } }', 'node'],
  ['maelstrom: { bin: /usr/bin/perl, args: [-e, "CODE"], workload: echo }', 'perl'],
])('%s needs a consent, which covers no other code', async (scenario, name) => {
  needsLinux();
  const written = (code: string) => scenario.replace('CODE', code);
  const inTrace = (code: string) => movedText(written(code), 'other', '.');
  expect((await foreignCode(inTrace('1'), 'a.yaml')).join()).toContain(name);
  await rememberChosen(written('1'), 'other/a.yaml');
  expect(await foreignCode(inTrace('1'), 'a.yaml')).toEqual([]);
  expect(await foreignCode(inTrace('2'), 'a.yaml')).not.toEqual([]);
});

test("the project's own programs and Schism's stand-ins need none", async () => {
  const programs = '{ a: { run: node app.js }, b: { run: ./bin/own }, c: { run: redis } }';
  expect(await foreignCode(`programs: ${programs}`, 'a.yaml')).toEqual([]);
});
