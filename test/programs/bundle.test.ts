/** Code is loaded as Node loads it: the same files print the same in Node and in a simulation. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect } from 'vitest';
import { runFile } from './run-programs.ts';
import { slow } from '../helpers/slow.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bundle-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

/** What a file prints in a simulation. */
async function simulated(file: string): Promise<readonly string[]> {
  const programs = { one: { run: `./${file}` } };
  const scenario = { name: 'one program of a test', programs, duration: '1s' };
  const { said, violation } = await runFile(
    JSON.stringify(scenario),
    join(folder, 'test.yaml'),
    '1',
  );
  expect(violation).toBe(null);
  return said.map((line) => line.replace(/^one: /, ''));
}
const inNode = (file: string) =>
  execFileSync(process.execPath, ['--no-warnings', file], { cwd: folder, encoding: 'utf8' })
    .trimEnd()
    .split('\n');

const manifest = (exports: unknown, type = 'commonjs') => JSON.stringify({ exports, type });
const packages = {
  'node_modules/plain/package.json': manifest('./index.js'),
  'node_modules/plain/index.js': `exports.name = 'plain'; exports.list = [1];`,
  'node_modules/transpiled/package.json': manifest('./index.js'),
  'node_modules/transpiled/index.js': `
    Object.defineProperty(exports, '__esModule', { value: true });
    exports.default = 'the default'; exports.name = 'transpiled';`,
  'node_modules/modern/package.json': manifest('./index.mjs'),
  'node_modules/modern/index.mjs': `export default 'the default'; export const name = 'modern';`,
  'node_modules/dual/package.json': manifest({ import: './index.mjs', require: './index.cjs' }),
  'node_modules/dual/index.mjs': `import own from './index.cjs';
    export default own; export const name = own.name + ' by import';`,
  'node_modules/dual/index.cjs': `module.exports = { name: 'dual' };`,
};
const names = ['plain', 'transpiled', 'modern', 'dual'];

slow.each(names)('an ES module imports the default and the names of a %s package', async (name) => {
  write({
    ...packages,
    'main.mjs': `
      import whole, { name } from '${name}';
      import * as all from '${name}';
      const later = await import('${name}');
      console.log(JSON.stringify([whole, name, all.default, all.name,
        later.default, later.name]));`,
  });
  expect(await simulated('main.mjs')).toEqual(inNode('main.mjs'));
});

slow.each(['plain', 'transpiled', 'dual'])('CommonJS requires a %s package', async (name) => {
  write({
    ...packages,
    'main.cjs': `
      const whole = require('${name}');
      console.log(JSON.stringify(whole), whole.name, whole.default);
      import('${name}').then(({ name }) => console.log(name));`,
  });
  expect(await simulated('main.cjs')).toEqual(inNode('main.cjs'));
});

slow('files get their own __dirname, whatever variables they declare', async () => {
  write({
    'node_modules/shadow/package.json': manifest('./index.mjs', 'module'),
    'node_modules/shadow/index.mjs': `
      export async function load() {
        var require = 'my own';
        const { createRequire } = await import('node:module');
        return [require, typeof createRequire];
      }`,
    'data.json': '{ "answer": 42 }',
    'old.cjs': `'use strict';
      module.exports = ["a __dirname and an import.meta in a text",
        __dirname, __filename, this === module.exports];`,
    'main.mjs': `
      import { readFileSync } from 'node:fs';
      import { createRequire } from 'node:module';
      import { dirname } from 'node:path';
      import { fileURLToPath } from 'node:url';
      import { load } from 'shadow';
      import old from './old.cjs';
      const require = createRequire(import.meta.url);
      const __dirname = dirname(fileURLToPath(import.meta.url));
      const read = readFileSync(new URL('./data.json', import.meta.url), 'utf8');
      const { url } = import.meta;
      console.log(JSON.stringify([require('./data.json'), JSON.parse(read), await load(), old]));
      console.log(__dirname, url, import.meta.resolve('./old.cjs'));`,
  });
  const real = inNode('main.mjs').map((line) => line.replaceAll(folder, '/app'));
  expect(await simulated('main.mjs')).toEqual(real);
});

