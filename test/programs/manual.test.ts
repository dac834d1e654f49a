/** Runs the examples of the manual's pages on programs as they are written. */
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { runFile, runPrograms } from './run-programs.ts';
import { slow } from '../helpers/slow.ts';
import { blocks } from '../readme/blocks.ts';

const folder = temporaryFolder();
const [scenario = ''] = blocks('docs/programs.md', 'yaml');
const [login = '', rules = '', client = ''] = blocks('docs/programs.md', 'ts');

/** Saves an example as a module, and returns its path. */
function saved(name: string, code = ''): string {
  writeFileSync(join(folder, name), code);
  return join(folder, name);
}

slow('the scenario breaks the rule of the page (seed 7)', async () => {
  writeFileSync(`${folder}/rules.ts`, rules);
  const text = scenario.replace('./worker.ts', resolve('scenarios/programs/lock/worker.ts'));
  const { violation } = await runFile(text, `${folder}/lock.yaml`, '7');
  expect(violation).toBe('the rule "one holder" returned false');
});

test('the operations find a store that keeps nothing', async () => {
  const store = "require('http').createServer((_, answer) => answer.end()).listen(80);";
  expect((await runPrograms({ store, client })).violation).toContain('read nothing from key x');
});

slow('the client signs up once, and then sends its token', async () => {
  const api = `require('http').createServer(({ url, headers }, answer) => {
    console.log(url, headers.authorization);
    answer.setHeader('content-type', 'application/json').end('{"token":"t"}');
  }).listen(3000);`;
  saved('api.cjs', api);
  saved('login.ts', login);
  const keys = { programs: { api: { run: './api.cjs' } }, client: './login.ts', clients: 1 };
  const { said } = await runFile(JSON.stringify(keys), join(folder, 'login.yaml'), '1');
  expect(said.slice(0, 3)).toEqual([
    'api: /signup undefined',
    'api: /links Bearer t',
    'api: /links Bearer t',
  ]);
});

slow('the printed lines record an operation', async () => {
  const lines = JSON.stringify(blocks('docs/your-raft.md', 'text').join(''));
  saved('lines.mjs', `process.stderr.write(${lines});`);
  const file = saved('lines.yaml', '{ program: ./lines.mjs, seed: 1 }');
  const { out } = await cli([file, '--json', '--no-trace']);
  expect(JSON.parse(out).covered.operations).toEqual({ ok: 1 });
});

slow("a report has the text of `describe` and the rule's own key", async () => {
  saved('describe.mjs', blocks('docs/programs.md', 'js')[0]);
  saved('keys.mjs', blocks('docs/saved-failures.md', 'js')[0]);
  saved(
    'app.mjs',
    `import { createSocket } from 'node:dgram';
    import { observe } from 'schism/observe';
    const socket = createSocket('udp4', () => observe({ lost: ['ada'], doubled: [] })).bind(7000);
    if (process.env.TO) socket.send(Buffer.from([1, 0, 0, 0, 3]), 7000, process.env.TO);`,
  );
  const programs = { app: { run: './app.mjs' }, peer: { run: './app.mjs', env: { TO: 'app' } } };
  const keys = { programs, always: './keys.mjs', describe: './describe.mjs', seed: 1 };
  const { out } = await cli([saved('keys.yaml', JSON.stringify(keys)), '--json', '--out', folder]);
  expect(out).toContain('Vote term=3');
  expect(out).toContain('"key":"lost order"');
});
