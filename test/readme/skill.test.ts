/** The skill for coding assistants. test/outside/guide/lock.outside.ts runs its test. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { SKILL } from '../../scripts/reference/skill.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { blocks } from './blocks.ts';

const folder = temporaryFolder();
const skill = readFileSync(SKILL, 'utf8');

test('its front matter is valid in the Agent Skills format', () => {
  expect(parse(/^---\n([^]*?)\n---\n/.exec(skill)?.[1] ?? '')).toEqual({
    name: basename(dirname(SKILL)),
    description: expect.stringMatching(/^.{1,1024}$/),
  });
});

test('the pages that it names are in the manual', () => {
  const pages = skill.match(/[\w-]+\.md\b/g) ?? [];
  expect(pages).toContain('test-your-lock.md');
  expect(readdirSync('docs')).toEqual(expect.arrayContaining(pages));
});

test('its design gets advice with the fields that it names', async () => {
  const file = join(folder, 'design.yaml');
  writeFileSync(file, blocks(SKILL, 'yaml').join(''));
  const { code, out, err } = await cli(['advise', file, '--json']);
  expect(code, err).toBe(0);
  expect(JSON.parse(out)).toMatchObject({
    protocol: { name: expect.stringMatching(/raft/i) },
    configuration: { quorum_size: 3 },
    failure_scenarios: expect.any(Array),
  });
});
