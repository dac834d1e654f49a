/** A saved failure after the code or the environment has changed. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { assertFixed } from '../../sim/frontends/property/index.ts';
import { changed, subject } from '../../sim/load/run/index.ts';
import { recheck, Regressions } from '../../sim/pipeline/index.ts';
import { editsOf, parseRegression, regressionText } from '../../sim/pipeline/recheck/file.ts';
import { openOrigin } from '../../sim/pipeline/recheck/origin.ts';
import { setting } from '../../sim/scenario/index.ts';
import { hideSecrets, resolveSecrets } from '../../sim/support/io/index.ts';
import { matchesHidden } from '../../sim/support/values/index.ts';
import { rememberSecrets, secretReferrer, secretsAmong } from '../../sim/support/io/index.ts';
import { cli, cliProcess, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const TOKEN = 'tok-4f9a-77c1';

/** A project whose program pays a second time at the start with the number `badStart`. */
function project(name: string) {
  const home = join(folder, name);
  const write = (file: string, text: string): void => writeFileSync(join(home, file), text);
  const build = (badStart: number, delayMs = 10, crashingStart = 0): void =>
    write(
      'till.mjs',
      `import fs from 'node:fs';
      import { observe } from 'schism/observe';
      if (process.env.API_TOKEN !== '${TOKEN}') throw new Error('wrong token');
      fs.appendFileSync('/starts', 'x');
      if (fs.readFileSync('/starts').length === ${crashingStart}) throw new Error('a second bug');
      const paid = fs.readFileSync('/starts').length === ${badStart} ? 2 : 1;
      setTimeout(() => observe({ paid }), ${delayMs});
      setInterval(() => {}, 60_000);`,
    );
  mkdirSync(home);
  build(2);
  write('.env', `DB_NAME=remittances\nAPI_TOKEN=${TOKEN}\n`);
  write(
    'rules.mjs',
    `export const always = {
      'remittances happen once': ({ till }) => till.every(({ paid }) => paid !== 2),
    };`,
  );
  const till = { run: './till.mjs', env: { API_TOKEN: TOKEN, JWT_SECRET: 'only-for-tests' } };
  const scenario = { programs: { till }, always: './rules.mjs', faults: ['kill'], duration: '4s' };
  write('till.yaml', JSON.stringify(scenario));
  const kept = join(home, 'kept');
  const trace = join(home, 'found.msgpack');
  const search = (runs: number) =>
    cliProcess([
      'search',
      join(home, 'till.yaml'),
      '-j1',
      '--seed=1',
      `--runs=${runs}`,
      '-o',
      trace,
      '--regressions',
      kept,
    ]);
  return { build, search, kept, trace };
}

slow('only a repeated run gets a tick, and a new search finds a bug that has moved', async () => {
  const { build, search, kept, trace } = project('moved');
  const lenient = (...flags: string[]) =>
    cli(['replay', trace, '--lenient', '--allow-outside', ...flags]);
  const first = search(20);
  expect(first.code, first.err).toBe(1);
  build(0);
  expect(await lenient()).toMatchObject({ code: 0, out: expect.stringMatching(/✓.*repeats the/) });
  build(0, 9);
  const guess = await lenient();
  expect(guess).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^.*\n. The violation .* not found again\.\n.*not prove a fix.*\n$/),
  });
  expect(guess.out).not.toContain('✓');
  expect((await lenient('-v')).out).toMatch(/3\s+runs\s+near\s+it,\s+and\s+16\s+runs\s+of/);
  // No run near the saved one has a second kill.
  build(3, 9);
  const anew = expect.stringMatching(/still fails.* of a new search/);
  expect(await lenient()).toMatchObject({ code: 1, out: anew });
  expect(search(20)).toMatchObject({ code: 1, err: anew });
  expect(readdirSync(kept)).toHaveLength(2);
});

slow('the check of a fix tells of a second bug when it meets it', async () => {
  const { build, search, trace } = project('second');
  const lenient = (...flags: string[]) =>
    cli(['replay', trace, '--lenient', '--allow-outside', ...flags]);
  search(20);
  build(0, 10, 2);
  expect((await lenient()).err).toMatch(/found another failure.*a second bug/);
  // No run near the saved one has a second kill.
  build(0, 10, 3);
  const { code, out } = await lenient('--json');
  const { answer, violation } = JSON.parse(out);
  expect([code, answer.outcome]).toEqual([1, 'different']);
  expect(violation.message).toContain('a second bug');
  expect(answer.searched).toBeLessThan(50);
  // The first search has found only the first bug.
  expect(answer.failedInRun).toBeGreaterThan(0);
  const again = await cli(['replay', answer.trace, '--lenient', '--allow-outside', '--json']);
  expect(JSON.parse(again.out).answer).toMatchObject({ outcome: 'still-fails', failedInRun: null });
});

