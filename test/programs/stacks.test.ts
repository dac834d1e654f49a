/** Stacks are captured only for programs that read one, and programs cannot detect that. */
import { expect, test } from 'vitest';
import { runPrograms } from './run-programs.ts';

/** The error is created in one tick and read in a later one, after output that must not repeat. */
const late = (read: string) => `
  function make() { return new Error('old'); }
  const error = make();
  console.log('before');
  setTimeout(() => { console.log('again'); ${read} }, 100);`;

test.each([
  ['stack', 'console.log(error.stack);'],
  ['console.log', 'console.log(error);'],
  ['structuredClone', 'console.log(structuredClone(error).stack);'],
  [
    'a writer of its own',
    `const { prepareStackTrace } = Error;
    Error.prepareStackTrace = (_, frames) => 'at ' + frames[0].getFunctionName();
    console.log(error.stack);
    Error.prepareStackTrace = prepareStackTrace;`,
  ],
])('an old error has its frames when it is read by %s', async (_how, read) => {
  const { said } = await runPrograms({ one: late(read) });
  expect(said.slice(0, 2)).toEqual(['one: before', 'one: again']);
  expect(said.slice(2).join()).toContain('at make');
  expect(said.filter((line) => /before|again/.test(line))).toHaveLength(2);
});

test('a process that has run without stacks gets them when another one has read one', async () => {
  const one = `const error = (function make() { return new Error('old'); })();
    setTimeout(() => console.log(error.stack.includes('at make')), 100 + 100 * Math.random());`;
  const { said } = await runPrograms({ one }, { programs: { one: { run: './one.ts', count: 2 } } });
  expect(said.toSorted((a, b) => a.localeCompare(b))).toEqual(['one-1: true', 'one-2: true']);
});
