/** The recipes for questions pass, and print what their page shows. */
import { writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { withSlashes } from '../helpers/paths.ts';
import { expectShown } from '../helpers/shown.ts';
import { slow } from '../helpers/slow.ts';
import { blocks } from './blocks.ts';

const PAGE = 'docs/schedules.md';
const folder = temporaryFolder();

const recipes = blocks(PAGE, 'console').map((block) => {
  const [, command = '', shown = ''] = /^\$ npx --no schism (.*)\n([^]*)/.exec(block) ?? [];
  return { command, shown };
});

test('each of the three protocols has a recipe', () => {
  const questions = blocks(PAGE, 'yaml').filter((text) => /^name: .*\?$/m.test(text));
  const protocols = questions.map((text) => /^protocol: (.*)/m.exec(text)?.[1]);
  expect(protocols).toEqual(['multi-paxos', 'raft', 'pbft']);
  expect(recipes).toHaveLength(3);
});

slow.each(recipes)('schism $command', async ({ command, shown }) => {
  const here = process.cwd();
  process.chdir(folder);
  onTestFinished(() => process.chdir(here));
  for (const text of [...blocks(PAGE, 'yaml'), ...blocks(PAGE, 'js')]) {
    writeFileSync(/^\S+ (.*)/.exec(text)?.[1] ?? '', text);
  }
  const args = [...command.split(' '), ...(command.startsWith('search') ? ['--jobs', '1'] : [])];
  const { code, out, err } = await cli(args, { env: { npm_command: 'exec' } });
  expect(code, out + err).toBe(0);
  expect(out).not.toContain('warning');
  expectShown(PAGE, shown, withSlashes(out));
});
