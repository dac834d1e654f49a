/** The commands of docs/teaching.md. `course.outside.ts` tests what the stages find. */
import { spawn } from 'node:child_process';
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { needsLinux } from '../../helpers/needs.ts';
import { blocks, checkout, Project } from '../install/project.ts';

const commands = blocks('docs/teaching.md', 'sh').flatMap((block) => block.trim().split('\n'));
const [init = '', grade = '', gradeAll = '', serve = ''] = commands;

const student = new Project();
const inProject = (path: string): string => join(student.folder, path);

beforeAll(async () => {
  expect(commands).toHaveLength(4);
  mkdirSync(inProject('node_modules/.bin'), { recursive: true });
  symlinkSync(checkout.folder, inProject('node_modules/schism'));
  symlinkSync(join(checkout.folder, manifest.bin.schism), inProject('node_modules/.bin/schism'));
  await student.run(init);
});

test('the grader stops at the first failure, and with --all reaches an added stage', async () => {
  const first = student.read('raft/stages/1a-election.yaml');
  // Each scenario that the skeleton fails costs a shrink, so only one stays.
  for (const folder of ['raft/cases', 'raft/stages']) {
    for (const name of readdirSync(inProject(folder))) {
      if (name.endsWith('.yaml') && name !== '1-election.yaml')
        rmSync(inProject(join(folder, name)));
    }
  }
  const added = first
    .replace('Stage 1', 'Stage 7')
    .replace('count: 3', 'count: 5')
    .replace('raft-3', 'raft-3,raft-4,raft-5');
  student.write('raft/stages/7-five-servers.yaml', added);
  const FAILED_STAGES = /(?<=^FAILED {2}Stage )\d/gm;
  expect((await student.run(grade, 1)).match(FAILED_STAGES)).toEqual(['1']);
  const all = await student.run(gradeAll, 1);
  expect(all.match(FAILED_STAGES)).toEqual(['1', '7']);
  expect(all).toContain('4711');
});

async function boundSocket(): Promise<Socket> {
  const socket = createSocket('udp4').bind(0, '127.0.0.1');
  await once(socket, 'listening');
  return socket;
}

/** Starts the page's three servers on free ports, and returns those. */
async function startServers(): Promise<number[]> {
  const sockets = await Promise.all([boundSocket(), boundSocket(), boundSocket()]);
  const ports = sockets.map((socket) => socket.address().port);
  await Promise.all(sockets.map((socket) => once(socket.close(), 'close')));
  const env = { PATH: process.env['PATH'] };
  for (const port of ports) {
    const command = serve
      .replaceAll(/:700(\d)/g, (_, number: string) => `:${ports[Number(number) - 1]}`)
      .replace(/(?<=ADDRESS=localhost:)\d+/, String(port));
    const server = spawn('env', command.split(' '), { cwd: student.folder, env, stdio: 'inherit' });
    const exited = once(server, 'exit');
    onTestFinished(async () => {
      server.kill();
      await exited;
    });
  }
  return ports;
}

test('three servers answer a client outside the simulator', async () => {
  needsLinux();
  const solution = checkout.read('test/outside/course/solution.ts');
  student.write('raft/raft.ts', solution.replaceAll('../../examples/raft-course/', './'));
  const socket = await boundSocket();
  const ports = await startServers();
  const client = `localhost:${socket.address().port}`;
  const request = JSON.stringify({ type: 'add', from: client, client, sequence: 1 });
  const retry = setInterval(() => {
    for (const port of ports) socket.send(request, port, '127.0.0.1');
  }, 100);
  onTestFinished(() => {
    clearInterval(retry);
    socket.close();
  });
  const answer: unknown[] = await once(socket, 'message');
  expect(JSON.parse(String(answer[0]))).toMatchObject({ type: 'Answer', sequence: 1, counter: 1 });
});
