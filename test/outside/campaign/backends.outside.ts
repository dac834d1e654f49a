/** Conformance: both backends give the same guarantees, with and without failures. */
import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import parse from 'parse-prometheus-text-format';
import { afterAll, describe, expect, test } from 'vitest';
import { freePort } from '../free-port.ts';
import { isInstalled } from '../redis/real-redis.ts';
import { amount, isSoak } from '../../helpers/amount.ts';
import { ownRedis } from './own-redis.ts';
import { answerOf, project, schism, SLOW, START, until } from './project.ts';

const expected = answerOf(await schism(project(), `${START} --jobs 1`).result());
// Only the soak repeats these tests over a queue, which machines.outside.ts tests.
const redis = isSoak && isInstalled ? await ownRedis() : null;
if (isSoak && redis === null) console.warn('NOTICE: no redis-server, so BullMQ is not tested');
afterAll(() => redis?.kill());

const backends = [['this machine', ''], ...(redis ? [['BullMQ', `--queue ${redis.url}`]] : [])];

describe.each(backends)('on %s', (_name, backend) => {
  const start = `${START} --jobs 2 ${backend}`;
  const resume = `campaign resume --json --jobs 2 ${backend}`;

  const finished = project();
  let whole: ReturnType<typeof schism> | undefined;
  const undisturbed = () => (whole ??= schism(finished, `${start} --jobs ${amount(3, 8)}`));

  test('several workers find what one finds', async () => {
    const campaign = undisturbed();
    expect(answerOf(await campaign.result())).toEqual(expected);
    expect(expected.found[0]).toMatchObject({ invariant: 'lock/mutual-exclusion' });
    expect([await campaign.code, expected.runs]).toEqual([1, 1000]);
  });

  // These two mostly wait for reports of progress.
  test.concurrent('a SIGKILL after each report loses and changes nothing', async () => {
    const folder = project();
    let done = 0;
    for (const args of amount([start, resume], [start, resume, resume])) {
      const campaign = schism(folder, `${args} --jobs 1`, 'export NAP=50');
      await until(() => campaign.lines('progress').some(({ runs }) => runs > done));
      campaign.child.kill('SIGKILL');
      expect(await campaign.code).toBe(null);
      const { runs, findings, state } = await schism(folder, 'campaign status --json').result();
      done = runs;
      expect(state).toBe('stopped');
      expect(runs).toBeGreaterThanOrEqual(campaign.lines('progress').at(-1)?.runs ?? 0);
      for (const { id } of campaign.lines('finding'))
        expect(findings.map((one) => one.id)).toContain(id);
    }
    expect(answerOf(await schism(folder, resume).result())).toEqual(expected);
  });

  test.concurrent('it serves metrics and holds its lock; Ctrl-C gives a report', async () => {
    const [folder, port] = [project(), await freePort()];
    const campaign = schism(folder, `${start} --runs 1000000000 --metrics ${port}`, 'export NAP=2');
    await until(() => campaign.lines('progress').some((one) => one.runs > 0 && one.workers > 0));
    const text = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
    expect(parse(text).map(({ name }) => name)).toContain('schism_campaign_lag_seconds');
    expect(text).toMatch(/runs_total\S+ [1-9].*_workers\S+ 2\n/s);
    const second = schism(folder, resume);
    expect([await second.code, second.said.out]).toEqual([2, expect.stringContaining('in use')]);
    campaign.child.kill('SIGINT');
    expect(await campaign.code).toBe(130);
    const { report } = await campaign.result();
    expect(readFileSync(join(folder, report), 'utf8')).toContain('is not finished');
  });

  test('a full disk stops the campaign, and it resumes when there is space', async () => {
    const folder = project();
    const full = schism(folder, start, 'ulimit -f 12');
    expect(await full.code).toBe(2);
    expect(full.said.out).toMatch(/cannot write .*campaign resume/);
    expect(answerOf(await schism(folder, resume).result())).toEqual(expected);
  });

  test('damage to the store is reported and repaired, and changed code is refused', async () => {
    const folder = finished;
    const own = join(folder, (await undisturbed().result()).folder);
    const journal = join(own, 'journal.jsonl');
    writeFileSync(journal, readFileSync(journal, 'utf8').replace('"events":', '"events":1'));
    rmSync(join(own, 'findings'), { recursive: true });
    const { doubts, findings } = await schism(folder, 'campaign report --json').result();
    expect(doubts[0]?.text).toMatch(/journal.jsonl:2 is damaged/);
    expect(await schism(folder, `replay ${findings[0]?.files?.trace}`).code).toBe(0);
    expect(await schism(folder, `run ${findings[0]?.files?.scenario}`).code).toBe(0);
    expect(answerOf(await schism(folder, resume).result())).toEqual(expected);
    appendFileSync(join(folder, 'lock.mjs'), '// Changed.\n');
    const changed = schism(folder, resume);
    expect(await changed.code).toBe(2);
    expect(changed.said.out).toContain('sound.yaml, or code that it uses, has changed');
  });

  test.each([
    ['runs out of memory', 'leak.yaml --memory 128', /ran out of memory/],
    ['never returns', 'loop.yaml --run-timeout 3s', /did not end within 3 s/],
  ])(
    'a protocol that %s is abandoned and reported, and the rest continues',
    async (_how, args, why) => {
      const both = start.replace('scenarios', `scenarios/sound.yaml ${args}`);
      const campaign = schism(project(), `${both} --jobs 3 --runs 320`);
      const { doubts, runs } = await campaign.result();
      expect(await campaign.code).toBe(3);
      expect(doubts[0]?.text).toMatch(why);
      expect(doubts.at(-1)?.text).toContain('no longer searched');
      expect(runs).toBeGreaterThan(200);
    },
  );

  test('--time ends the campaign, and warns that results depend on machine speed', async () => {
    const campaign = schism(project(), `${start} --time 1s`, SLOW);
    const { state, runs } = await campaign.result();
    expect([state, runs < 1000]).toEqual(['finished', true]);
    expect(campaign.said.err).toContain('depend on machine speed');
  });
});
