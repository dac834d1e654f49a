/** Features of Node that common services need, compared with plain Node. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { simulate } from '../../../sim/index.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { runFile } from '../run-programs.ts';
import { needsLinux } from '../../helpers/needs.ts';

const folder = temporaryFolder();

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

async function expectAsInNode(file: string, env = {}): Promise<void> {
  const programs = { one: { run: `./${file}`, env } };
  const scenario = JSON.stringify({ name: file, programs, duration: '1s' });
  const { said } = await runFile(scenario, join(folder, 'test.yaml'), '1');
  const real = execFileSync(process.execPath, [file], { cwd: folder, env, encoding: 'utf8' });
  expect(said.map((line) => line.replace('one: ', ''))).toEqual(real.trimEnd().split('\n'));
}

test('fs.watch reports the changes in a folder', async () => {
  needsLinux();
  write({
    'texts/deep/a': '',
    'watch.cjs': `
      const fs = require('fs');
      const watcher = fs.watch('texts', (kind, name) => {
        console.log(kind, name);
        if (name === 'last') watcher.close();
      });
      try { fs.watch('absent'); } catch (error) { console.log(error.code); }
      fs.writeFileSync('texts/deep/a', 'unseen');
      fs.writeFileSync('texts/new', 'text');
      fs.renameSync('texts/new', 'texts/moved');
      fs.mkdirSync('texts/last');`,
  });
  await expectAsInNode('watch.cjs');
});

test('NODE_PATH and a hook find modules, and an optional one may be absent', async () => {
  write({
    'package.json': '{ "scripts": { "start": "NODE_PATH=lib node aliases.js" } }',
    'lib/first.js': 'module.exports = 1;',
    '.secondrc': 'module.exports = 2;',
    'aliases.js': `const Module = require('module'), real = Module._resolveFilename;
Module._resolveFilename = (name, ...rest) => real(name.replace('@/', __dirname + '/'), ...rest);
if (process.env.DEVELOPMENT) require('not-installed');
console.log(require('first'), require('@/.secondrc'));`,
  });
  await expectAsInNode('aliases.js', { NODE_PATH: 'lib' });
});

test('storages and channels keep their contexts apart', async () => {
  write({
    'stores.cjs': `
      const { AsyncLocalStorage } = require('async_hooks');
      const channel = require('diagnostics_channel').channel('stores');
      const [a, b] = [new AsyncLocalStorage(), new AsyncLocalStorage()];
      const print = () => console.log(a.getStore(), b.getStore(), channel.hasSubscribers);
      a.run(1, () => b.run(2, () => { setTimeout(print, 1); a.exit(print); }));
      a.run(3, () => b.enterWith(4));
      print();
      channel.bindStore(a, (n) => n * 2);
      channel.runStores(5, print);
      channel.unbindStore(a);`,
  });
  await expectAsInNode('stores.cjs');
});

test('one message names the unsupported imports of all programs', async () => {
  write({
    'node_modules/tedious/index.js': `exports.open = () => require('net').connect(1433, 'db');`,
    'node_modules/orm/index.js': `exports.optional = () => require('kafkajs');`,
    'node_modules/kafkajs/index.js': '',
    'api.cjs': `require('orm');\nrequire('tedious').open();`,
    'job.cjs': `exports.later = () => require('node:child_process').exec('true');`,
  });
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  const programs = { api: { run: `${folder}/api.cjs` }, job: { run: `${folder}/job.cjs` } };
  const error = await simulate({ programs, runs: 1, seed: 1 }).then(String, String);
  expect(error).toContain('inconclusive: api needs');
  for (const text of [error, String(warn.mock.calls[0])]) {
    expect(text).toContain('api, api.cjs:2: tedious needs SQL Server, which is not supported: run');
    expect(text).toContain('job, job.cjs:1: child_process cannot run in the simulated Node.js');
    expect(text).not.toContain('kafkajs');
  }
  warn.mockRestore();
});
