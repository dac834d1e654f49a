/** `known` through the entry points. Every search has seed 1. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import * as fc from 'fast-check';
import { simulate } from 'schism';
import { schedules, subject } from 'schism/property';
import { expect, test } from 'vitest';
import { Findings, goneFindings, noveltyOf } from '../../sim/frontends/campaign/findings.ts';
import { mayHaveSameShape } from '../../sim/pipeline/find/grouping.ts';
import type { Verdict } from '../../sim/pipeline/index.ts';
import { writeYaml } from '../../sim/scenario/index.ts';
import type { Shrunk } from '../../sim/shrink/steps/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { called, command, lastJson } from './table/results.ts';
import { onlyListed } from '../helpers/only-listed.ts';

const folder = temporaryFolder();
const out = `${folder}/out/`;
const budget = ['--seed', '1', '--runs', '12', '--jobs', '1'];
let files = 0;

function file(ending: string, text: string): string {
  const path = join(folder, `${files++}.${ending}`);
  writeFileSync(path, text);
  return path;
}

const rules = file(
  'mjs',
  `export const always = {
    orders: ({ app }) => app[0]?.orders ?? true,
    stock: ({ app }) => app[0]?.stock ?? true,
  };`,
);

function program(body: string): string {
  const head = `import { observe } from 'schism/observe';
    observe({ orders: true, stock: true });
    setInterval(() => {}, 500);
    const at = (ms, state) => setTimeout(() => observe(state), ms);
    const missing = 'order ' + Math.random() + ' is missing';`;
  return file('mjs', `${head}\n${body}`);
}

function scenarioText(body: string, known: readonly object[]): string {
  const programs = { app: { run: program(body) } };
  return writeYaml({ programs, always: `./${basename(rules)}`, faults: {}, duration: '1s', known });
}

const scenario = (body: string, ...known: object[]) => file('yaml', scenarioText(body, known));
const search = (path: string, ...more: string[]) =>
  command(['search', path, ...budget, '--out', out, ...more]);
const keysIn = ({ failures }: Verdict) => failures.map(({ key }) => key);
const knownIn = ({ warnings = [] }: Verdict) =>
  warnings.filter(({ code }) => code.startsWith('known-'));

const MISSING = { invariant: 'always/orders', key: 'order # is missing', note: 'bug 412' };
const LOSES = 'at(100, { orders: missing });';
const MAY_LOSE = `if (Math.random() < 0.5) ${LOSES}`;
const DOUBLES = "at(200, { orders: 'order 7 is listed twice' });";

slow.each([
  ['search', '--out', out],
  ['run'],
  ['campaign', 'start', '--store', join(folder, 'counted')],
])('%s counts a known failure, and reports another of its rule', async (...call) => {
  const fixed = { invariant: 'always/stock', message: 'negative' };
  const junit = file('xml', '');
  const path = scenario(MAY_LOSE, MISSING, fixed);
  const verdict = await command([...call, path, ...budget, '--strict', '--junit', junit]);
  expect(verdict.outcome).toBe('passed');
  expect(knownIn(verdict)).toMatchObject([
    { code: 'known-failure', data: MISSING },
    { code: 'known-not-seen', data: fixed },
  ]);
  expect(readFileSync(junit, 'utf8')).toMatch(/in (\d+) of 12 runs, and ended \1 early: bug 412/);
  const worse = await command([...call, scenario(MAY_LOSE + DOUBLES, MISSING), ...budget]);
  expect(keysIn(worse)).toEqual(['order # is listed twice']);
});

slow('a further failure is numbered by the runs that were made', async () => {
  const path = scenario(MAY_LOSE + DOUBLES);
  const report = await cli(['search', path, ...budget, '--out', out]);
  const runs = [...report.out.matchAll(/found in run (\d+)/g)].map(([, run]) => Number(run));
  expect(new Set(runs).size).toBe(2);
  expect(Math.max(...runs)).toBeLessThanOrEqual(12);
});

slow('the printed entry accepts its failure and its regression file', async () => {
  const text = scenarioText(MAY_LOSE, []);
  const path = file('yaml', text);
  const kept = ['--regressions', join(folder, 'accepted')];
  const report = await cli(['search', path, ...budget, '--out', out, ...kept]);
  const [entry] = /\{ invariant: .*/.exec(report.out) ?? [];
  writeFileSync(path, text.replace('known: []', `known: [${entry}]`));
  const verdict = await search(path, ...kept);
  expect(verdict.outcome).toBe('passed');
  expect(await search(path, '--jobs', '2')).toEqual(verdict);
});

