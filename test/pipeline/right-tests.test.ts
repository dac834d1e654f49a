/** Right programs and classes that come close to a finding, and must not fail. All use seed 1. */
import { mkdtempSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { simulate } from 'schism';
import { expect, onTestFinished, vi } from 'vitest';
import { moduleWith } from '../classes/project.ts';
import { cliProcess, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { writing } from './table/corrected-programs.ts';
import { brief, command, inFolder } from './table/results.ts';
import { APP, IDLE, run, search, write, writeScenario, type Files } from '../reasons/example.ts';

const root = temporaryFolder();
const inNewFolder = <T>(work: () => Promise<T>): Promise<T> =>
  inFolder(mkdtempSync(join(root, 'project-')), work);

interface Project {
  readonly fields: object;
  readonly files: Files;
}

function classWith(body: string, members = '', fields = {}): Project {
  return {
    fields: { protocol: './node.js', cluster_config: { nodes: 3 }, duration: '2s', ...fields },
    files: { 'node.js': moduleWith(body, members) },
  };
}

const stopsLater = classWith(
  `decisions.push(1);
  const stop = () => { throw new Error('the journal is closed'); };
  setTimeout(() => host.disk.write(1).catch(() => setTimeout(stop, 100)), 1500);`,
  '',
  { faults: [{ at: '1s', disk: { nodes: ['n1'], problem: 'failing' }, for: '1s' }] },
);
const tagsCommands = classWith(
  `const log = [];
  let commitIndex = 0;
  setTimeout(() => (commitIndex = 1), 200);
  const role = host.id === 'n1' ? 'leader' : 'follower';
  setTimeout(() => log.push({ term: 1, command: { n: 1, [Symbol('owner')]: host.id } }), 100);`,
  'observe: () => ({ role, term: 1, commitIndex, log })',
);

// prettier-ignore
slow.each([
  ['a read that always fails', writing('SET a 1', 'LLEN a'), 'write-invalid'],
  ['a poison message', writing('INCRBY a many'), 'write-invalid'],
  ['a poison key', writing('LPUSH b 1', 'SET a 1', 'LPUSH a 1'), 'write-invalid'],
])('%s is inconclusive', async (_, { fields, files }, code) => {
  expect(brief(await inNewFolder(run(fields, files)))).toBe(`inconclusive ${code}`);
});

slow.each([
  ['a stop at the tick after a failed write', stopsLater, 'stop-unexplained'],
  ['a tag in the commands of a Raft', tagsCommands, 'symbol-not-compared'],
])('%s is inconclusive', async (_, { fields, files }, code) => {
  expect(brief(await inNewFolder(run(fields, files)))).toBe(`inconclusive ${code}`);
});

slow('a refusal that is skipped is no gap', async () => {
  const { fields, files } = writing('INCRBY a many');
  const skipping = { ...fields, skip: ['programs/writes-are-valid'], strict: true };
  expect(brief(await inNewFolder(run(skipping, files)))).toBe('passed');
});

slow.each([
  ['harsh', 'failed'],
  [{ new_pids: false }, 'passed'],
  [{ new_pids: true }, 'failed'],
])('a container that relies on its pid, on the machine %j: %s', async (machine, outcome) => {
  const files = { 'app.cjs': `require('node:assert').equal(process.pid, 1); ${IDLE}` };
  const scenario = { ...APP, faults: ['kill'], machine };
  expect(await inNewFolder(search(6, scenario, files))).toMatchObject({ outcome });
});

slow.each([
  ['--max-failures 1', 'inconclusive guesses-unserved'],
  ['--strict /health', 'passed'],
])('try %s on a worker that mentions a path of another service: %s', async (words, expected) => {
  const verdict = await inNewFolder(() => {
    write({
      'package.json': '{ "scripts": { "start": "node app.js" } }',
      'app.js': `exports.publish = (api) => api.post('/events');
        const server = require('node:http').createServer(({ url }, response) => {
          response.writeHead(url === '/health' ? 200 : 404).end();
        }).listen(80);
        process.on('SIGTERM', () => server.close());`,
    });
    return command(['try', ...words.split(' '), '--seed', '1', '--runs', '4'], 'verdictDetails');
  });
  expect(brief(verdict)).toBe(expected);
});

slow('a script in a terminal matches a long message', async () => {
  const { isTTY, columns } = process.stdout;
  onTestFinished(() => {
    Object.assign(process.stdout, { isTTY, columns });
    vi.unstubAllEnvs();
  });
  vi.stubEnv('VITEST', '');
  Object.assign(process.stdout, { isTTY: true, columns: 60 });
  const sentence = 'the nightly report could not be delivered, because the mailbox is full';
  const failing = inNewFolder(() => {
    write({ 'app.cjs': `setTimeout(() => { throw new Error('${sentence}'); }, 50);` });
    const programs = { app: { run: resolve('app.cjs') } };
    return simulate({ programs, faults: [], seed: 1, runs: 1, out: root });
  });
  await expect(failing).rejects.toThrow(sentence);
});

slow.each([
  ['a silent start of 3 virtual seconds', '', 10],
  ['a start of a virtual minute that reports its steps', "console.log('migration', step);", 200],
])('--time does not end %s on a busy machine', async (_, report, stepMs) => {
  onTestFinished(() => void vi.unstubAllEnvs());
  const scenario = { ...APP, programs: { app: { run: './app.cjs', ready: { port: 80 } } } };
  const file = await inNewFolder(async () => {
    vi.stubEnv('NODE_OPTIONS', `--require ${JSON.stringify(resolve('clock.cjs'))}`);
    return writeScenario(scenario, {
      'clock.cjs': 'let nowMs = 0; performance.now = () => (nowMs += 100);',
      'app.cjs': `let step = 0;
        setInterval(() => {
          ${report}
          if (++step === 300) require('node:net').createServer().listen(80);
        }, ${stepMs});`,
    });
  });
  const flags = ['--time', '10s', '--runs', '1', '--jobs', '1', '--seed', '1', '-o', `${root}/`];
  const { code, out, err } = cliProcess(['run', file, ...flags]);
  expect(code, out + err).toBe(0);
});