slow('saved failures have neither a mask nor a secret of the environment', async () => {
  const { build, search, kept, trace } = project('secrets');
  search(20);
  const file = readFileSync(join(kept, readdirSync(kept)[0] ?? ''), 'utf8');
  expect(parseRegression(file).invariant).toBe('always/remittances-happen-once');
  const { out } = cliProcess(['trace', 'export', '--format=vitest', trace, '--allow-outside']);
  expect(out).toContain('{secret:SCHISM_JWT_SECRET}');
  expect(out + file).not.toContain(TOKEN);
  const [, scenario = '', failure = ''] = /scenario = `(.*)`;.*failure = (.*?);/s.exec(out) ?? [];
  build(0);
  await assertFixed(scenario.replaceAll('\\$', '$'), JSON.parse(failure));
});

const raft = subject({ protocol: 'raft', cluster_config: { nodes: 3 } });
const past = {
  subject: changed(raft, setting({ duration: '1ms' })),
  seed: '1',
  invariant: 'raft/log-matching',
};

slow('a new search decides if no run near the saved one tests the invariant', async () => {
  const kept = join(folder, 'untested');
  mkdirSync(kept);
  const saved = { ...past, invariant: 'raft/liveness', search: { runs: 1 } };
  writeFileSync(join(kept, 'a.regression'), regressionText(saved, '', raft));
  const regressions = new Regressions(kept, raft, () => {});
  const none = { runs: 0, work: 0, tally: {} };
  await regressions.trySaved();
  await regressions.tryFurther(none, { isOver: () => true });
  expect(regressions.undecided).toMatchObject([{ data: { outcome: 'untested' } }]);
  await regressions.trySaved();
  await regressions.tryFurther(none);
  expect(regressions.undecided).toEqual([]);
});

slow('a file stays undecided if the new search does not test its invariant either', async () => {
  const kept = join(folder, 'never');
  mkdirSync(kept);
  writeFileSync(join(kept, 'idle.mjs'), 'setInterval(() => {}, 60_000);');
  const file = join(kept, 'idle.yaml');
  const programs = { app: { run: './idle.mjs' } };
  const checks = ['graceful-shutdown'];
  writeFileSync(file, JSON.stringify({ programs, checks, faults: ['stop'], duration: '1s' }));
  const invariants = ['service/graceful-shutdown', 'raft/election-safety'];
  for (const [i, invariant] of invariants.entries()) {
    const saved = { ...past, invariant, search: { runs: 1 } };
    writeFileSync(join(kept, `${i}.regression`), regressionText(saved, '', raft));
  }
  const { out } = await cli([
    'search',
    file,
    '-j1',
    '--seed=1',
    '--runs=1',
    '--regressions',
    kept,
    '--json',
  ]);
  for (const id of invariants) expect(out).toContain(`100 runs of a new search tested ${id}`);
});

slow('a new search has six times the runs, but no more than its test', async () => {
  const searched = async (testRuns: number) => {
    const search = { runs: 20, testRuns, changes: { duration: '1s' } };
    return (await recheck({ ...past, search })).searched;
  };
  expect([await searched(1000), await searched(50)]).toEqual([120, 40]);
});

test('the search in a trace cannot name other code', async () => {
  expect(await openOrigin({ runs: 1, changes: { duration: '2s' } }, raft)).not.toBeNull();
  expect(await openOrigin({ runs: 1, changes: { protocol: 'multi-paxos' } }, raft)).toBeNull();
});

test('a reference gives the secret back, in the form that it had', () => {
  rememberSecrets(
    secretsAmong([
      ['SHOP_URL', 'mysql://u:s3same@db/x'],
      ['SHOP_KEY', 'a b"c&defghijklmnop'],
    ]),
  );
  const text = 'login s3same, ?k=a%20b%22c%26defghijklmnop';
  const stored = secretReferrer([])(text);
  expect(stored).toBe('login ${secret:SHOP_URL/password1}, ?k=${secret:SHOP_KEY|component}');
  expect(resolveSecrets(stored)).toBe(text);
  expect(hideSecrets('cut a b"c&defghijk', [])).toBe('cut ***');
  expect(matchesHidden(stored, 'login other, ?k=value')).toBe(true);
  expect(matchesHidden(stored, 'logout other, ?k=value')).toBe(false);
});

test('a file takes a secret from the environment, or names the missing variable', () => {
  const changes = { calls: ['${secret:SHOP_PIN}'] };
  const file = { ...parseRegression(regressionText(past, '', raft)), changes };
  expect(() => editsOf(file, raft)).toThrow('needs the variable SHOP_PIN');
  vi.stubEnv('SHOP_PIN', 'open');
  expect(editsOf(file, raft)).toContainEqual({ path: ['calls'], value: ['open'] });
  vi.unstubAllEnvs();
});
