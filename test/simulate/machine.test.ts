/**
 * The `machine` option: harsh behaviours are chosen at random, shrunk, named, saved and disabled.
 */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { simulate, type SimulateOptions } from '../../sim/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { runPrograms } from '../programs/run-programs.ts';
import { slow } from '../helpers/slow.ts';
import { savedFiles } from '../helpers/saved-files.ts';

const folder = temporaryFolder();
const saved: string[] = [];
afterAll(() => {
  for (const stem of saved) {
    for (const ending of ['yaml', 'msgpack', 'html']) rmSync(`${stem}.${ending}`, { force: true });
  }
});

function file(name: string, text: string): string {
  writeFileSync(`${folder}/${name}`, text);
  return `${folder}/${name}`;
}

const client = file(
  'client.mjs',
  `import { connect } from 'node:net';
  let n = 0;
  const socket = connect(80, 'server', () => socket.write('{"n":0}\\r\\n'));
  socket.on('data', () => ++n < 20 && socket.write(JSON.stringify({ n }) + '\\r\\n'));`,
);
const server = (name: string, read: string) =>
  file(
    `${name}.mjs`,
    `import { createServer } from 'node:net';
    import { createInterface } from 'node:readline';
    createServer((socket) => {
      const answer = (text) => {
        const { n } = JSON.parse(text);
        if (n === Number(process.env.FAIL_AT)) throw new Error('a bug of its own');
        socket.write('k');
      };
      ${read};
    }).listen(80);`,
  );
const byChunk = server('by-chunk', `socket.on('data', answer)`);
const byLine = server('by-line', `createInterface({ input: socket }).on('line', answer)`);

/** The report and the path of its files; null: the test passes. */
async function failure(run: string, more: Partial<SimulateOptions> = {}, env = {}) {
  const programs = { server: { run, env }, client: { run: client } };
  const options = { programs, faults: [], runs: 8, seed: 1, time: '100s', ...more };
  const text = await simulate(options).then(
    () => null,
    (error: Error) => error.message,
  );
  const { stem } = savedFiles(text ?? '');
  if (stem !== '') saved.push(stem);
  return text === null ? null : { text, stem };
}

slow('a server that parses each chunk fails with one split, which replays', async () => {
  const found = await failure(byChunk);
  expect(found?.text).toContain('SyntaxError');
  expect(found?.text.match(/Needs .*/g)).toEqual([
    expect.stringMatching(/^Needs split_writes: server: \d+ bytes from client arrived in two/),
  ]);
  expect(await cli(['replay', `${found?.stem}.msgpack`])).toMatchObject({ code: 0 });
  const again = await cli(['run', `${found?.stem}.yaml`, '--no-trace', '--no-html']);
  expect(again.out).toContain('SyntaxError');
});

slow('a server that reads lines passes', async () => {
  expect(await failure(byLine, { machine: { split_writes: true } })).toBeNull();
});

slow.each(['mild', { split_writes: false }] as const)('machine: %j hides it', async (machine) => {
  expect(await failure(byChunk, { machine })).toBeNull();
});

slow('a failure that needs no split is saved with a mild machine', async () => {
  const found = await failure(byLine, { machine: { split_writes: true } }, { FAIL_AT: 15 });
  expect(found?.text).toContain('a bug of its own');
  expect(found?.text).not.toContain('Needs');
  expect(readFileSync(`${found?.stem}.yaml`, 'utf8')).toContain('machine: mild');
});

test.each([
  ['kind', /harsh/],
  [{ split_write: false }, /split_writes/],
  [{ split_writes: { sever: [1] } }, /there is no host "sever"/],
])('machine: %j is refused', async (machine, why) => {
  await expect(runPrograms({ server: '' }, { machine })).rejects.toThrow(why);
});
