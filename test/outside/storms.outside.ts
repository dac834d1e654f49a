/** Storms between programs end early, although they have few events. Busy programs pass. */
import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';

const folder = temporaryFolder();

/** Runs the code as the programs a and b, each of which knows the other as `peer`. */
async function verdictOf(name: string, code: string, command = ['run', '--no-trace']) {
  writeFileSync(`${folder}/${name}.cjs`, `const peer = process.argv[2];\n${code}`);
  const program = (peer: string) => `{ run: ./${name}.cjs, args: [${peer}] }`;
  const path = `${folder}/${name}.yaml`;
  writeFileSync(path, `programs: { a: ${program('b')}, b: ${program('a')} }\nduration: 20s\n`);
  const { out } = await cli([...command, path, '--seed', '1', '--json']);
  return JSON.parse(out).verdict;
}

/** b sends `first`. Both answer each line as `answer` says. */
const lines = (first: string, answer: string) => `const net = require('node:net');
  const talk = (socket) => require('node:readline').createInterface({ input: socket })
    .on('error', () => {}).on('line', (line) => { ${answer} });
  if (peer === 'b') net.createServer(talk).listen(7000);
  else setTimeout(() => { const socket = net.connect(7000, peer); talk(socket); ${first} }, 100);`;

/** `tell` sends a message over a new connection, and `answer` handles one. */
const calls = (first: string, answer: string) => `const net = require('node:net');
  const tell = (text) => net.connect(7000, peer).end(text).resume();
  net.createServer((socket) => socket.on('data', (data) => { ${answer} })).listen(7000);
  setTimeout(() => { ${first} }, 100);`;

const error = "socket.write('ERR what\\n');";

test.each([
  ['lines', lines(error, error + error), /ever more writes[^]*ERR what/],
  ['calls', calls("tell('ERR what')", "tell('ERR what'); tell('ERR what');"), /multiply[^]*ERR/],
])('%s that are answered twice are a storm', async (name, code, text) => {
  const { reasons } = await verdictOf(name, code);
  expect(reasons).toMatchObject([{ code: 'storm', message: expect.stringMatching(text) }]);
});

test('a search ends with the same reason', async () => {
  const search = ['search', '--jobs', '1', '--runs', '8', '--out', `${folder}/out/`];
  const { reasons } = await verdictOf('searched', lines(error, error + error), search);
  expect(reasons).toMatchObject([{ code: 'storm' }]);
});

test.each([
  [
    'pipeline',
    lines(
      "for (let i = 0; i < 20_000; i++) socket.write('PING\\n');",
      "if (line === 'PING') socket.write('PONG\\n');",
    ),
  ],
  [
    'burst',
    calls(
      "if (peer === 'a') for (let i = 0; i < 1100; i++) tell('PING');",
      "if (peer === 'b') tell('PONG');",
    ),
  ],
])('a %s is no storm', async (name, code) => {
  expect(await verdictOf(name, code)).toMatchObject({ outcome: 'passed' });
});
