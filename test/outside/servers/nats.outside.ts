/** The shipped JetStream workload shows the lost stream of the gallery, from a stored timeline. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { expect, test } from 'vitest';
import { installedCommand } from '../../../sim/programs/linux/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';

const canRun =
  process.platform === 'linux' &&
  process.arch === 'x64' &&
  ['cc', 'nats-server'].every((name) => installedCommand(name, '.'));
if (!canRun) console.warn('the JetStream workload is skipped: apt-get install gcc nats-server');

const [HOME, folder] = ['scenarios/servers/nats', temporaryFolder()];

function runKilledBefore(call: string, file: string, { without = 'rollup', isKnown = false } = {}) {
  const faults = [
    { at: '0s', for: '10ms', failpoint: { nodes: 'nats', before: call, file, effect: 'kill' } },
    // By then the client has audited the stream once, and has to do so again.
    { at: '5s', for: '10ms', kill: 'nats' },
  ];
  // Old builds have further bugs in what is left out here.
  const leftOut = 'boundaries,memory,delete-stream,restore,delete-message,purge';
  const text = readFileSync(`${HOME}/single.yaml`, 'utf8')
    .replaceAll(' ./', ` ${relative(folder, HOME)}/`)
    .replace('LOAD_SECONDS: 5', `LOAD_SECONDS: 1, WITHOUT: '${leftOut},${without}'`)
    .replace(/^known:[^]*/m, (list) => (isKnown ? list : ''))
    .replace(', encrypted]', ']')
    .replace(/^faults:.*/m, `faults: ${JSON.stringify(faults)}`);
  writeFileSync(`${folder}/nats.yaml`, text);
  return cli([`${folder}/nats.yaml`, '--seed', '1', '--no-trace']);
}

test.runIf(canRun)('a kill between meta.inf and meta.sum loses the stream (seed 1)', async () => {
  const { code, out } = await runKilledBefore('write', '*/meta.sum*');
  expect(out).toMatch(/killed before it writes \S+meta\.sum[^]*STREAM\.CREATE.*: state=/);
  expect(out).toMatch(/checksum[^]*STREAM\.INFO.*: stream not found/);
  expect(out).toContain('✗ always/atomic-stream-setup: ');
  expect(code).toBe(1);
});

test.runIf(canRun)("the scenario's list knows that loss (seed 1)", async () => {
  const { out } = await runKilledBefore('write', '*/meta.sum*', { isKnown: true });
  expect(out).toMatch(
    /known failure always\/atomic-stream-setup \(creation, after a restart\) occurred/,
  );
  expect(out).toContain('✓ passed');
});

test.runIf(canRun)('a kill before both files does no harm (seed 1)', async () => {
  expect(await runKilledBefore('create', '*/meta.inf*')).toMatchObject({ code: 0 });
});

test.runIf(canRun)("a typo in WITHOUT is the user's mistake", async () => {
  const { code, err } = await runKilledBefore('create', '*/meta.inf*', { without: 'rolup' });
  expect([code, err]).toEqual([2, expect.stringContaining('WITHOUT has rolup')]);
});

const isOld =
  canRun && execFileSync(String(installedCommand('nats-server', '.')), ['-v']).includes('v2.9.');

test.runIf(isOld)(
  'sync_interval on NATS 2.9 is inconclusive, as any refused setting is',
  async () => {
    const { code, err } = await cli([
      'search',
      `${HOME}/single-power.yaml`,
      '--seed',
      '1',
      '--jobs',
      '1',
      '-o',
      `${folder}/`,
    ]);
    expect([code, err]).toEqual([3, expect.stringContaining('unknown field "sync_interval"')]);
  },
);

const newer = process.env['SCHISM_NEWER_NATS'];

test.runIf(canRun && newer && installedCommand('strace', '.'))(
  "the gallery's command repeats the lost stream without Schism",
  () => {
    const { stdout, status } = spawnSync('bash', [
      `${HOME}/repeat.sh`,
      'lost-stream',
      String(newer),
    ]);
    expect(status).toBe(1);
    expect(String(stdout)).toMatch(/"seq":1\}\s+-- killed and restarted\n.*stream not found/);
  },
);
