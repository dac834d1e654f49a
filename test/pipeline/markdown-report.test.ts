/** The Markdown report and the log file beside a trace. Every run has seed 1. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { codeBlock, codeSpan } from '../../sim/report/markdown/text.ts';
import { maskSecrets } from '../../sim/support/io/index.ts';
import { cli, cliProcess, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const at = (name: string) => join(folder, name);
const read = (name: string) => readFileSync(at(name), 'utf8');

const BUY = "await (await fetch('http://api/buy')).text(); ";

/** A client whose code ends with `rest`, and its server. Returns the scenario's path. */
function scenario(name: string, rest: string): string {
  writeFileSync(
    at('api.cjs'),
    "require('http').createServer((_, out) => out.end('sold')).listen(80); console.log('up');",
  );
  writeFileSync(at(`${name}.mjs`), BUY + rest);
  const app = {
    run: `./${name}.mjs`,
    args: ['--password', 'open-sesame'],
    env: { API_TOKEN: 'tok-4f9a7c21', MODE: 'fast' },
  };
  const programs = { api: { run: './api.cjs' }, app };
  const all = { name, programs, faults: {}, machine: 'mild', duration: '2s', seed: 1 };
  writeFileSync(at(`${name}.yaml`), JSON.stringify(all));
  return at(`${name}.yaml`);
}

test('backticks do not end a code block or a code span', () => {
  expect(codeBlock('````\n# @all', 100)).toBe('`````text\n````\n# @all\n`````');
  expect(codeSpan('`a`\n\n<b>')).toBe('`` `a`  <b> ``');
});

test('a long block keeps both ends, and counts the rest', () => {
  const lines = Array.from({ length: 90 }, (_, i) => `${i + 10}`);
  expect(codeBlock(lines.join('\n'), 12)).toBe('```text\n10\n11\n… 86 more\n98\n99\n```');
});

test('a secret is masked in the single quotes of YAML and of Python', () => {
  const written = String.raw`'it''s "my\own"', 'it\'s "my\\own"'`;
  expect(maskSecrets(written, [String.raw`it's "my\own"`])).toBe("'***', '***'");
});

slow('the command line of a Maelstrom node has its file and its arguments', async () => {
  writeFileSync(at('echo.mjs'), 'throw 1');
  const maelstrom = { bin: './echo.mjs', args: ['--fast'], workload: 'echo', node_count: 2 };
  writeFileSync(at('echo.yaml'), JSON.stringify({ maelstrom, seed: 1 }));
  await cli(['run', at('echo.yaml'), '--out', at('echo.msgpack'), '--no-html']);
  expect(read('echo.md')).toMatch(/```sh\n# n0, n1\n\S*echo\.mjs --fast\n```/);
});

const commands = {
  run: ['run', '--out'],
  runs: ['run', '--runs', '1', '--jobs', '1', '--out'],
  search: ['search', '--runs', '2', '--jobs', '1', '--out'],
  campaign: ['campaign', 'start', '--seed', '1', '--runs', '2', '--jobs', '1', '--store'],
};

for (const [name, command] of Object.entries(commands)) {
  slow(`${name} writes a report and a log, without secrets or control characters`, async () => {
    const file = scenario(
      name,
      `console.log('\\x1b[31mred\\x07\\u202e', process.env.API_TOKEN, process.argv[3]);
       throw new Error('no stock \\x1b[2J');`,
    );
    // This process may already know the secrets from another test.
    const { code, out, err } = cliProcess([...command, `${at(name)}/`, file]);
    expect(code, err).toBe(1);
    const files = readdirSync(at(name), { recursive: true, encoding: 'utf8' });
    const trace = join(name, files.find((one) => one.endsWith('.msgpack')) ?? '');
    const report = read(trace.replace(/msgpack$/, 'md'));
    const log = read(trace.replace(/msgpack$/, 'log.txt'));
    expect(report).toMatch(/^# Violation of `programs\/.*\n\nThe rule: [^]*no stock/);
    expect(report).toMatch(/MODE=fast[^#]*--password[\s\\]+'\*\*\*'/);
    expect(report).toMatch(/Requests and replies[^<]*<[^<]*app → api GET \/buy: 200 .*sold/);
    expect(report).toContain(`${trace} --lenient`);
    expect(log).toMatch(/\dms {2}api \| up\n[^]*GET \/buy[^]*\dms {2}app \| red +\*\*\* \*\*\*\n/);
    expect(report + log).not.toMatch(/sesame|4f9a7c21/);
    const replayed = await cli(['replay', at(trace), '--prints']);
    expect(report + log + out + replayed.out).not.toMatch(/[^\P{Cc}\n]|\p{Bidi_Control}/u);
  });
}

slow('a flooded log keeps both ends, and the report still fits into an issue', async () => {
  const flood = "for (let i = 0; i < 9000; i++) console.log(i, 'x'.repeat(900)); process.exit(1);";
  await cli(['run', scenario('flood', flood), '--out', at('flood.msgpack'), '--no-html']);
  const log = read('flood.log.txt');
  const omitted = Number(/… (\d+) lines omitted/.exec(log)?.[1]);
  expect(log.match(/app \| \d+ x/g)).toHaveLength(9000 - omitted);
  expect(log.length).toBeLessThan(4_100_000);
  expect(read('flood.md')).toContain('app | 8999 x');
  expect(read('flood.md').length).toBeLessThan(65_536);
});

slow("a user's document with the name of the trace stays", async () => {
  writeFileSync(at('notes.md'), 'mine');
  const { err } = await cli(['run', scenario('notes', 'throw 1'), '--out', at('notes.msgpack')]);
  expect(read('notes.md')).toBe('mine');
  expect(err).toContain('it is not a file that Schism has written');
});

slow(
  '--lenient --prints shows a new print, whether or not the failure is still there',
  async () => {
    await cli(['run', scenario('edited', 'throw 1'), '--out', at('edited.msgpack'), '--no-html']);
    for (const [rest, code] of [
      ['throw 1', 1],
      ['', 0],
    ] as const) {
      writeFileSync(at('edited.mjs'), `${BUY}console.log('stock is', 6 * 7); ${rest}`);
      const again = cliProcess([
        'replay',
        at('edited.msgpack'),
        '--lenient',
        '--prints',
        '--allow-outside',
      ]);
      expect(again).toMatchObject({ code, out: expect.stringContaining('app | stock is 42') });
    }
  },
);
