/** Follows docs/your-class.md with the packed package, and runs three consensus libraries. */
import { spawn } from 'node:child_process';
import { on, once } from 'node:events';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { WebSocket } from 'undici';
import { expect, onTestFinished, test } from 'vitest';
import { expectExcerpt, unfolded } from '../../helpers/shown.ts';
import { Journey } from '../install/journey.ts';
import { blocks, checkout } from '../install/project.ts';
import { copyLock } from '../locked.ts';

const page = 'docs/your-class.md';
const MAIN = 'dist/sim/cli/main.js';

interface Notice {
  readonly method?: string;
  readonly params: { url: string; sourceMapURL: string; callFrames: { functionName: string }[] };
}

/** Attaches a debugger to a replay, and lets it run to a breakpoint in `#onAppend`. */
async function expectBreakpoint({ folder }: Journey): Promise<void> {
  const words = [`node_modules/schism/${MAIN}`, 'replay', 'out/raft-1.msgpack', '--inspect'];
  const replay = spawn(process.execPath, words, { cwd: folder });
  onTestFinished(() => void replay.kill('SIGKILL'));
  let address: string | undefined;
  for await (const [chunk] of on(replay.stderr, 'data', { close: ['end'] })) {
    address = /ws:\S+/.exec(String(chunk))?.[0];
    if (address !== undefined) break;
  }
  const socket = new WebSocket(String(address));
  await once(socket, 'open');
  for (const [id, method] of ['Debugger.enable', 'Runtime.runIfWaitingForDebugger'].entries()) {
    socket.send(JSON.stringify({ id, method }));
  }
  const mapped: string[] = [];
  let stoppedIn: string | undefined;
  for await (const [event] of on(socket, 'message', { close: ['close'] })) {
    const { method, params } = JSON.parse((event as { data: string }).data) as Notice;
    if (method === 'Debugger.scriptParsed' && params.sourceMapURL) mapped.push(params.url);
    if (method !== 'Debugger.paused') continue;
    stoppedIn = params.callFrames[0]?.functionName;
    break;
  }
  expect(stoppedIn).toBe('#onAppend');
  expect(mapped.join()).toContain('consensus/raft.ts');
}

test('the guide leads from a class to a failing property and its replay', async () => {
  const [node = '', property = '', flaw = ''] = blocks(page, 'ts');
  const [start = '', runTests = '', afterwards = ''] = blocks(page, 'sh');
  const [replay = '', search = ''] = afterwards.split('\n');
  const project = new Journey();
  await project.installSchism();
  for (const command of start.trim().split('\n')) await project.run(command);
  for (const example of [node, property]) {
    const end = example.indexOf('\n');
    expect(project.read(example.slice('// '.length, end))).toContain(example.slice(end + 1));
  }
  const printed = project.read('consensus/raft.test.ts');
  project.shorten('consensus/raft.test.ts', 40);
  expect(await project.run(runTests)).toContain('2 passed (2)');

  // The property stops at its failure, so it gets all the values that the page gives it.
  project.write('consensus/raft.test.ts', printed);
  const file = 'consensus/raft.ts';
  project.write(
    file,
    project.read(file).replace(/const hasNews = entries.*\n/, `debugger; ${flaw}`),
  );
  const failed = await project.run(runTests, 1);
  expect(unfolded(failed)).toContain(replay.trim());
  expectExcerpt(page, blocks(page, 'text')[0] ?? '', failed);
  expect(await project.run(replay)).toContain('the same run');
  expect(project.read('out/raft-1.html')).toContain('drops entr');
  await expectBreakpoint(project);
  expect(await project.run(`${search} --seed 1`, 1)).toContain('✗ raft/');
});

test('two libraries pass, and liferaft counts a repeated vote twice', async () => {
  const project = new Journey();
  const fixture = join(import.meta.dirname, 'project');
  cpSync(fixture, project.folder, { recursive: true });
  copyLock(fixture, project.folder);
  await project.run('npm ci --ignore-scripts --omit=optional --no-audit --no-fund');
  const schism = `node "${join(checkout.folder, MAIN)}"`;
  await project.run(`${schism} search tinyraft.yaml --runs 30 --jobs 1`);
  const ticking = await project.run(`${schism} search coaty.yaml --runs 30 --jobs 1 -v`);
  expect(ticking).toContain('five invariants were on');
  const found = await project.run(`${schism} run liferaft.yaml --runs 200 --jobs 1`, 1);
  expect(found).toContain('raft/election-safety is violated');
  expect(await project.run('node liferaft-repeat.js', 1)).toBe('a leads term 1\nb leads term 1\n');
});
