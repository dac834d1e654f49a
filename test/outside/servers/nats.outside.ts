/** The shipped JetStream workload shows the lost stream of the gallery, from a stored timeline. */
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

function runKilledBefore(call: string, file: string) {
  const faults = [
    { at: '0s', for: '10ms', failpoint: { nodes: 'nats', before: call, file, effect: 'kill' } },
    // By then the client has audited the stream once, and has to do so again.
    { at: '5s', for: '10ms', kill: 'nats' },
  ];
  // Old builds have further bugs in what is left out here.
  const text = readFileSync(`${HOME}/single.yaml`, 'utf8')
    .replaceAll(' ./', ` ${relative(folder, HOME)}/`)
    .replace(
      'LOAD_SECONDS: 5',
      "LOAD_SECONDS: 1, WITHOUT: 'memory,delete-stream,restore,delete-message,purge,rollup'",
    )
    .replace(', encrypted]', ']')
    .replace(/^faults:.*/m, `faults: ${JSON.stringify(faults)}`);
  writeFileSync(`${folder}/nats.yaml`, text);
  return cli([`${folder}/nats.yaml`, '--seed', '1', '--no-trace']);
}

test.runIf(canRun)('a kill between meta.inf and meta.sum loses the stream (seed 1)', async () => {
  const { code, out } = await runKilledBefore('write', '*/meta.sum*');
  expect(out).toMatch(/killed before it writes \S+meta\.sum[^]*STREAM\.CREATE.*: state=/);
  expect(out).toMatch(/checksum[^]*STREAM\.INFO.*: stream not found/);
  expect(out).toContain('always/no-lost-stream is violated');
  expect(code).toBe(1);
});

test.runIf(canRun)('a kill before both files does no harm (seed 1)', async () => {
  expect(await runKilledBefore('create', '*/meta.inf*')).toMatchObject({ code: 0 });
});