slow('a search whose runs all end early is inconclusive, and a single run passes', async () => {
  const path = scenario(LOSES + DOUBLES, MISSING);
  expect((await search(path)).reasons).toMatchObject([{ code: 'known-ends-runs' }]);
  const trace = join(folder, 'single.msgpack');
  expect((await command(['run', path, '-s', '1', '-o', trace])).outcome).toBe('passed');
  expect((await cli(['replay', trace, '--allow-outside'])).out).toContain('is missing');
});

slow.each([
  ['another rule', "at(100, { orders: missing, stock: 'new' });", false],
  ['a list', "at(100, { orders: [missing, { key: 'new', message: 'a' }] });", false],
  ['a run that goes on', `${LOSES} at(200, { orders: 'new' });`, true],
])('a known failure does not hide a new one of %s', async (_, body, goesOn) => {
  const path = scenario(body, { ...MISSING, continue: goesOn });
  expect(keysIn(await command(['run', path, '-s', '1', '--no-trace']))).toEqual(['new']);
});

slow('simulate runs `finally` after a known failure at the end', async () => {
  const { verdict, text } = await called(() =>
    simulate({
      programs: { app: { run: program('') } },
      eventually: { done: () => ({ key: 'stuck', message: 'it is stuck' }) },
      finally: () => [{ key: 'old', message: 'wrong' }, 'new'],
      known: [
        { invariant: 'eventually/done', key: 'stuck' },
        { invariant: 'finally/passes', key: 'old' },
      ],
      faults: [],
      recoveryTime: '1s',
      seed: 1,
      runs: 2,
      out,
    }),
  );
  expect(verdict && keysIn(verdict), text).toEqual(['new']);
});

slow('a second crash gets its own regression file, and a moved one does not', async () => {
  const kept = join(folder, 'crashes');
  const crashIn = (name: string) => `setTimeout(function ${name}() { null.id; }, 100);`;
  const filesAfter = async (body: string): Promise<number> => {
    await search(scenario(body), '--regressions', kept, '--runs', '1');
    return readdirSync(kept).length;
  };
  expect(await filesAfter(crashIn('load'))).toBe(1);
  expect(await filesAfter(`console.error('up');\n\n${crashIn('load')}`)).toBe(1);
  expect(await filesAfter(crashIn('save'))).toBe(2);
});

slow.each([
  ['assert.equal(stock, 0); // none is left', 'app: equal(stock, 0); too low'],
  ['assert(\n  stock >= 0,\n);', 'app: assert(stock >= 0)'],
  ["console.log('fatal: disk 2 is full'); process.exit(1);", 'app: fatal: disk # is full'],
  ["console.error('no lock'); process.exit(1);", 'app: exited with code 1: no lock'],
])('the crash of %j has a key of its own', async (statement, key) => {
  const body = `import assert from 'node:assert';\nconst stock = -1;\n${statement}`;
  const text = scenarioText(body, []).replace('faults: {}', 'faults: [{ at: 9ms, kill: app }]');
  expect(keysIn(await command(['run', file('yaml', text), '-s', '1', '--no-trace']))).toEqual([
    key,
  ]);
});

