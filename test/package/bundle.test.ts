/** The bundle behind the entry points: one copy, source lines in stacks, a robust code cache. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { rmSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect } from 'vitest';
import { currentBundle } from '../../scripts/bundle/current.mjs';
import { exported } from '../../scripts/bundle/entries.mjs';
import { slow } from '../helpers/slow.ts';

// Inside the checkout, where the bundle finds its dependencies.
mkdirSync('.cache', { recursive: true });
const folder = resolve(mkdtempSync('.cache/bundle-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
beforeAll(() => void execFileSync(process.execPath, ['scripts/bundle/checkout.mjs', folder]));

function run(code: string, flags: string[] = [], node = process.execPath): string {
  const text = `import { createRequire } from 'node:module';
    const require = createRequire(process.cwd() + '/');
    ${code}`;
  const args = [...flags, '--input-type=module', '--eval', text];
  return execFileSync(node, args, { cwd: folder, encoding: 'utf8' }).trim();
}

const caches = () => readdirSync(folder).filter((name) => name.endsWith('.cache'));

slow('import and require give one copy, which has its own fast-check', () => {
  const said = run(`
    const { Arbitrary } = require('./fast-check.mjs');
    const { schedules, subject } = await import('./sim/api/property.mjs');
    const { simulate } = await import('./sim/index.mjs');
    const { check } = await import('./sim/api/history.mjs');
    console.log(
      schedules(subject({ protocol: 'raft', cluster_config: { nodes: 3 } })) instanceof Arbitrary,
      simulate === require('./sim/index.cjs').simulate,
      check === require('./sim/api/history.cjs').check,
      globalThis.__zod_globalConfig?.jitless,
    );`);
  expect(said).toBe('true true true undefined');
});

slow('an import has every name that its module exports', () => {
  const differing = run(`
    const namesIn = (module) => Object.keys(module).sort().join();
    for (const name of ${JSON.stringify([...exported().values()])}) {
      const imported = await import('./' + name + '.mjs');
      if (namesIn(imported) !== namesIn(require('./' + name + '.cjs'))) console.log(name);
    }`);
  expect(differing).toBe('');
});

slow('a new package in node_modules leaves the bundle current', async () => {
  const before = await currentBundle();
  rmSync(mkdtempSync('node_modules/.extras-'), { recursive: true });
  expect(before).not.toBeNull();
  expect(await currentBundle()).toBe(before);
});

slow('other users can read the bundle, as they can its parent folder', async () => {
  expect(statSync(String(await currentBundle())).mode).toBe(statSync('.cache/sim').mode);
});

slow.each([[[]], [['--enable-source-maps']]])('a stack names source lines, with %j', (flags) => {
  const stack = run(
    `try { require('./sim/api/stand-ins.cjs').redis(7); }
    catch (error) { console.log(error.stack); }`,
    flags,
  );
  const [, line] = /sim\/programs\/stand-ins\/index\.ts:(\d+):/.exec(stack) ?? [];
  const lines = readFileSync('sim/programs/stand-ins/index.ts', 'utf8').split('\n');
  expect(lines[Number(line) - 1]).toContain('throw new TypeError(optionsMessage(');
  expect(stack).not.toContain('bundle.cjs');
});

slow('places all over the bundle are mapped as Node maps them', () => {
  const said = run(`
    require('./sim/api/history.cjs');
    const { SourceMap } = require('node:module');
    const { resolve } = require('node:path');
    const { readFileSync } = require('node:fs');
    const map = new SourceMap(JSON.parse(readFileSync('bundle.cjs.map', 'utf8')));
    const lines = readFileSync('bundle.cjs', 'utf8').split('\\n');
    let [compared, wrong] = [0, 0];
    for (let line = lines.length - 1; line > 0; line -= 127) {
      const column = lines[line].length >> 1;
      const found = map.findEntry(line, column);
      if (found.generatedLine !== line) continue;
      const { originalSource, originalLine, originalColumn } = found;
      const place = [resolve(originalSource), originalLine + 1, originalColumn + 1];
      const { stack } = new Error([resolve('bundle.cjs'), line + 1, column + 1].join(':'));
      compared++;
      if (!stack.startsWith('Error: ' + place.join(':') + '\\n')) wrong++;
    }
    console.log(compared > 1000, wrong);`);
  expect(said).toBe('true 0');
});

slow('no text in the bundle looks like an inline source map, which Vitest would parse', () => {
  const bundle = readFileSync(join(folder, 'bundle.cjs'), 'utf8');
  expect(bundle.match(/# sourceMappingURL=data:.{0,80}/g)).toBeNull();
});

const LOAD = "console.log(typeof require('./sim/api/history.cjs').check)";

slow('a damaged code cache is replaced', () => {
  for (const name of caches()) rmSync(join(folder, name));
  run(LOAD);
  const path = join(folder, String(caches()[0]));
  const damaged = readFileSync(path).fill(0xff, 1000, 100_000);
  writeFileSync(path, damaged);
  expect(run(LOAD)).toBe('function');
  expect(readFileSync(path).subarray(1000, 100_000).equals(Buffer.alloc(99_000, 0xff))).toBe(false);
});

slow('the bundle starts where nothing can be written', () => {
  for (const name of caches()) rmSync(join(folder, name));
  expect(run(LOAD, ['--permission', '--allow-fs-read=*', '--no-warnings'])).toBe('function');
  expect(caches()).toEqual([]);
});
