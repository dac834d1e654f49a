/** Traces of Linux on x64 replay on Windows and on Arm. */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { temporaryFolder } from '../../cli/harness.ts';
import { needs } from '../../helpers/needs.ts';
import { copyInstalled } from '../install/installed.ts';

const PLATFORM = resolve('.ci/platform');
const SCHISM = 'node_modules/schism/dist/sim/cli/main.js';
const DIVERGED = 4;
/** Vitest cannot interrupt a synchronous call. */
const HANG_MS = 200_000;
const STORED = [
  'raft/stale-append-reply.msgpack',
  'multi-paxos/paxos-reconfig-state-lost.msgpack',
  'pbft/pbft-vc-not-verified.msgpack',
];

const project = join(temporaryFolder(), 'My Project');

function run(command: string, ...args: string[]): SpawnSyncReturns<string> {
  return spawnSync(command, args, { cwd: project, encoding: 'utf8', timeout: HANG_MS });
}

function record(trace: string): void {
  const { status, stdout, stderr } = run(process.execPath, SCHISM, 'scenario.yaml', '-o', trace);
  expect(status, stdout + stderr).toBe(0);
}

beforeAll(() => {
  cpSync(join(import.meta.dirname, 'project'), project, { recursive: true });
  writeFileSync(join(project, 'package.json'), '{}');
  copyInstalled(project);
  for (const trace of STORED) cpSync(join('traces', trace), join(project, trace));
  record('program.msgpack');
});

afterAll(() => void run(PLATFORM, 'windows', 'wait'));

describe.each([
  ['windows', /^win32 x64 v26\./],
  ['arm', /^linux arm64 v26\./],
])('%s', (platform, build) => {
  const node = (...args: string[]) => run(PLATFORM, platform, 'node', ...args);

  beforeEach(() => {
    needs(`.ci/platform ${platform} install`, run(PLATFORM, platform, 'installed').status === 0);
  });

  test('is the intended build of Node', () => {
    const { stdout, stderr } = node('-p', '[os.platform(), os.arch(), process.version].join(" ")');
    expect(stdout, stderr).toMatch(build);
  });

  test.each([...STORED, 'program.msgpack'])('replays %s without a warning', (trace) => {
    const { status, stdout, stderr } = node(SCHISM, 'replay', trace, '--json');
    expect(status, stdout + stderr).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ outcome: 'same', divergence: null });
    expect(stderr).not.toContain('Warning');
  });
});

test('a replay notices one different value of the program', () => {
  const program = join(project, 'host-values.mjs');
  const source = readFileSync(program, 'utf8');
  writeFileSync(program, source.replace('path.delimiter', 'path.win32.delimiter'));
  record('different.msgpack');
  writeFileSync(program, source);
  const { status, stdout } = run(process.execPath, SCHISM, 'replay', 'different.msgpack');
  expect([status, stdout]).toEqual([DIVERGED, expect.stringContaining('paths')]);
});
