/** The manual's scenarios and the steps of its schedules run as they are printed. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { needsLinux, needsTools } from '../helpers/needs.ts';
import { slow } from '../helpers/slow.ts';
import { quoted } from '../own-protocol/paxos.ts';
import { blocks } from './blocks.ts';

const folder = temporaryFolder();

/** These pages have tests of their own, which run their YAML. */
const TESTED_ELSEWHERE = [
  'ci.md',
  'classroom.md',
  'install.md',
  'own-protocol.md',
  'programs.md',
  'protocols.md',
  'test-your-database.md',
  'wasm.md',
];

const IDLE = 'setInterval(() => {}, 1000);';
/** The files that the examples expect a user to have. */
const usersFiles = {
  'package.json': '{}',
  'store.mjs': quoted('store.mjs'),
  'db.mjs': `import fs from 'node:fs'; setInterval(() => fs.writeFileSync('meta.sum', '1'), 500);`,
  'compose.yaml': `services:
    api: { image: node, volumes: ['.:/app'], working_dir: /app, command: node db.mjs }
    frontend: { image: nginx }`,
  counter: '#!/bin/sh\nexec sleep 1000\n',
  'raft.js': `import ${JSON.stringify(resolve('test/maelstrom/nodes/raft.ts'))};`,
  'client.ts': IDLE,
  'server.ts': `import { hostname } from 'node:os';
    const role = hostname() === 'raft-1' ? 'leader' : 'follower';
    const term = 1, commitIndex = 1, log = [{ term }], votedFor = 'raft-1';
    ${blocks('docs/your-raft.md', 'js').join('')}
    ${IDLE}`,
};

async function run(scenario: string): Promise<void> {
  for (const [name, text] of Object.entries({ ...usersFiles, 'example.yaml': scenario })) {
    writeFileSync(join(folder, name), text, { mode: 0o755 });
  }
  const { code, out, err } = await cli([join(folder, 'example.yaml'), '--seed', '1', '--no-trace']);
  expect(code, out + err).toBe(0);
  expect(out).not.toContain('has no effect');
}

const examples = readdirSync('docs')
  .filter((page) => page.endsWith('.md') && !TESTED_ELSEWHERE.includes(page))
  .flatMap((page) =>
    blocks(`docs/${page}`, 'yaml').map((text, index) => ({ page, number: index + 1, text })),
  )
  // test/outside/report-lines.outside.ts runs the Raft in Python.
  .filter(({ text }) => !text.includes('server.py'))
  // test/outside/servers/form.outside.ts starts the cluster of etcd.
  .filter(({ text }) => !/^ +start:$/m.test(text))
  // test/readme/questions.test.ts runs each question with its own command.
  .filter(({ text }) => !/^name: .*\?$/m.test(text));

slow.each(examples)('scenario $number of $page passes', async ({ page, text }) => {
  if (page === 'machine.md') {
    needsLinux();
    needsTools('cc');
  }
  await run(text);
});

const steps = (readFileSync('docs/schedules.md', 'utf8').match(/^\| `.*?` \|/gm) ?? [])
  .flatMap((cell) => cell.match(/`.*?`/g) ?? [])
  .map((step) => step.replaceAll(/[`\\]/g, ''));

/** After these steps n1 leads, and has a write and messages pending. */
const ELECTION = ['fire n1 election', 'run until leader elected'];

test("each step of the manual's table can be performed", async () => {
  expect(steps).toContain('partition n1 | n2 n3');
  const raft = { protocol: 'raft', cluster_config: { nodes: 3 }, after_schedule: 'stop' };
  for (const step of steps) await run(JSON.stringify({ ...raft, schedule: [...ELECTION, step] }));
});
