/** Which files the plugin for Vitest takes for the dependencies of a test. */
import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { dependenciesOf } from '../../sim/frontends/vitest/dependencies.ts';
import { Imports } from '../../sim/frontends/vitest/imports.ts';
import { matching } from '../../sim/frontends/vitest/named-files.ts';
import { writeWhole } from '../../sim/support/io/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const root = realpathSync(temporaryFolder());
const FILES = {
  'package.json': '{ "scripts": { "start": "node src/app.ts" } }',
  'tsconfig.json': '{ "compilerOptions": { "paths": { "@/*": ["./src/*"] } } }',
  'compose.yaml': 'services: { api: { build: . } }',
  Dockerfile: 'FROM node:22\nWORKDIR /app\nCOPY . .\nCMD ["npm", "start"]',
  'src/app.ts': "import { price } from '@/price.js'; await price(1 as number);",
  'src/price.ts': "export { price } from './old.cjs';",
  'src/old.cjs': "exports.price = require('./tax');",
  'src/tax.js': "module.exports = () => require('fs').readFileSync(__dirname + '/tax.lua');",
  'src/tax.lua': '',
  'src/other.js': 'read(`${id}.json`);',
  'src/broken.js': "import './deleted.js';",
  'src/server.py': '',
  'sql/1.sql': '',
  'test/report.json': '{}',
  'test/shared.ts': "export const programs = { app: { run: '../src/app.ts' } };",
  'test/class.yaml': 'protocol: ../src/app.ts',
};
for (const [name, text] of Object.entries(FILES)) writeWhole(join(root, name), 'new file', text);

const imports = new Imports(async (name) => name.replace('~', join(root, 'test')));
let count = 0;

async function read(code: string) {
  const file = join(root, `test/${count++}.test.ts`);
  writeWhole(file, 'new file', `import 'schism';\n${code}`);
  const used = (await dependenciesOf(file, root, imports)) ?? expect.fail('it uses Schism');
  const files = Object.keys(FILES).filter((name) => used.files.has(join(root, name)));
  return { files, isComplete: used.isComplete };
}

slow.each([
  "simulate({ programs: { app: { run: '../src/app.ts' } } })",
  "program<{ n: number }>('../src/app.ts')",
  "simulate({ programs: { app: program('npm start', { cwd: '..' }) } })",
  "subject({ protocol: './src/app.ts' })",
  "search('./class.yaml')",
  "import { programs } from './shared'; simulate({ programs })",
  "import { programs } from '~/shared.ts'; simulate({ programs })",
  "const top = path.join(import.meta.dirname, '..'); program(join(top, 'src', 'app.ts'))",
  'names.map((name) => ({ run: `../src/${name}.ts` }))',
  "simulate({ programs: { app: { run: 'npm start', cwd: '..' } } })",
  "simulate({ compose: '../compose.yaml' })",
  "simulate({ compose: { file: ['../compose.yaml'] } })",
])('a program and all that it loads are found in: %s', async (code) => {
  const { files, isComplete } = await read(code);
  const loaded = ['app.ts', 'price.ts', 'old.cjs', 'tax.js', 'tax.lua'];
  expect(files.filter((name) => name.startsWith('src/'))).toEqual(
    loaded.map((name) => `src/${name}`),
  );
  expect(isComplete).toBe(true);
});

test('watch mode sees a folder of SQL, and not what the test writes', async () => {
  const code = "postgres({ schema: '../sql' }); save('./report.json', { out: '../src' })";
  expect(await read(code)).toEqual({ files: ['sql/1.sql'], isComplete: true });
});

slow.each(['../src/server.py', '../src/broken.js', '../src/deleted.js', 'make serve'])(
  'the sources of %s are unknown',
  async (run) => {
    expect(await read(`use({ run: '${run}' })`)).toMatchObject({ isComplete: false });
    expect(await read(`program('${run}')`)).toMatchObject({ isComplete: false });
  },
);

test('watch mode ignores a report that a computed name of a program matches', async () => {
  expect((await read("program('../src/other.js')")).files).not.toContain('test/report.json');
});

test('a test without Schism is left to Vitest', async () => {
  expect(await dependenciesOf(join(root, 'test/shared.ts'), root, imports)).toBeNull();
});

const bracketed = join(temporaryFolder(), '[work]');

test('packages and outputs are no sources, also below a folder with brackets', () => {
  const names = ['src/a.js', 'node_modules/b/b.js', 'src/out/c.js'];
  for (const name of names) writeWhole(join(bracketed, name), 'new file', '');
  expect(matching(['**/*.js'], bracketed)).toEqual([join(bracketed, 'src/a.js')]);
});