slow('a package may define globals and lack optional dependencies', async () => {
  write({
    'node_modules/polyfill/package.json': manifest('./index.js'),
    'node_modules/polyfill/index.js': `
      try { require('./faster.node'); } catch {}
      globalThis.polyfilled = { by: 'polyfill' };
      exports.more = () => import('not-installed')
        .catch(({ code }) => /MODULE_NOT_FOUND/.test(code));`,
    'main.mjs': `
      import { more } from 'polyfill';
      console.log(polyfilled.by, await more());`,
  });
  expect(await simulated('main.mjs')).toEqual(inNode('main.mjs'));
});

slow('decorator metadata needs TypeScript, and the error names it if it is missing', async () => {
  write({
    'tsconfig.json': `{
      "compilerOptions": {
        "experimentalDecorators": true,
        "emitDecoratorMetadata": true
      }
    }`,
    'main.ts': `
      const mark = (kind: unknown) => void kind;
      @mark
      class Marked {}
      console.log(Marked.name);`,
  });
  await expect(simulated('main.ts')).rejects.toThrow(/npm install --save-dev typescript@5/);
});

slow('the paths of a tsconfig are resolved', async () => {
  write({
    'tsconfig.json': JSON.stringify({ compilerOptions: { paths: { '@lib/*': ['./lib/*'] } } }),
    'lib/greeting.ts': `export const greeting: string = 'hello';`,
    'main.ts': `import { greeting } from '@lib/greeting.ts'; console.log(greeting);`,
  });
  expect(await simulated('main.ts')).toEqual(['hello']);
});

slow('a compiled file that is named at run time loads the same modules as in Node', async () => {
  write({
    ...packages,
    'state.js': 'exports.names = [];',
    'late.js': `exports.up = () => require('./state').names.push(require('dual').name);`,
    'main.js': `
      require(require('path').resolve('late.js')).up();
      console.log(require('./state').names);`,
  });
  expect(await simulated('main.js')).toEqual(inNode('main.js'));
});

slow('a file that is resolved at run time is the same module as in static imports', async () => {
  write({
    ...packages,
    'package.json': '{}',
    'src/state.js': `exports.routes = []; sloppy = 010;`,
    'src/routes/a.js': `require('../state').routes.push('a', require.main === module);`,
    'src/routes/b.mjs': `import state from '../state.js'; state.routes.push('b');`,
    'src/main.js': `
      const { routes } = require('./state');
      const [a, b] = require('fs').readdirSync('src/routes');
      require(require('path').join(__dirname, 'routes', a));
      const name = process.env.ENGINE ?? 'plain';
      import(require('url').pathToFileURL('src/routes/' + b)).then(() =>
        console.log(routes, require(name), require.main === module, sloppy));`,
  });
  expect(await simulated('src/main.js')).toEqual(inNode('src/main.js'));
});

slow.each(['', 'await 0;'])('modules keep order, names and live bindings: "%s"', async (top) => {
  write({
    'node_modules/first/index.js': `console.log('first');`,
    'count.mjs': `export let count = 0; export const add = () => count++;`,
    'late.mjs': `${top} console.log('late'); export * from './count.mjs';
      export class Same { static made = () => new Same(); }`,
    'main.mjs': `
      console.log('main');
      import 'first';
      import { add, count, Same as Other } from './late.mjs';
      import { env } from 'node:process';
      class Same {}
      add();
      console.log(count, Same.name, Other.name, typeof env);`,
  });
  expect(await simulated('main.mjs')).toEqual(inNode('main.mjs'));
});

slow('a decorated class keeps its name, and an import() in a string loads', async () => {
  write({
    'user.mjs': `let User = class User {}; User = ((same) => same)(User); export { User };`,
    'plain.cjs': `exports.one = 1;`,
    'main.cjs': `
      const url = (name) => require('url').pathToFileURL(__dirname + name).href;
      const load = Function('return (name) => import(name)')();
      const imports = [load(url('/user.mjs')), eval('import("./user.mjs")')];
      imports.push(new Function('name', 'return import(name)')('./plain.cjs'));
      Promise.all(imports).then(([a, b, c]) =>
        console.log(a.User.name, a === b, c.one, c.default));`,
  });
  expect(await simulated('main.cjs')).toEqual(inNode('main.cjs'));
});

