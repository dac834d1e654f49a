/** The examples of docs/your-raft.md are compiled and run, and their reports are read. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkServer, withReport } from '../../sim/programs/cluster/reports/raft-state.ts';
import { scan } from '../../sim/programs/cluster/reports/scan.ts';
import { cli, main, temporaryFolder } from '../cli/harness.ts';
import { blocks } from '../readme/blocks.ts';
import { briefSearch } from './brief-search.ts';

const folder = temporaryFolder();
const page = 'docs/your-raft.md';
const shipped = (file: string) => readFileSync(join('scenarios/programs/raft', file), 'utf8');

// Each reports an empty log, two entries, another second entry, and no change.
const programs = [
  { tool: 'go', file: 'report.go', command: 'go run report.go', text: shipped('report.go') },
  {
    tool: 'rustc',
    file: 'report.rs',
    command: 'rustc -o rust report.rs && ./rust',
    text: shipped('report.rs'),
  },
  {
    tool: 'python3',
    file: 'main.py',
    command: 'python3 main.py',
    text: [
      'import json, sys',
      blocks(page, 'python')[0],
      'e = lambda term, command: {"term": term, "command": command}',
      'report("follower", 0, 0, [], 1)',
      'report("follower", 1, 0, [e(1, 5), e(1, 6)], 1)',
      'report("leader", 2, 1, [e(1, 5), e(2, 7)], 2)',
      'report("leader", 2, 2, [e(1, 5), e(2, 7)], 3)',
    ].join('\n'),
  },
  { tool: 'javac', file: 'Report.java', command: 'java Report.java', text: shipped('Report.java') },
];

for (const { tool, file, command, text } of programs) {
  const isMissing = spawnSync(`command -v ${tool}`, { shell: true }).status !== 0;
  if (isMissing) console.log(`NOTICE: the reports of ${file} are not tested: install ${tool}`);
  test.skipIf(isMissing)(`the reports of ${file} add up to its state`, () => {
    writeFileSync(join(folder, file), text);
    const { status, stderr } = spawnSync(command, { cwd: folder, shell: true, encoding: 'utf8' });
    expect([status, stderr]).toEqual([0, expect.stringContaining('schism: ')]);
    let state = {};
    for (const report of scan(stderr).reports) {
      state = withReport(state, report.fields, report.text);
      checkServer(state, report.text);
    }
    const entry = (term: number, n: number) => ({ term, command: tool === 'go' ? String(n) : n });
    const log = [entry(1, 5), entry(2, 7)];
    expect(state).toEqual({ role: 'leader', term: 2, commitIndex: 2, log });
  });
}

const server = shipped('server.py');
const scenario = blocks(page, 'yaml').find((one) => one.includes('server.py')) ?? '';
const forgetful = server.replace(/.*os\.rename.*\n/, '');

function write(source: string, more = '') {
  writeFileSync(join(folder, 'server.py'), source, { mode: 0o755 });
  writeFileSync(join(folder, 'raft.yaml'), scenario + more);
}

function example(source: string, command: string, more: string) {
  write(source, more);
  const args = [...main, ...command.split(' '), 'raft.yaml', '--seed', '1'];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: folder,
    encoding: 'utf8',
  });
  return `exit ${status}\n${stdout}${stderr}`;
}
const kill = (nodes: string) => `faults: [{ at: 1s, kill: [${nodes}], for: 50ms }]\n`;

test('the whole example passes, and says that the invariants were on', () => {
  const said = example(server, 'run', kill('raft-1, raft-2, raft-3'));
  expect(said).toMatch(/^exit 0.*five invariants were on/s);
  expect(said).not.toContain('lower term');
});

test('a short search of the whole example passes', () => {
  expect(example(server, 'search -v -j1 --runs 4', '')).toMatch(
    /^exit 0.*five invariants were on/s,
  );
});

test('a lost term is a warning', () => {
  expect(example(forgetful, 'run', kill('raft-1'))).toMatch(/^exit 0.*lower term/s);
});

test('a search finds the lost term, and the story has decoded and described messages', async () => {
  const describes =
    `sock.sendto(b"\\1\\3", (peer, 7001)); ` +
    `print('schism: {"describe":"Ping n=3","hex":"0103"}', flush=True); sock.sendto(`;
  write(forgetful.replace('sock.sendto(', describes));
  const how = { strategy: 'leader-changes', budget: 1 };
  const said = await briefSearch(join(folder, 'raft.yaml'), 1, folder, how);
  expect(said).toMatch(/✗ raft\/.*RequestVote\s+term=/s);
  // A ping changes nothing, so only the log has its line.
  expect(readFileSync(join(folder, 'raft-1.log.txt'), 'utf8')).toMatch(/→ .*Ping n=3/);
  const trace = join(folder, 'raft-1.msgpack');
  for (const args of [
    ['explain', '--limit', '999'],
    ['replay', '--prints', '--allow-outside'],
  ]) {
    const { out } = await cli([...args, trace]);
    expect(out).toMatch(/<-raft-\d RequestVote from=/);
    if (args[0] === 'replay') expect(out).toMatch(/<-raft-\d Ping n=3/);
    expect(out).not.toContain('describe');
  }
});
