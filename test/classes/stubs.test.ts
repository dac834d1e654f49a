/** Stubs in `require.cache` work as they do in Node. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith } from './project.ts';

const { folder, run } = classProject();

const FILES = {
  'package.json': '{}',
  'config.cjs': `module.exports = 'real';`,
  'user.cjs': `module.exports = require('./config.cjs');`,
  'reader.cjs': `module.exports = require('os');`,
  'node_modules/logger/index.js': `module.exports = 'real';`,
  'node_modules/library/index.js': `module.exports = require('logger');`,
};

const CASES = [
  [
    'a stub replaces a file',
    `stub('./config.cjs'); module.exports = require('./user.cjs');`,
    'stub',
  ],
  [
    'the exports of a loaded file can be replaced',
    `require('./config.cjs');
     require.cache[require.resolve('./config.cjs')].exports = 'stub';
     module.exports = require('./user.cjs');`,
    'stub',
  ],
  [
    'only a file that has left the cache is evaluated again',
    `const before = require('./user.cjs');
     stub('./config.cjs');
     const kept = require('./user.cjs');
     delete require('module')._cache[require.resolve('./user.cjs')];
     module.exports = [before, kept, require('./user.cjs')].join();`,
    'real,real,stub',
  ],
  [
    'a stub replaces a module of Node',
    `stub('os'); module.exports = require('./reader.cjs');`,
    'stub',
  ],
  [
    'a stub reaches a shared package',
    `stub('logger'); module.exports = require('library');`,
    'stub',
  ],
];

slow.each(CASES)('%s', async (name, code, expected) => {
  const file = `${name.replaceAll(' ', '-')}.cjs`;
  const stubbing = `function stub(name) {
    require.cache[require.resolve(name)] = { loaded: true, exports: 'stub' };
  }`;
  for (const [path, text] of Object.entries({ ...FILES, [file]: `${stubbing}\n${code}` })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  const real = execFileSync(process.execPath, ['-p', `require('./${file}')`], { cwd: folder });
  expect(String(real).trim()).toBe(expected);

  const imports = `import result from './${file}'; export const sharedPackages = ['library'];`;
  const { text } = await run(
    moduleWith(`setTimeout(() => assert.fail('got ' + result + '.'));`, '', imports),
  );
  expect(text).toContain(`got ${expected}.`);
});
