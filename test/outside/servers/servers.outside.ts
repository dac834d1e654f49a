/** Installed servers: their shared start-up, a module of the user's, and bad input. */
import { writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { installedCommand } from '../../../sim/programs/linux/index.ts';
import { search as searchRuns } from '../../../sim/pipeline/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { opened } from '../../linux/servers.ts';

const canRun =
  process.platform === 'linux' &&
  process.arch === 'x64' &&
  ['cc', 'etcd', 'redis-server'].every((name) => installedCommand(name, '.'));
if (!canRun) console.warn('real servers are skipped: apt-get install gcc etcd-server redis-server');

const folder = temporaryFolder();

function written(name: string, text: string): string {
  writeFileSync(`${folder}/${name}`, text);
  return `${folder}/${name}`;
}

async function outcomeOf(programs: string, more = '') {
  const file = written('case.yaml', `programs: ${programs}\nduration: 5s\n${more}`);
  const { code, out, err } = await cli([file, '--seed', '1', '--no-trace']);
  return { code, text: out + err };
}

describe.skipIf(!canRun)('real servers', () => {
  test('the runs of a search share their start-up', async () => {
    const programs = { s: { run: 'etcd', count: 3 } };
    const scenario = { programs, faults: ['pause'], machine: 'mild', duration: '100ms' };
    const subject = await opened('idle', JSON.stringify(scenario));
    const times: number[] = [];
    const holds = ({ readyAt }: { readonly readyAt: number }) => times.push(readyAt) > 0;
    await searchRuns({ subject, seed: '1' }, { runs: 4, probes: [{ id: 't', title: 't', holds }] });
    expect(new Set(times).size).toBe(1);
  });

  test("a user's module has options, files and a one-time initialisation", async () => {
    written(
      'own.mjs',
      `export const server = {
        executables: ['sh'],
        install: 'apt-get install dash',
        start: ({ host, hosts, options }) => ({
          files: { '/data/greeting': options.greeting + ' ' + host + ' of ' + hosts.length + ' ' },
          init: [['/bin/sh', '-c', 'printf x >> /data/greeting']],
          args: ['-c', 'echo "$(cat /data/greeting)."; exec sleep 100'],
          ready: [],
        }),
      };`,
    );
    const { code, text } = await outcomeOf(
      '{ s: { run: ./own.mjs, server: true, count: 2, options: { greeting: hello } } }',
      'faults: [{ at: 1s, crash: s-2, for: 1s }]',
    );
    expect([code, text.match(/hello s-2 of 2 x\./g)?.length]).toEqual([0, 2]);
  });

  const module = (fields: string) =>
    `export const server = { executables: ['sh'], install: 'get it', ${fields} };`;
  const shell = (line: string, ready = '[]') =>
    module(`start: () => ({ args: ['-c', '${line}'], ready: ${ready} })`);

  test.each(
    [
      ['{ run: etcd, options: { prot: 1 } }', 2, /options of etcd: .*"prot"/],
      ['{ run: etcd, options: { bin: ./none } }', 2, /needs \.\/none, which is not installed/],
      [
        '{ run: redis, options: { engine: server }, args: [--wrong] }',
        3,
        /does not start[^]*wrong/,
      ],
      [
        module("executables: ['no-such'], start() {}"),
        2,
        /no-such, which is not installed: get it/,
      ],
      ['{ run: etcd, args: [--wrong] }', 3, /first printed: .*not defined: -wrong/],
      ['{ run: redis, options: { bin: ./redis } }', 2, /bin needs engine/],
      [module('start: () => ({ arg: [], ready: [] })'), 2, /start\(\) of .*"arg"/],
      [
        module("tested: ['1'], start: () => ({ args: ['/x'], ready: [{ port: 1 }] })"),
        3,
        /only with 1/,
      ],
      [
        shell('echo waiting; sleep 999', '[{ port: 1 }]'),
        3,
        /on port 1. It last printed:\s+waiting/,
      ],
      [shell('echo broken; sleep 0.1; exit 4'), 3, /has failed \d times[^]*broken/],
    ].map((row, i) => [...row, i] as [string, number, RegExp, number]),
  )('bad input: %s', async (given, code, pattern, i) => {
    const isModule = given.startsWith('export');
    if (isModule) written(`${i}.mjs`, given);
    const program = isModule ? `{ run: ./${i}.mjs, server: true }` : given;
    expect(await outcomeOf(`{ s: ${program} }`)).toEqual({
      code,
      text: expect.stringMatching(pattern),
    });
  });
});
