/** What a program assigns to a global variable reaches no other program, and no later run. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { runFile } from './run-programs.ts';

const folder = temporaryFolder();

test.each([
  ['global.Promise', 'function'],
  ['globalThis.JSON', 'object'],
  ['Map', 'function'],
  ['setInterval', 'function'],
  ['undeclared', 'undefined'],
  ["Function('return this')().throughThis", 'undefined'],
])('%s', async (variable, typeAtFirst) => {
  const run = join(folder, `${variable.replaceAll(/\W/g, '')}.cjs`);
  writeFileSync(
    run,
    `const before = typeof ${variable};
    ${variable} = require('node:os').hostname();
    setTimeout(() => console.log(before, ${variable}), 100);`,
  );
  const scenario = JSON.stringify({ programs: { a: { run }, b: { run } }, duration: '1s' });
  const { said } = await runFile(scenario, join(folder, 'a.yaml'), '1');
  expect(said.toSorted()).toEqual([`a: ${typeAtFirst} a`, `b: ${typeAtFirst} b`]);
});
