/** `require` loads an ES module as Node does. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { write } from '../reasons/example.ts';
import { runFile } from './run-programs.ts';

const folder = temporaryFolder();

const FILES = {
  'node_modules/chosen/package.json': '{ "type": "module", "exports": "./index.js" }',
  'node_modules/chosen/index.js': `const parse = () => 'required';
    export default 'imported'; export { parse as 'module.exports' };`,
  'node_modules/dual/package.json': JSON.stringify({
    exports: { 'module-sync': './a.mjs', import: './a.mjs', require: './a.cjs' },
  }),
  'node_modules/dual/a.mjs': 'export const state = {};',
  'node_modules/dual/a.cjs': 'exports.state = {};',
  'required.cjs': "module.exports = { parse: require('chosen'), state: require('dual').state };",
  'main.mjs': `import chosen from 'chosen';
    import { state } from 'dual';
    import required from './required.cjs';
    console.log(chosen, required.parse(), state === required.state);`,
  'waiting.mjs': `import chosen from 'chosen';
    import { createRequire } from 'node:module';
    const required = createRequire(import.meta.url)('chosen');
    console.log(chosen, required(), (await import('chosen')).default);`,
};

slow.each(['main.mjs', 'waiting.mjs'])('%s prints what it prints on Node', async (main) => {
  write(
    Object.fromEntries(Object.entries(FILES).map(([path, text]) => [join(folder, path), text])),
  );
  const real = execFileSync(process.execPath, [join(folder, main)], { encoding: 'utf8' });
  const scenario = JSON.stringify({ programs: { app: { run: `./${main}` } }, duration: '1s' });
  const { said } = await runFile(scenario, join(folder, 'test.yaml'), '1');
  expect(said).toEqual([`app: ${real.trim()}`]);
});
