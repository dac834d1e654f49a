/** "Find a race in SQL" is followed step by step, with the packed package. */
import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { expectExcerpt } from '../../helpers/shown.ts';
import { useMemoryForFiles } from '../in-memory.ts';
import { Journey } from '../install/journey.ts';
import { blocks, checkout } from '../install/project.ts';
import { hasServer } from './server.ts';

useMemoryForFiles();

const page = 'docs/test-your-lock.md';
const env = { SCHISM_SEED: '1', TMPDIR: tmpdir() };

test.skipIf(!hasServer)('it leads from a failing test to a passing one', async () => {
  const project = new Journey();
  const [install = '', run = ''] = blocks(page, 'sh').slice(-2);
  await project.run(install);
  const files = [...checkout.read(page).matchAll(/`([\w.]+\.mjs)`.*\n\n```js\n([^]*?)```/g)];
  expect(files).toHaveLength(3);
  for (const [, name = '', text = ''] of files) project.write(name, text);
  project.shorten(files.at(-1)?.[1] ?? '', 10);
  expectExcerpt(page, blocks(page, 'text').at(-1) ?? '', await project.run(run, 1, env));

  const [before = '', after = ''] = (blocks(page, 'diff').at(-1) ?? '')
    .replaceAll(/^./gm, '')
    .split('\n');
  project.edit('redeem.mjs', before, after);
  await project.run(run, 0, env);
});
