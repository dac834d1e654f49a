/** Runs the examples of docs/programs.md as they are written there. */
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { runFile, runPrograms } from './run-programs.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const blocks = readFileSync('docs/programs.md', 'utf8').matchAll(/```(?:yaml|ts)\n([^]*?)```/g);
// The second block, a login, is only a part of a test.
const [scenario = '', , rules = '', client = ''] = [...blocks].map(([, text]) => text);

slow('the scenario breaks the rule of the page (seed 7)', async () => {
  writeFileSync(`${folder}/rules.ts`, rules);
  const text = scenario.replace('./worker.ts', resolve('scenarios/programs/lock/worker.ts'));
  const { violation } = await runFile(text, `${folder}/lock.yaml`, '7');
  expect(violation).toBe('the rule "one holder" returned false');
});

test('the operations find a store that keeps nothing', async () => {
  const store = "require('http').createServer((_, answer) => answer.end()).listen(80);";
  expect((await runPrograms({ store, client })).violation).toContain('read nothing from key x');
});
