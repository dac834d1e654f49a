/** `.ci/release`, with stand-ins for the commands that its stages start. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { needsLinux, needsTools } from '../helpers/needs.ts';

const folder = temporaryFolder();

/** It prints its arguments, and fails if the last one is `$FAILING`. */
const STAND_IN = '#!/usr/bin/env bash\necho "started $*"\n[ "${!#}" != "$FAILING" ]\n';

function release(stages: readonly string[], failing = '') {
  needsLinux();
  needsTools('bash');
  const ci = join(folder, '.ci');
  mkdirSync(ci, { recursive: true });
  cpSync('.ci/release', join(ci, 'release'));
  for (const name of ['run', 'npm']) writeFileSync(join(ci, name), STAND_IN, { mode: 0o755 });
  const env = { PATH: `${ci}:${process.env['PATH'] ?? ''}`, FAILING: failing };
  const { status, stdout } = spawnSync(join(ci, 'release'), stages, { env, encoding: 'utf8' });
  const commands = stdout.match(/(?<=^started ).*/gm) ?? [];
  const started = commands.map((line) =>
    line.replace(/^run --silent (?:soak|bench) -- (?:--amount \d+ )?/, ''),
  );
  return { status, started, failed: stdout.match(/^\w+(?= FAILED)/gm) ?? [] };
}

const ALL = [
  '--all',
  'clean judged',
  'raft multi-paxos pbft',
  'checkers',
  'mutants',
  'finds --check',
];

test('it runs every stage once', () => {
  expect(release([])).toEqual({ status: 0, started: ALL, failed: [] });
});

test.each([
  ['tests', '--all'],
  ['draw', 'judged'],
  ['mutants', 'mutants'],
  ['finds', '--check'],
])('it fails if the stage %s does, and still runs the others', (stage, failing) => {
  expect(release([], failing)).toEqual({ status: 1, started: ALL, failed: [stage] });
});

test('it runs only the named stages, and none if a name is wrong', () => {
  expect(release(['checkers'])).toEqual({ status: 0, started: ['checkers'], failed: [] });
  expect(release(['checkers', 'soak'])).toEqual({ status: 2, started: [], failed: [] });
});
