/** The built command line gives the same with one thread and with three, whatever code it runs. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { sampleOf } from '../helpers/sample.ts';

vi.setConfig({ testTimeout: 600_000 });

const built = resolve('dist/sim/cli/main.js');
const folder = temporaryFolder();
const out = ['--out', join(folder, 'kept.msgpack')];

function schism(...args: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [built, ...args, '--json']);
  expect(String(stderr)).not.toContain('a worker died');
  const untimed = (key: string, value: unknown) => (key === 'cpuMs' ? undefined : value);
  return { status, result: JSON.parse(String(stdout), untimed) as Record<string, unknown> };
}

const own = join(folder, 'own.yaml');
const protocol = relative(folder, 'test/examples/lock.ts');
writeFileSync(
  own,
  JSON.stringify({ name: 'own', protocol, cluster_config: { nodes: 3 }, seed: 1 }),
);
const late = 'test/examples/late.yaml';

const COMMANDS: [what: string, args: string[], status: number][] = [
  ['seeds, from the quick start', ['run', late, '--runs=6'], 1],
  ['seeds of programs', ['run', 'scenarios/programs/lock.yaml', '--runs=6', '--seed=1'], 0],
  ["a search of a user's module", ['search', own, '--runs=2100', ...out], 0],
  ['mutants', ['mutants', '--protocol=raft', '--only=quorum-half,quorum-third', '--seeds=2'], 0],
];

test.each(sampleOf(2, COMMANDS))('three threads give what one gives: %s', (_what, args, status) => {
  const alone = schism(...args, '--jobs=1');
  expect(alone).toMatchObject({ status });
  expect(schism(...args, '--jobs=3')).toEqual(alone);
});

test('a long trace shrinks to the same few events with one thread and with three', () => {
  const trace = join(folder, 'late.msgpack');
  schism('run', late, '--no-html', '--out', trace);
  const [alone, shared] = ['1', '3'].map((jobs) => ({
    ...schism('shrink', trace, '--jobs', jobs, ...out).result,
    bytes: readFileSync(join(folder, 'kept.msgpack')),
  })) as Record<string, unknown>[];
  expect(alone?.['before']).toBeGreaterThan(20_000);
  expect(alone?.['after']).toBeLessThan(40);
  expect(shared).toEqual(alone);
});

test('Ctrl-C ends a search on three threads with a report', async () => {
  const args = [built, 'search', own, '--until-fail', '--jobs=3', ...out];
  const child = spawn(process.execPath, args, { env: { ...process.env, SCHISM_PROGRESS: '' } });
  onTestFinished(() => void child.kill('SIGKILL'));
  let [text, progress] = ['', ''];
  child.stdout.on('data', (part: Buffer) => (text += String(part)));
  child.stderr.on('data', (part: Buffer) => (progress += String(part)));
  await vi.waitUntil(() => progress.includes('runs/s'), 300_000);
  child.kill('SIGINT');
  expect(await once(child, 'close')).toEqual([130, null]);
  expect(text).toContain('interrupted');
});
