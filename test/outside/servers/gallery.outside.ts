/** Installed servers: the gallery's findings, and `finally` on three servers. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { simulate } from '../../../sim/index.ts';
import { installedCommand } from '../../../sim/programs/linux/index.ts';
import { search as searchRuns } from '../../../sim/pipeline/index.ts';
import { etcd, nats, redis } from '../../../sim/programs/stand-ins/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { amount } from '../../helpers/amount.ts';
import { opened } from '../../linux/servers.ts';
import { briefSearch } from '../brief-search.ts';

const canRun =
  process.platform === 'linux' &&
  process.arch === 'x64' &&
  ['cc', 'etcd', 'nats-server', 'redis-server'].every((name) => installedCommand(name, '.'));
if (!canRun)
  console.warn(
    'real servers are skipped: apt-get install gcc etcd-server nats-server redis-server',
  );

const newerNats = process.env['SCHISM_NEWER_NATS'];
if (!newerNats) console.warn('SCHISM_NEWER_NATS names no NATS 2.10: sync_interval is not tested');

const folder = temporaryFolder();
const TWICE = 'always/no-number-is-confirmed-twice';

const search = (name: string, ...flags: string[]) =>
  cli(['search', `scenarios/servers/${name}.yaml`, '--seed', '1', '-o', `${folder}/`, ...flags]);

describe.skipIf(!canRun)('real servers', () => {
  const quick = [['etcd-serializable', 'programs/linearizable']];
  const slow = [
    ['jetstream', TWICE],
    ['etcd-no-fsync', 'programs/linearizable'],
    ['etcd-lock', TWICE],
    ['sentinel', TWICE],
  ];

  test.each(amount(quick, [...quick, ...slow]))(
    'a search of %s violates %s, and its trace replays',
    async (name, invariant) => {
      const story = await briefSearch(`scenarios/servers/${name}.yaml`, 1, folder, { runs: 300 });
      expect(story).toContain(`✗ ${invariant}`);
      expect((await cli(['replay', `${folder}/${name}-1.msgpack`])).out).toContain('the same run');
    },
  );

  const safe = ['etcd', 'etcd-lock-fenced', 'jetstream-replicated', 'sentinel-wait'];

  test.each(amount(['etcd'], safe))('a search of %s finds nothing', async (name) => {
    const { code, out } = await search(name, '--runs', String(amount(6, 100)));
    expect([code, out]).toEqual([0, expect.stringContaining('no violation')]);
  });

  test.runIf(newerNats).each([
    ['2m', TWICE],
    ['always', undefined],
  ])('NATS 2.10 with sync_interval %s violates %s (seed 1)', async (interval, invariant) => {
    const text = readFileSync('scenarios/servers/jetstream-synced.yaml', 'utf8').replace(
      'sync_interval: always',
      `sync_interval: ${interval}, bin: ${JSON.stringify(newerNats)}`,
    );
    const subject = await opened('jetstream-synced', text);
    const runs = invariant === undefined ? amount(12, 100) : 300;
    const { found } = await searchRuns({ subject, seed: '1' }, { runs });
    expect(found?.violation.invariant).toBe(invariant);
  });

  test('finally reads what a program has written', async () => {
    const read: unknown[] = [];
    await simulate({
      programs: {
        kv: { run: etcd(), count: 3 },
        bus: { run: nats() },
        cache: { run: redis({ engine: 'server', password: 'two words' }), count: 2 },
        app: { run: './writer.ts', after: ['kv', 'bus', 'cache'] },
      },
      async finally({ 'kv-2': kv, bus, 'cache-2': replica }) {
        const large = (await kv?.get('large'))?.length;
        read.push(large, await kv?.entries('a/'), await bus.stream('s'), await replica?.get('k'));
      },
      faults: [],
      duration: '1s',
      quiet: '1s',
      runs: 1,
      seed: 1,
      time: '200s',
    });
    expect(read).toEqual([300_000, { 'a/1': 'ä' }, [{ seq: 1, subject: 's', data: 'hi' }], 'ö']);
  });
});