function withPassword(message: string, ...known: object[]): string {
  const body = `if (Math.random() < 0.5) at(100, { orders: '${message}' });`;
  const env = "$&\n    env: { DB_PASSWORD: 'Xylophone;k9' }";
  return file('yaml', scenarioText(body, known).replace(/^ {2}app:$/m, env));
}

slow('a mask in a key accepts a secret, and no other text', async () => {
  const entry = { invariant: 'always/orders', key: '*** is refused' };
  const verdict = await search(withPassword('Xylophone;k9 is refused', entry), '--jobs', '2');
  expect(verdict.outcome).toBe('passed');
  expect(keysIn(await search(withPassword('payment is refused', entry)))).toEqual([
    'payment is refused',
  ]);
});

slow('the report of a campaign has no secret', async () => {
  const store = ['--store', join(folder, 'secret')];
  await cli(['campaign', 'start', withPassword('Xylophone;k9 is refused'), ...budget, ...store]);
  const page = join(folder, 'secret.html');
  const report = await cli(['campaign', 'report', ...store, '--out', page]);
  expect(report.out).toContain('always/orders (*** is refused)');
  expect(report.out + readFileSync(page, 'utf8')).not.toContain('Xylophone');
});

slow('a saved run that goes on after an accepted failure is not called fixed', async () => {
  const kept = join(folder, 'continued');
  const flags = ['--seed', '1', '--runs', '1', '-j1', '--out', out, '--regressions', kept];
  await cli(['search', scenario(LOSES), ...flags]);
  const path = join(kept, readdirSync(kept).join());
  writeFileSync(path, readFileSync(path, 'utf8').replace(/^key: .*\n/m, ''));
  const again = await cli(['search', scenario(LOSES, { ...MISSING, continue: true }), ...flags]);
  expect(again.out + again.err).toContain('the saved run has a failure that `known` accepts');
  expect(again.out + again.err).not.toContain('no longer fails');
});

slow('a known failure does not answer for a regression file without a key', async () => {
  const kept = join(folder, 'keyless');
  await search(scenario(DOUBLES), '--regressions', kept, '--runs', '1');
  const path = join(kept, readdirSync(kept).join());
  writeFileSync(path, readFileSync(path, 'utf8').replace(/^key: .*\n/m, ''));
  const hidden = scenario(`if (Math.random() < 0.95) ${LOSES}${DOUBLES}`, MISSING);
  const verdict = await search(hidden, '--regressions', kept, '--runs', '1');
  expect(keysIn(verdict)).toEqual(['order # is listed twice']);
});

slow('a shrink keeps the fault without which the run has a known failure', async () => {
  const body = `import fs from 'node:fs';
    if (fs.existsSync('mark')) at(1, { orders: { key: 'same', message: 'restarted' } });
    fs.writeFileSync('mark', '');
    at(900, { orders: { key: 'same', message: missing } });`;
  const path = scenario(body, { invariant: 'always/orders', message: 'is missing' });
  const { failures } = await search(path, '--faults', 'kill');
  expect(failures.map(({ message }) => message)).toEqual(['restarted']);
});

test('a finding matches that of a journal without keys', () => {
  const job = { file: 'a.yaml', arm: 'paced', seed: '1', runs: 1, level: 0 };
  const { invariant, key } = MISSING;
  const failure = { invariant, kind: invariant, message: '', isExpected: false, count: 1, run: 0 };
  const before = new Findings();
  before.takeFailure(job, failure);
  const now = new Findings();
  now.takeFailure(job, { ...failure, kind: `${invariant} (${key})`, key, legacyKind: invariant });
  expect(now.all.map((one) => noveltyOf(one, before.all))).toEqual(['known']);
  expect(goneFindings(now.all, before.all, () => true)).toEqual([]);
});

