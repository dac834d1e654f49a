/** Several machines, each a process with its own checkout: over a real Redis, and as shards. */
import { appendFileSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { afterAll, describe, expect, test } from 'vitest';
import { isInstalled } from '../redis/real-redis.ts';
import { amount } from '../../helpers/amount.ts';
import { ownRedis } from './own-redis.ts';
import { answerOf, project, schism, SLOW, START, until } from './project.ts';

if (!isInstalled) console.warn('NOTICE: no redis-server, so campaigns over a queue are not tested');

const expected = answerOf(await schism(project(), `${START} --jobs 1`).result());

const closing: (() => unknown)[] = [];
afterAll(() => Promise.all(closing.map((close) => close())));

async function redisFor(...given: Parameters<typeof ownRedis>) {
  const redis = await ownRedis(...given);
  closing.push(redis.kill);
  return redis;
}

function clientOf(url: string): Redis {
  const client = new Redis(url);
  closing.push(() => client.disconnect());
  return client;
}

const machine = (url: string, before?: string, folder = project()) =>
  schism(folder, `campaign work --once --jobs 1 --queue ${url}`, before);

// These mostly wait for locks to expire and for clients to retry, so they run side by side.
describe.skipIf(!isInstalled).concurrent('over a queue', () => {
  test('one machine is killed, one leaves, one joins late: the result is the same', async () => {
    const { url } = await redisFor();
    const client = clientOf(url);
    const [killed, leaving] = [machine(url, 'export NAP=2000'), machine(url, 'export NAP=2000')];
    const campaign = schism(project(), `${START} --jobs 0 --queue ${url}`);
    await campaign.hasPlayed();
    const active = `schism:${campaign.lines('started')[0]?.id}:active`;
    await until(async () => (await client.llen(active)) === 2);
    killed.child.kill('SIGKILL');
    leaving.child.kill('SIGTERM');
    const late = machine(url);
    expect(answerOf(await campaign.result())).toEqual(expected);
    expect([await leaving.code, await late.code]).toEqual([143, 0]);
    expect(await client.keys('*job*')).toEqual([]);
  });

  test('Redis is down for a while and restarts empty: the result is the same', async () => {
    const { url, port, kill } = await redisFor();
    const folder = project();
    const [worker, leaving] = [machine(url, SLOW, folder), machine(url, SLOW)];
    await Promise.all([worker.hasSaid('ready'), leaving.hasSaid('ready')]);
    const campaign = schism(project(), `${START} --jobs 0 --queue ${url}`);
    await campaign.hasPlayed();
    await kill();
    await leaving.hasSaid('is unreachable');
    leaving.child.kill('SIGINT');
    // Longer than a worker's lock on its job lasts.
    await sleep(amount(11_000, 60_000));
    expect(await leaving.code).toBe(130);
    writeFileSync(join(folder, 'awake'), '');
    await redisFor([], port);
    expect(answerOf(await campaign.result())).toEqual(expected);
    expect(campaign.said.err).toMatch(/is unreachable.*is reachable again/s);
    expect(await worker.code).toBe(0);
  });

  test('Ctrl-C ends a campaign while Redis is down, and it resumes without a queue', async () => {
    const [{ url, kill }, folder] = [await redisFor(), project()];
    const campaign = schism(folder, `${START} --jobs 1 --queue ${url}`, SLOW);
    await campaign.hasPlayed();
    await kill();
    await campaign.hasSaid('is unreachable');
    campaign.child.kill('SIGINT');
    expect(await campaign.code).toBe(130);
    expect(answerOf(await schism(folder, 'campaign resume -j2 --json').result())).toEqual(expected);
  });

  test('a Redis that is full is waited for', async () => {
    const { url } = await redisFor(['--maxmemory', '1']);
    const campaign = schism(project(), `${START} --jobs 1 --queue ${url}`);
    await campaign.hasSaid('OOM');
    await clientOf(url).config('SET', 'maxmemory', '0');
    expect(answerOf(await campaign.result())).toEqual(expected);
  });

  test('a machine with different code is refused, and runs nothing', async () => {
    const [{ url }, other] = [await redisFor(), project()];
    appendFileSync(join(other, 'lock.mjs'), '// Changed.\n');
    const campaign = schism(project(), `${START} --jobs 0 --queue ${url}`);
    const worker = machine(url, undefined, other);
    expect(await worker.code).toBe(2);
    expect(worker.said.err).toContain('was started with different code');
    campaign.child.kill('SIGINT');
    expect((await campaign.result()).runs).toBe(0);
  });

  test.each([
    [['--requirepass', 'other'], 'WRONGPASS'],
    [['--requirepass', 'sesame', '--maxmemory-policy', 'allkeys-lru'], 'set it to noeviction'],
  ])('a server with %j is refused, and the password is not shown', async (options, why) => {
    const [{ url }, folder] = [await redisFor(options), project()];
    const { code, said } = schism(folder, `${START} --queue ${url.replace('//', '//:sesame@')}`);
    expect([await code, existsSync(join(folder, 'out'))]).toEqual([2, false]);
    expect(said.out).toContain(why);
    expect(said.out + said.err).not.toContain('sesame');
  });
});

test('a search with the strategy and seed of a finding fails in the same run', async () => {
  const { scenario, strategy, seed, run } = expected.found[0] ?? {};
  const search = schism(project(), `search ${scenario} --strategy ${strategy} -s ${seed} --json`);
  expect(await search.code).toBe(1);
  expect(JSON.parse(search.said.out)).toMatchObject({ found: { run } });
});

test('shards divide the runs, and their findings replay after a merge', async () => {
  const [folder, shards] = [project(), [project(), project(), project()]];
  const parts = await Promise.all(
    shards.map((one, index) => schism(one, `${START} --jobs 1 --shard ${index + 1}/3`).result()),
  );
  const stores = shards.map((one) => `'${one}/out/campaigns'`).join(' ');
  const { runs, findings, doubts } = await schism(
    folder,
    `campaign merge ${stores} --json`,
  ).result();
  expect([runs, doubts]).toEqual([1000, []]);
  const found = parts.flatMap((part) => part.findings);
  expect(new Set(findings.map(({ id }) => id))).toEqual(new Set(found.map(({ id }) => id)));
  expect(await schism(folder, `replay ${findings[0]?.files?.trace}`).code).toBe(0);
});
