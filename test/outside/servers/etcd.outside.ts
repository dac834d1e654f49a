/** The shipped etcd workload shows etcd's issue 18810, from a stored timeline. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { expect, test } from 'vitest';
import { installedCommand } from '../../../sim/programs/linux/index.ts';
import { Draft, setting } from '../../../sim/scenario/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';

const canRun =
  process.platform === 'linux' &&
  process.arch === 'x64' &&
  ['cc', 'curl', 'etcd'].every((name) => installedCommand(name, '.'));
if (!canRun) console.warn('the etcd workload is skipped: apt-get install gcc curl etcd-server');

/** 3.4.35 and 3.5.17 have the fix. */
function hasBug(): boolean {
  const printed = execFileSync(installedCommand('etcd', '.') ?? 'etcd', ['--version']).toString();
  const [, minor, patch] = /3\.(\d+)\.(\d+)/.exec(printed) ?? [];
  return (minor === '4' && Number(patch) < 35) || (minor === '5' && Number(patch) < 17);
}
const canFail = canRun && hasBug();
if (canRun && !canFail) console.warn("etcd's panic is skipped: the installed build has the fix");

const [HOME, folder] = ['scenarios/servers/etcd', temporaryFolder()];

/** The disk fills up again and again, so the exact timing of the requests does not matter. */
function run(operations: string, times: number) {
  const disk = { nodes: 'etcd', problem: 'full' };
  const faults = Array.from({ length: times }, (_, i) => ({
    at: `${1 + 3 * i}s`,
    for: '1s',
    disk,
  }));
  const text = readFileSync(`${HOME}/single.yaml`, 'utf8').replaceAll(
    ' ./',
    ` ${relative(folder, HOME)}/`,
  );
  const draft = Draft.of(text).with([
    { path: ['programs', 'client', 'env', 'ONLY'], value: operations },
    ...setting({ faults, duration: `${3 * times + 4}s` }),
  ]);
  writeFileSync(`${folder}/etcd.yaml`, draft.text);
  return cli([`${folder}/etcd.yaml`, '--seed', '1', '--no-trace']);
}

test.runIf(canFail)('etcd panics after a defragmentation on a full disk (seed 1)', async () => {
  const { code, out } = await run('put,defragment', 20);
  expect(out).toMatch(/✗ servers\/no-crash: .*nil pointer[^]*failed to defragment/);
  expect(out).toMatch(/KV\/Put \{key=\w value=v\d+[^]*etcd runs with ETCD_SNAPSHOT_COUNT=/);
  expect(code).toBe(1);
});

test.runIf(canRun)('without it, a full disk breaks no rule (seed 1)', async () => {
  expect(await run('put,delete,txn,range,watch', 1)).toMatchObject({ code: 0 });
});

const repeat = (bug: string) =>
  spawnSync('bash', [`${HOME}/repeat.sh`, bug, String(installedCommand('etcd', '.'))], {
    encoding: 'utf8',
  });

test.runIf(canFail)("the gallery's command repeats the refused write without Schism", () => {
  const { stdout, status } = repeat('refused-write');
  expect(stdout).toMatch(/b should not exist.*\n.*"key":"Yg=="/);
  expect(status).toBe(1);
  expect(repeat('no-such-bug')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('refused-write'),
  });
});
