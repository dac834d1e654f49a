/** Services on published frameworks start unchanged, by their usual commands. */
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runFile, type Told } from '../../programs/run-programs.ts';
import { copyLock } from '../locked.ts';
import { play } from '../play.ts';
import { offline } from '../services/services.ts';
import { scenarioOf, services } from './services.ts';
import { useMemoryForFiles } from '../in-memory.ts';

useMemoryForFiles();

const run = promisify(execFile);
const beside = (name: string) => fileURLToPath(new URL(name, import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'frameworks-'));
const TIMEOUT_MS = 600_000;

function build(service: string, command: string, ...args: string[]): Promise<unknown> {
  const env = { ...process.env, ...offline };
  const cwd = join(folder, service);
  return run(join(folder, 'node_modules/.bin', command), args, { cwd, env });
}

beforeAll(async () => {
  cpSync(beside('project'), folder, { recursive: true });
  copyLock(beside('project'), folder);
  const flags = ['--ignore-scripts', '--no-audit', '--no-fund', '--prefer-offline'];
  await run('npm', ['ci', '--legacy-peer-deps', ...flags], { cwd: folder });
  const builds = [build('nest', 'tsc'), build('prisma', 'prisma', 'generate')];
  await Promise.all([...builds, build('next', 'next', 'build')]);
}, TIMEOUT_MS);
afterAll(() => rmSync(folder, { recursive: true }));

test.each(Object.keys(services))(
  '%s: a user signs up and logs in, and a seed repeats its run',
  async (name) => {
    const runs = await play(scenarioOf(name), folder, [7, 8, 7]);
    for (const { said, violation } of runs) {
      expect(violation).toBe(null);
      expect(said).toContain('client: 201 200 401');
      expect(said.join()).not.toContain(folder);
    }
    expect(runs[2]).toEqual(runs[0]);
  },
  TIMEOUT_MS,
);

function runAlone(file: string, ...args: string[]): Promise<Told> {
  const scenario = { name: file, programs: { one: { run: `./${file}`, args } }, duration: '5s' };
  return runFile(JSON.stringify(scenario), join(folder, 'test.yaml'), '1');
}

test('bcrypt and argon2 give the hashes and errors of plain Node, and take time', async () => {
  const { stdout } = await run(process.execPath, [join(folder, 'hashes.mjs')]);
  const { said } = await runAlone('hashes.mjs');
  expect(said.map((line) => line.replace('one: ', ''))).toEqual(stdout.trimEnd().split('\n'));
});

const unsupported = 'amqplib better-sqlite3 child_process kafkajs sharp'.split(' ');

test.each(unsupported)('the use of %s is refused, and all others are listed', async (name) => {
  const outcome = await runAlone('unsupported.mjs', name).catch((error: unknown) => error);
  expect(outcome).toMatchObject({ name: 'NotSimulatedError' });
  const [first, ...rest] = (outcome as Error).message.split('\n');
  expect(first).toContain(`does not simulate: ${name}`);
  const listed = rest.flatMap((line) => /unsupported\.mjs:\d+: (\S+)/.exec(line)?.[1] ?? []);
  expect(listed.toSorted()).toEqual(unsupported);
});

test('a program that imports them and uses none runs', async () => {
  expect((await runAlone('unsupported.mjs')).said).toEqual(['one: started']);
});
