/** Every entry point lays out a failure alike, and a test runner prints it folded. */
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, onTestFinished, test, vi } from 'vitest';
import { simulate } from '../../sim/index.ts';
import { noteText, printedMessage, reportError, wrapped } from '../../sim/support/io/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const out = join(folder, 'out/');
const run = join(folder, 'app.cjs');
const file = join(folder, 'app.yaml');
const SENTENCE =
  'the nightly report could not be delivered, because the mailbox of its reader is full';
writeFileSync(run, `setTimeout(() => { throw new Error('${SENTENCE}'); }, 50);`);
writeFileSync(file, '{ programs: { app: { run: ./app.cjs } }, duration: 1s, seed: 1 }');

const ORDER =
  /^✗ [^]* ms {2}[^]*\n {2}Found [^]*\n {2}Report .*\n {2}Check fix .*\n.*`known`:\n.*\n?$(?![^])/m;

const thrown = () =>
  reportError(
    (style) => noteText(SENTENCE, style),
    (message) => new Error(message),
  );

test('a runner prints folded lines, and `toThrow` still finds a whole sentence', () => {
  const error = thrown();
  const folded = `  ${SENTENCE.replace(' reader', '\n  reader')}`;
  expect(error.message).toContain(SENTENCE);
  expect(error.stack).toContain(folded);
  error.message = `in the shop:\n${error.message}`;
  expect(JSON.parse(JSON.stringify(error)).message).toBe(`in the shop:\n${folded}`);
});

test.each([4, 5, 6])('a fold at a double space leaves no space behind (%i columns)', (width) => {
  expect(wrapped('', 'sync  a.js:1', width)).toBe('sync\na.js:1\n');
});

test('without a runner, a pipe gets whole lines and a terminal its own width', () => {
  const { isTTY, columns } = process.stdout;
  onTestFinished(() => {
    Object.assign(process.stdout, { isTTY, columns });
    vi.unstubAllEnvs();
  });
  vi.stubEnv('VITEST', '');
  expect(thrown().stack).toContain(SENTENCE);
  Object.assign(process.stdout, { isTTY: true, columns: 60 });
  const folded = `  ${SENTENCE.replace(' the mailbox', '\n  the mailbox')}`;
  expect(printedMessage(thrown())).toBe(folded);
  expect(thrown().stack).toContain(folded);
});

slow.each([['run'], ['search', '-j1', '--runs', '1']])(
  '%s has one headline, and names its regression file',
  async (...command) => {
    const regressions = join(folder, command.join(''));
    const args = [...command, file, '--out', out, '--regressions', regressions];
    const first = await cli(args);
    expect((first.err + first.out).match(/✗/g)).toHaveLength(1);
    expect(first.out).toMatch(ORDER);
    const [kept = 'none'] = readdirSync(regressions);
    expect(first.out).not.toContain(kept);
    expect((await cli(args)).out).toContain(kept);
  },
);

slow('simulate has the same order in 80 columns, and names its regression file', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const regressions = join(folder, 'simulate');
  const options = { programs: { app: { run } }, faults: [], seed: 1, runs: 1, out, regressions };
  const error = await simulate(options).catch((caught: unknown) => caught);
  assert(error instanceof Error);
  expect(error.message).toMatch(ORDER);
  expect(error.stack).toContain(printedMessage(error));
  const rows = `Error: ${printedMessage(error)}`.split('\n');
  const isCopied = (row: string) => row.includes(folder) || /- \{|app\.cjs/.test(row);
  expect(rows.filter((row) => row.length > 80 && !isCopied(row))).toEqual([]);
  const [kept = 'none'] = readdirSync(regressions);
  await expect(simulate(options)).rejects.toThrow(kept);
});
