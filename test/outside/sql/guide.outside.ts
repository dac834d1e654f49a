/** "Find races in your SQL" is followed to the letter, with the packed package. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { expect, inject, test } from 'vitest';
import { expectExcerpt } from '../../helpers/shown.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { hasServer } from './server.ts';
import { useMemoryForFiles } from '../in-memory.ts';

useMemoryForFiles();

const root = join(import.meta.dirname, '../../..');
const folder = temporaryFolder();
const page = 'docs/find-races-in-your-sql.md';
const guide = readFileSync(join(root, page), 'utf8');
const blocks = (language: string) =>
  [...guide.matchAll(new RegExp(`\`\`\`${language}\\n([^]*?)\`\`\``, 'g'))].map(
    ([, text = '']) => text,
  );

function shell(command: string) {
  const npm = { npm_config_audit: 'false', npm_config_prefer_offline: 'true' };
  const env = { ...process.env, ...npm, SCHISM_SEED: '1' };
  const { stdout, stderr, status } = spawnSync(command, {
    cwd: folder,
    env,
    shell: true,
    encoding: 'utf8',
  });
  return { text: stripVTControlCharacters(stdout + stderr), status };
}

test.skipIf(!hasServer)(
  'it leads from a failing test to a passing one',
  { timeout: 400_000 },
  () => {
    const [install = '', run = ''] = blocks('sh');
    expect(shell('npm init -y').status).toBe(0);
    const installed = shell(install.replace(/\/path\/to\/\S+/, inject('tarball')));
    expect(installed.status, installed.text).toBe(0);
    const files = [...guide.matchAll(/`([\w.]+\.mjs)`.*\n\n```js\n([^]*?)```/g)];
    expect(files).toHaveLength(3);
    for (const [, name = '', text = ''] of files) writeFileSync(join(folder, name), text);

    const failed = shell(run);
    expect(failed.status, failed.text).toBe(1);
    expectExcerpt(page, blocks('text').join(''), failed.text);

    const [before = '', after = ''] = (blocks('diff')[0] ?? '')
      .split('\n')
      .map((line) => line.slice(1));
    const file = join(folder, 'redeem.mjs');
    writeFileSync(
      file,
      readFileSync(file, 'utf8').replace(before, () => after),
    );
    const passed = shell(run);
    expect(passed.status, passed.text).toBe(0);
  },
);
