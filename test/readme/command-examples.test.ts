/** The commands of the guides that no test follows from beginning to end. */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { expect } from 'vitest';
import { main, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { writeFiles } from '../viewer/teacher.ts';
import { blocks } from './blocks.ts';

const folder = temporaryFolder();
const PREFIX = 'npx --no schism ';

const commands = ['classroom', 'histories', 'maelstrom', 'your-raft']
  .flatMap((page) => blocks(`docs/${page}.md`, 'sh'))
  .flatMap((block) => block.trim().split('\n'));

slow.each(commands)('%s', (command) => {
  const [lesson = '', challenge = ''] = blocks('docs/classroom.md', 'yaml');
  writeFiles(folder, {
    'stale.edn': blocks('docs/histories.md', 'clojure')[0] ?? '',
    'week-3/1-election.yaml': lesson + challenge.replaceAll(/^(?=.)/gm, '  '),
  });
  const args = command
    .slice(PREFIX.length)
    .replace(/--test-count \d+/, '--test-count 2 --jobs 1')
    .split(' ')
    .map((word) => (word === './raft' ? resolve('test/maelstrom/nodes/raft.ts') : word));
  const env = { ...process.env, SCHISM_SEED: '1' };
  const ran = spawnSync(process.execPath, [...main, ...args], {
    cwd: folder,
    env,
    encoding: 'utf8',
  });
  expect(ran.status, ran.stdout + ran.stderr).toBe(0);
});
