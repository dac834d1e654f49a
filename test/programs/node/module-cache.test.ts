/** `require.cache` and the objects in it, compared with plain Node; and hooks into the loader. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { slow } from '../../helpers/slow.ts';
import { Project } from '../../rules/ask.ts';
import { runFile } from '../run-programs.ts';

const project = new Project();
const { folder } = project;

const FILES = {
  'package.json': '{}',
  'leaf.cjs': 'module.exports = {};',
  'branch.cjs': "module.exports = { leaf: require('./leaf.cjs') };",
  'broken.cjs': "throw new Error('broken');",
  'settings.json': '{ "limit": 1 }',
  'node_modules/outer/index.js': "module.exports = { inner: require('./inner.js') };",
  'node_modules/outer/inner.js': 'module.exports = {};',
  'node_modules/methods/index.js': `'use strict';
class Open {
  first() {}
}
for (const name of ['b', 'a', '1']) Open.prototype[name] = () => name;
class Frozen {
  static { Object.freeze(this.prototype); }
}
const text = \`
class Quoted {}
Quoted.prototype[0]\`;
module.exports = [Reflect.ownKeys(Open.prototype), String(Open), Frozen.prototype[0], text];`,
  'node_modules/proxyquire/index.js': 'module.exports = () => {};',
  'node_modules/require-in-the-middle/index.js': `const { prototype } = require('module');
    const real = prototype.require;
    prototype.require = function (name) { return real.call(this, name); };`,
};
for (const [name, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text);
}

const USES = `
  const fs = require('fs'), Module = require('module'), { basename } = require('path');
  const say = (...values) => console.log(JSON.stringify(values));
  const entry = (name) => require.cache[require.resolve(name)];
  const children = (one) => one.children.map(({ filename }) => basename(filename));
  function forget(one) {
    one.children.forEach(forget);
    delete require.cache[one.id];
  }

  const outer = require('outer');
  const branch = require('./branch.cjs');
  require('./branch.cjs');
  require('./leaf.cjs');
  try { require('./broken.cjs'); } catch {}
  say(children(module), children(entry('./branch.cjs')), entry('./broken.cjs'));
  say(entry('./leaf.cjs').parent === entry('./branch.cjs'));
  say(entry('./branch.cjs').parent === module);
  say(module.parent, module instanceof Module, module.constructor === Module, Object.keys(module));
  say(require.main === module, require.cache === Module._cache, typeof Module._pathCache);
  say(require.extensions === Module._extensions, Object.keys(require.extensions));

  delete require.cache[require.resolve('./branch.cjs')];
  say(module.require('./branch.cjs') === branch, require('./branch.cjs').leaf === branch.leaf);
  forget(entry('./branch.cjs'));
  say(require('./branch.cjs').leaf === branch.leaf, children(module));

  say(entry('outer').parent === module, children(entry('outer')));
  say(entry('outer/inner.js').parent === entry('outer'));
  delete require.cache[require.resolve('outer')];
  say(require('outer') === outer, require('outer').inner === outer.inner);
  forget(entry('outer'));
  say(require('outer').inner === outer.inner);

  for (const name of ['./settings.json', './written.json']) {
    for (const limit of [2, 3]) {
      fs.writeFileSync(name, JSON.stringify({ limit }));
      say(require(name).limit);
    }
    forget(entry(name));
    say(require(name).limit);
  }

  const leaf = require('./leaf.cjs');
  require.cache = {};
  say(require('./leaf.cjs') === leaf);
  Module._cache = {};
  say(require('./leaf.cjs') === leaf);
  module.require = (name) => 'own ' + name;
  say(require('./leaf.cjs'));`;

const METHODS = "console.log(JSON.stringify(require('methods')));";

slow.each([
  ['the cache and its modules', USES],
  ['the classes of a package that get computed methods', METHODS],
])('%s are as in Node', async (_, code) => {
  const file = project.write('cjs', code);
  const scenario = JSON.stringify({ programs: { one: { run: file } }, duration: '1s' });
  const { said } = await runFile(scenario, join(folder, 'test.yaml'), '1');
  const real = execFileSync(process.execPath, [file], { cwd: folder, encoding: 'utf8' });
  expect(said.map((line) => line.replace('one: ', ''))).toEqual(real.trimEnd().split('\n'));
});

const LOADS = "require('./leaf.cjs');";
const wrapping = (name: string): string => `{
  const Module = require('module'), real = ${name};
  ${name} = function (...given) { return real.apply(this, given); };
}`;
/** Redirects one whole name, because a class's hook stays in this process for its later tests. */
const redirecting = (from: string): string => `{
  const Module = require('module'), real = Module._resolveFilename;
  Module._resolveFilename = (name, ...rest) =>
    real(name === '${from}.cjs' ? './branch.cjs' : name, ...rest);
}`;

const CLASS = 'module.exports = () => ({ receive() {}, observe: () => ({}) });';
const KINDS = {
  program: (code: string) => ({
    programs: { app: { run: project.write('cjs', `${code} setInterval(() => {}, 500);`) } },
  }),
  class: (code: string) => ({
    protocol: project.write('cjs', `${code} ${CLASS}`),
    cluster_config: { nodes: 1 },
    ...project.rule('always', '() => true'),
  }),
};

const HOOKS = [
  ['Module._load', wrapping('Module._load')],
  ['Module.prototype.require', wrapping('Module.prototype.require')],
  ['require.extensions', wrapping("require.extensions['.js']")],
  ['Module._resolveFilename', redirecting('./leaf')],
  [null, `${redirecting('@')} require(['@', 'cjs'].join('.'));`],
  [null, "require('require-in-the-middle');"],
  [null, "require('proxyquire');"],
] as const;

slow('a program may accept a harmless hook', async () => {
  const keys = KINDS.program(wrapping('Module._load') + LOADS);
  const { code, said } = await project.ask({ ...keys, skip: ['programs/nothing-refused'] });
  expect(code, said).toBe(0);
});

for (const [kind, keysFor] of Object.entries(KINDS)) {
  slow.each(HOOKS)(`the ignored hook of a ${kind} is %s: %#`, async (hook, code) => {
    const { said } = await project.ask(keysFor(code + LOADS));
    const outcome = hook !== null && kind === 'program' ? 'inconclusive' : 'passed';
    expect(/"outcome": ?"(\w+)"/.exec(said)?.[1]).toBe(outcome);
    expect(/"hook": ?"([^"]+)"/.exec(said)?.[1] ?? null).toBe(hook);
  });

  slow(`a ${kind} cannot use proxyquire, even if it hides the error`, async () => {
    const use = "try { require('proxyquire').noCallThru()('./branch.cjs', {}); } catch {}";
    const { code, said } = await project.ask(keysFor(use));
    // A class that cannot be loaded is a mistake in the scenario.
    expect(code, said).toBe(kind === 'class' ? 2 : 3);
    expect(said).toContain('proxyquire needs hooks');
  });
}
