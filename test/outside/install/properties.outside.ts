/** Follows docs/properties.md literally, in an empty folder with the packed package. */
import { beforeAll, expect, test } from 'vitest';
import { blocks, pinned, Project, tarball } from './project.ts';

const page = 'docs/properties.md';
const project = new Project();
const [builtInCluster = '', fiveProperties = '', ownCluster = ''] = blocks(page, 'ts');
const [ownRaft = ''] = blocks(page, 'js');
const [runTests = '', replay = ''] = blocks(page, 'sh');
const [report = ''] = blocks(page, 'text');

/** The first line of an example is a comment with the name of its file. */
function save(example: string): void {
  project.write(example.slice('// '.length, example.indexOf('\n')), example);
}

beforeAll(async () => {
  await project.run(
    `npm install --save-dev "${tarball}" ${pinned('vitest', 'vite', 'fast-check')}`,
  );
  save(fiveProperties);
});

test('the five properties pass the built-in Raft', async () => {
  save(builtInCluster);
  const said = await project.run(runTests);
  expect(said).toContain('5 passed (5)');
  expect(said).not.toContain('warning:');
});

test('a Raft that votes twice fails with two leaders, and its trace replays', async () => {
  save(ownRaft);
  save(ownCluster);
  const said = await project.run(runTests, 1);
  expect(said).toContain('2 failed | 3 passed');
  expect(report.match(/becomes leader of term 1/g)).toHaveLength(2);
  for (const part of report.split('…\n')) expect(said).toContain(part);
  expect(said).toContain(replay);
  expect(await project.run(replay)).toContain('the same run');
});
