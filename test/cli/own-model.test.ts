/** `schism check --model` with a user's module: the manual's stack, and mistakes in a model. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, temporaryFolder } from './harness.ts';

const folder = temporaryFolder();
let files = 0;

function written(ending: string, text: string): string {
  const path = join(folder, `${files++}.${ending}`);
  writeFileSync(path, text);
  return path;
}

const [stack = ''] = /\/\/ stack\.mjs[^`]*/.exec(readFileSync('docs/histories.md', 'utf8')) ?? [];

type Call = readonly [f: string, value: string, type: string, result: string];

const edn = (...calls: Call[]): string =>
  calls
    .map(
      ([f, value, type, result], process) =>
        `{:process ${process} :type :invoke :f :${f} :value ${value}}
         {:process ${process} :type :${type} :f :${f} :value ${result}}\n`,
    )
    .join('');

const push = (value: string, type = 'ok'): Call => ['push', value, type, value];
const pop = (result: string, type = 'ok'): Call => ['pop', 'nil', type, result];
const check = (history: string, model: string, ...flags: string[]) =>
  cli(['check', written('edn', history), '--model', written('mjs', model), ...flags]);

test.each([
  ['last in, first out', [push('1'), push(':red'), pop(':red'), pop('1'), pop('nil')], 0],
  ['first in, first out', [push('1'), push('2'), pop('1')], 1],
  ['a pop whose outcome is unknown', [push('1'), push('2'), pop('nil', 'info'), pop('1')], 0],
  ['the value of a failed push', [push('1', 'fail'), pop('1')], 1],
  ['no success', [push('1', 'info')], 3],
])('%s', async (_what, calls, code) => {
  const result = await check(edn(...calls), stack);
  expect(result.code, result.out + result.err).toBe(code);
});

test('the model gets the inputs and outputs of JSON lines as they are', async () => {
  const line = (input: object, output: unknown, invokedAt: number): string =>
    JSON.stringify({
      client: 'a',
      input,
      outcome: 'ok',
      output,
      invokedAt,
      completedAt: invokedAt,
    });
  const pushed = line({ type: 'push', value: 1, key: 'a' }, null, 1);
  const popping = (output: number) => `${pushed}\n${line({ type: 'pop' }, output, 2)}`;
  expect((await check(popping(1), stack)).code).toBe(0);
  expect((await check(popping(2), stack)).code).toBe(1);
});

test.each([
  ['{ initial: [] }', 'expected `export const model'],
  ['{ initial: null, step: (state) => state }', '`initial` is null'],
  ['{ initial: new Set(), step: (state) => state }', 'a state is not plain data'],
  ['{ initial: [], step: (state) => (state.push(1), state) }', 'step has thrown TypeError'],
  [
    '{ initial: new Set(), step: (s) => s.add(1), keyOf: (s) => [...s].join() }',
    'step has changed',
  ],
  ['{ initial: [], step() {} }', 'step returned undefined'],
  ['{ initial: [], step: () => false }', 'step returned false'],
])('the model %s is refused', async (model, problem) => {
  const { code, err } = await check(edn(push('1')), `export const model = ${model};`);
  expect([code, err.replaceAll(/\s+/g, ' ')]).toEqual([2, expect.stringContaining(problem)]);
});
