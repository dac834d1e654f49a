/** The results and errors of the rules that users write for programs. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';

const folder = temporaryFolder();

/** Runs a program that only observes that it is ready. */
async function runWith(
  name: string,
  rules: string,
  more: string,
): Promise<{ code: number; said: string }> {
  writeFileSync(
    join(folder, 'idle.mjs'),
    "import { observe } from 'schism/observe';\nobserve({ ready: true });\n",
  );
  writeFileSync(join(folder, `${name}.mjs`), rules);
  const file = join(folder, 'idle.yaml');
  const programs = 'programs: { idle: { run: ./idle.mjs } }';
  writeFileSync(file, `name: a program that idles\n${programs}\nseed: 1\n${more}\n`);
  const { code, out, err } = await cli([file, '--no-trace']);
  return { code, said: `${out}${err}` };
}

test('a rule that returns nothing is an error in its module, not a violation', async () => {
  const rules = "export const always = { 'it is ready': ({ idle }) => { idle[0].ready; } };";
  const { code, said } = await runWith('silent', rules, 'always: ./silent.mjs\nduration: 1s');
  expect(code).toBe(2);
  expect(said).toContain(
    './silent.mjs: the invariant always/it-is-ready failed: it must return true, false',
  );
});

test('an eventually rule fails at the end of a run in which nothing happens', async () => {
  const rules = "export const eventually = { 'it is done': ({ idle }) => idle[0].done === true };";
  const { code, said } = await runWith('late', rules, 'eventually: ./late.mjs\nduration: 3s');
  expect(code).toBe(1);
  expect(said).toContain('✗ eventually/it-is-done: "it is done" never became true in 3000 ms');
});

test.each([
  ['eventually', 'idle.ready === true', 3],
  ['sometimes', 'idle.ready === true', 3],
  ['always', 'idle.ready === true', 3],
  ['eventually', 'idle.ready', 2],
  ['always', 'idle.ready.length > 0', 2],
])('%s %s blames the rule, and not the program', async (kind, body, expected) => {
  const name = `${kind}-${expected}`;
  const rules = `export const ${kind} = { ready: ({ idle }) => ${body} };`;
  const { code, said } = await runWith(name, rules, `${kind}: ./${name}.mjs\nduration: 3s`);
  expect(said).toMatch(/reads? idle\.ready.*list of its.*`some`/);
  expect(code).toBe(expected);
});
