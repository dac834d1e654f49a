/** The README's way into a project, and the commands of its table. */
import { expect, test } from 'vitest';
import { blocks, checkout, pinned, Project, tarball } from './project.ts';

const project = new Project();
const rows = checkout.read('README.md').match(/(?<=^\| \[.*\) \| `)[^`]+/gm) ?? [];
const runRow = (row: number, code = 0) => project.run(rows[row] ?? 'false', code);

test('the installed package runs, searches, replays and teaches as the README says', async () => {
  for (const line of blocks('README.md', 'sh')[1]?.trim().split('\n') ?? [])
    await project.run(
      line.replace('fast-check', pinned('fast-check')).replace(/\/path\/to\/\S+/, tarball),
    );
  project.write('vote.mjs', blocks('README.md', 'ts')[0] ?? '');
  expect(await runRow(0, 1)).toContain(blocks('README.md', 'text')[0]);
  expect(await runRow(1)).toContain('The network splits');
  expect(await runRow(2, 1)).toContain('raft/leader-completeness');
  expect(await runRow(3)).toContain('the same run');
  expect(await runRow(4)).toContain('stages');
  // The examples of the help and the guide to databases run the other rows.
  expect(rows.slice(5).map((row) => row.split(' ')[3])).toEqual(['try', 'init', 'maelstrom']);
});

test('the manual names the tarball of this version', async () => {
  const named = await checkout.run("git grep -ohE 'schism-[0-9.]+tgz' README.md docs");
  expect([...new Set(named.trim().split('\n'))]).toEqual([tarball.split('/').at(-1)]);
});