slow('packages of a workspace and of pnpm find their dependencies and their files', async () => {
  const store = 'node_modules/.pnpm/outer@1/node_modules';
  const reading = `module.exports = require('fs').readFileSync(__dirname + '/word', 'utf8');`;
  write({
    [`${store}/outer/index.js`]: `module.exports = require(['inner'][0]);`,
    [`${store}/inner/index.js`]: reading,
    [`${store}/inner/word`]: 'stored',
    'lib/package.json': '{ "name": "lib" }',
    'lib/index.js': reading,
    'lib/word': 'linked',
    'api/package.json': '{}',
    'api/node_modules/.keep': '',
    'api/main.js': `console.log(require('outer'), require('lib'));`,
  });
  symlinkSync(join(folder, store, 'outer'), join(folder, 'api/node_modules/outer'));
  symlinkSync(join(folder, 'lib'), join(folder, 'api/node_modules/lib'));
  expect(await simulated('api/main.js')).toEqual(['stored linked']);
});

slow('an unresolved import leaks no real path into the run', async () => {
  write({
    'main.mjs': `
      import { createRequire } from 'node:module';
      try { createRequire(import.meta.url).resolve('absent'); }
      catch ({ code, message }) { console.log(code, JSON.stringify(message)); }`,
  });
  expect(await simulated('main.mjs')).toEqual(
    inNode('main.mjs').map((line) => line.replaceAll(folder, '/app')),
  );
});

slow('stacks of two programs show their own lines, even with the same file name', async () => {
  for (const [name, space] of Object.entries({ a: '', b: '\n\n' })) {
    write({
      [`${name}/node_modules/p/index.js`]: `${space}export const here = () => new Error().stack;`,
      [`${name}/main.ts`]: `${space}import { here } from 'p';\nconsole.log(here());`,
    });
  }
  const programs = { a: { run: './a/main.ts' }, b: { run: './b/main.ts' } };
  const text = JSON.stringify({ name: 'two projects of a test', programs, duration: '1s' });
  const { said } = await runFile(text, join(folder, 'test.yaml'), '1');
  expect(said.map((stack) => stack.match(/[\w/.]+:\d+/g))).toEqual([
    ['node_modules/p/index.js:1', 'main.ts:2'],
    ['node_modules/p/index.js:3', 'main.ts:4'],
  ]);
});

slow('a syntax error and a missing package are reported with file and line', async () => {
  write({
    'src/wrong.ts': `\nconst a = ;`,
    'src/missing.ts': `import 'no-such-package';`,
  });
  await expect(simulated('src/wrong.ts')).rejects.toThrow(/^src\/wrong\.ts:2:11: Unexpected ";"/);
  await expect(simulated('src/missing.ts')).rejects.toThrow(
    /^src\/missing\.ts:1:8: Could not resolve "no-such-package"/,
  );
});

slow('a file that a computed name could load may lack its package', async () => {
  write({
    'stores/memory.js': `module.exports = 'memory';`,
    'stores/cloud.js': `require('absent');\nrequire('./gone.js');`,
    'package.json': '{}',
    'main.js': `for (const name of ['memory', 'cloud'])
      try { console.log(require('./stores/' + name)); } catch ({ code }) { console.log(code); }`,
    'direct.js': `require('./stores/cloud.js');`,
  });
  expect(await simulated('main.js')).toEqual(inNode('main.js'));
  await expect(simulated('direct.js')).rejects.toThrow('Could not resolve "absent"');
});

const SHEBANG = '#!/usr/bin/env node\n';
slow.each([
  ['bin/www', 'commonjs', `require('./other'); console.log(require.main === module);`],
  ['bin/www.cjs', 'module', `console.log(typeof require);`],
  ['bin/www.mjs', 'module', `import './other'; console.log(typeof import.meta.url);`],
  ['bin/www', 'module', `import './other'; await 0; console.log(typeof import.meta.url);`],
])('%s of type %s starts with a #! line, and keeps its line numbers', async (file, type, text) => {
  const line = `console.log(/www[.a-z]*:(\\d+)/.exec(new Error().stack)[1]);`;
  write({
    'package.json': JSON.stringify({ type }),
    'bin/other': `${SHEBANG}console.log('other');`,
    [file]: `${SHEBANG}${text}\n${line}`,
  });
  expect(await simulated(file)).toEqual(inNode(file));
});

slow.each(['', 'await 0;'])('JSON is imported with attributes: %s', async (waiting) => {
  write({
    'a.json': '{ "default": 1, "port": 80 }',
    'b.json': '[1, 2]',
    'main.mjs': `
      import a from './a.json' with { type: 'json' };
      ${waiting}
      import('./b.json', { with: { type: 'json' } })
        .then((b) => console.log(JSON.stringify([a, b.default])));`,
  });
  expect(await simulated('main.mjs')).toEqual(inNode('main.mjs'));
});
