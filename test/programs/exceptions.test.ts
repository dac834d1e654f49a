/** An exception that a process survives is a violation if it shows a defect, and else a warning. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { exceptionIn } from '../../sim/programs/cluster/checks/exception-lines.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { brief, verdictIn } from '../pipeline/evidence/verdict-of.ts';

const folder = temporaryFolder();
const ID = 'programs/no-unhandled-exception';
let files = 0;

function verdictFor(code: string, more: object = {}): ReturnType<typeof verdictIn> {
  const run = `./app-${files++}.mjs`;
  writeFileSync(join(folder, run), `${code}\nsetInterval(() => {}, 500);`);
  return verdictIn(folder, { programs: { app: { run } }, faults: {}, duration: '1s', ...more });
}

const reset = "() => { throw new Error('read ECONNRESET'); }";
const throws = `process.on('uncaughtException', () => {}); setTimeout(${reset}, 10);`;
const rejects = `process.on('unhandledRejection', () => {}); setTimeout(async ${reset}, 10);`;
const defect = "process.on('uncaughtException', () => {}); setTimeout(() => null.term, 10);";
const thread = (error: string) =>
  `['Exception in thread serve:', '  File "a.py", line 1, in serve', '${error}']
    .forEach((line) => console.error(line));`;

slow.each([
  ['passed (unhandled-exception)', throws, { strict: true }],
  ['passed (unhandled-exception)', rejects, {}],
  [`failed ${ID}`, defect, {}],
  [`failed ${ID}`, thread('KeyError: 7'), {}],
  ['passed (unhandled-exception)', thread('BrokenPipeError: 32'), {}],
  ['passed', defect, { skip: [ID] }],
  [`failed ${ID}`, throws, { invariants: [ID] }],
  ['passed', 'try { null.term } catch (error) { console.error(error) }', { invariants: [ID] }],
  ['failed programs/no-uncaught-error', 'setTimeout(() => null.term, 10);', {}],
  [
    'failed programs/no-uncaught-error (unhandled-exception)',
    `${throws} setTimeout(() => process.exit(1), 50);`,
    {},
  ],
])('%s: %s %j', async (expected, code, more) => {
  expect(brief(await verdictFor(code, more))).toBe(expected);
});

slow('a traceback may span ticks, and its text is masked and stays text', async () => {
  const lines = [
    'Exception in thread Thread-1 (serve):',
    'Traceback (most recent call last):',
    '  File "server.py", line 12, in serve',
    'OSError: \x1b[2Jredis://app:hunter22@db 17',
  ];
  const code = `${JSON.stringify(lines)}
    .forEach((line, i) => setTimeout(console.error, 10 * i, line));`;
  const exception = (await verdictFor(code)).warnings?.[0]?.data['exception'];
  expect(exception).toMatch(/^OSError: .*@db #, at "server.py", line 12$/);
  expect(exception).not.toMatch(/hunter22|\p{Cc}/u);
});

slow("a traceback that another thread's lines interrupt is shown by its heading", async () => {
  const code = `console.error('Exception in thread serve:');
    for (let i = 0; i < 200; i++) console.error('busy');`;
  const exception = (await verdictFor(code)).warnings?.[0]?.data['exception'];
  expect(exception).toBe('Exception in thread serve');
});

slow('a flood of exceptions gives few warnings', async () => {
  const code = `for (let i = 0; i < 2000; i++) console.error('Exception in thread "t" E' + i);`;
  expect((await verdictFor(code)).warnings).toHaveLength(8);
});

test('whatever is read from any lines is one piece of them (seed 1)', () => {
  const starts = [
    'Exception in callback ',
    'Exception in thread "a" ',
    '  File "a", line 1',
    'E: ',
    '\tat ',
    "thread 'a' panicked at ",
  ];
  const line = fc.tuple(fc.constantFrom(...starts), fc.string()).map((parts) => parts.join(''));
  const property = fc.property(fc.array(line, { minLength: 1 }), (lines) => {
    const { error = '' } = exceptionIn(lines) ?? {};
    return lines.some((one) => one.includes(error));
  });
  fc.assert(property, { seed: 1, numRuns: 300 });
});