test('a named anomaly matches the key of version 0.6.0 in a journal, but no other name', () => {
  const job = { file: 'a.yaml', arm: 'paced', seed: '1', runs: 1, level: 0 };
  const invariant = 'workload/register';
  const legacyKind = `${invariant} (order)`;
  const failure = { invariant, legacyKind, message: '', isExpected: false, count: 1, run: 0 };
  const journalWith = (keys: { key: string; formerKey?: string }) => {
    const findings = new Findings();
    findings.takeFailure(job, { ...failure, ...keys, kind: `${invariant} (${keys.key})` });
    return findings.all;
  };
  const former = journalWith({ key: 'order' });
  const stale = journalWith({ key: 'stale read', formerKey: 'order' });
  const lost = journalWith({ key: 'lost write', formerKey: 'order' });
  expect(stale.map((one) => noveltyOf(one, former))).toEqual(['known']);
  expect(goneFindings(stale, former, () => true)).toEqual([]);
  expect(lost.map((one) => noveltyOf(one, stale))).toEqual(['new']);
});

slow('a campaign calls a second bug of a rule new', async () => {
  const path = scenario(MAY_LOSE);
  const night = ['campaign', 'start', path, ...budget, '--store', join(folder, 'nights'), '--json'];
  await cli(night);
  writeFileSync(path, scenarioText(MAY_LOSE + DOUBLES, []));
  expect(lastJson((await cli(night)).out).findings).toMatchObject([
    { key: 'order # is listed twice', novelty: 'new' },
    { key: MISSING.key, novelty: 'known' },
  ]);
  writeFileSync(path, scenarioText(MAY_LOSE, [MISSING]));
  expect(lastJson((await cli(night)).out).gone).toMatchObject([{ key: 'order # is listed twice' }]);
});

const raft = onlyListed({
  name: 'two leaders',
  protocol: 'raft',
  cluster_config: { nodes: 3 },
  mutants: ['quorum-half'],
  invariants: ['raft/election-safety'],
});
const TWO_LEADERS = { invariant: 'raft/election-safety', message: 'both elected' };

slow('a property and an exhaustive search accept a known failure of a protocol', async () => {
  for (const known of [[], [TWO_LEADERS]]) {
    const holds = fc.property(schedules(subject({ ...raft, known })), (run) => run.holds());
    const { failed } = fc.check(holds, { seed: 1, numRuns: 10, endOnFailure: true });
    expect(failed).toBe(known.length === 0);
  }
  const path = file('yaml', writeYaml({ ...raft, known: [TWO_LEADERS] }));
  const verdict = await command([
    'search',
    path,
    '--strategy',
    'exhaustive',
    '--bounds',
    'states=2000',
  ]);
  expect(verdict).toMatchObject({ failures: [], warnings: [{ code: 'known-failure' }] });
});

test('all wrong entries are reported with their place and a remedy', async () => {
  const known = [
    { invariant: 'raft/election-safty', key: 'a' },
    { invariant: 'raft/election-safety' },
    { ...TWO_LEADERS, continue: true },
  ];
  const text = writeYaml({ ...raft, skip: undefined, known });
  const { code, err } = await cli(['run', file('yaml', text)]);
  expect(code).toBe(2);
  expect(err).toMatch(/yaml:10:.*no invariant.*yaml:12:.*add the key.*yaml:15:.*remove continue/s);
});

test('a fault that an unfinished shrink has left makes no second failure', () => {
  const shrunk = (isMinimal: boolean, ...kinds: string[]) =>
    ({ isMinimal, steps: kinds.map((kind) => ({ fault: { kind } })) }) as unknown as Shrunk;
  const crash = shrunk(true, 'crash');
  expect(mayHaveSameShape(crash, shrunk(false, 'crash', 'clock-drift'))).toBe(true);
  expect(mayHaveSameShape(crash, shrunk(true, 'crash', 'clock-drift'))).toBe(false);
  expect(mayHaveSameShape(crash, shrunk(false, 'clock-drift'))).toBe(false);
});
