/** A folder of regressions is red while the bug can be reached, and green after. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import {
  assertFixed,
  reportingTo,
  scenarios,
  schedules,
} from '../../sim/frontends/property/index.ts';
import { recheck } from '../../sim/pipeline/index.ts';
import { changed, subject } from '../../sim/load/run/index.ts';
import { editsOf, parseRegression, regressionText } from '../../sim/pipeline/recheck/file.ts';
import { setting } from '../../sim/scenario/index.ts';
import { rememberSecrets, UsageError } from '../../sim/support/io/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { searchPair } from '../bench/bugs/measure.ts';
import type { Pair } from '../bench/bugs/pair.ts';
import { pairs } from '../bench/bugs/pairs.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const correct = { protocol: 'raft', cluster_config: { nodes: 3 } };
const buggy = { ...correct, mutants: ['vote-skip-log-check'] };

function command(words: string, scenario: object, kept: string) {
  const file = join(folder, 'raft.yaml');
  writeFileSync(file, JSON.stringify(scenario));
  return cli([...words.split(' '), file, '--seed', '1', '-o', `${folder}/`, '--regressions', kept]);
}

slow(
  'a kept failure survives a new message and bad neighbours, and ends with the fix',
  async () => {
    const kept = join(folder, 'search');
    expect((await command('search -j1', buggy, kept)).code).toBe(1);
    const text = readFileSync(join(kept, readdirSync(kept)[0] ?? ''), 'utf8');
    const bad = {
      cut: [text.slice(0, -40), 'it is damaged'],
      newer: [text.replace('format: 1', 'format: 2'), 'it has format 2'],
      code: [text.replace('changes:', 'changes:\n  protocol: ./other.js'), 'it is damaged'],
      outdated: [text.replaceAll(/n[12]/g, 'n9'), 'it does not fit this test'],
    } as const;
    for (const [name, [own]] of Object.entries(bad))
      writeFileSync(join(kept, `${name}.regression`), own);
    mkdirSync(join(kept, 'folder.regression'));
    for (const words of ['search -j1 --runs 1', 'run']) {
      const { code, err } = await command(words, { ...buggy, options: { pre_vote: true } }, kept);
      expect(err).toContain('still fails');
      for (const [name, [, why]] of Object.entries(bad))
        expect(err).toContain(`${name}.regression was not tried: ${why}`);
      expect(code).toBe(1);
    }
    const fixed = await command('search -j1 --runs 64', correct, kept);
    expect(fixed).toMatchObject({ code: 0, err: expect.stringContaining('not found in 400 runs') });
    expect(readdirSync(kept)).toHaveLength(6);
    expect((await command('run scenarios/split-brain.yaml', correct, kept)).code).toBe(2);
    expect((await command('search', buggy, join(kept, 'cut.regression'))).code).toBe(2);
  },
);

for (const kind of ['schedules', 'scenarios']) {
  slow(`a property of ${kind} begins with its past failure`, () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    const regressions = join(folder, kind);
    const runsOf = (base: typeof correct): fc.Arbitrary<{ holds(): boolean }> =>
      kind === 'schedules'
        ? schedules(subject(base), { regressions })
        : scenarios({ base, regressions, faultFreeMs: 1000 });
    const firstHolds = (base: typeof correct, seed: number) =>
      fc.sample(runsOf(base), { seed, numRuns: 1 })[0]?.holds();
    const lucky = [1, 2, 3, 4, 5, 6].find((seed) => firstHolds(buggy, seed)) ?? 0;
    expect(firstHolds(buggy, lucky)).toBe(true);
    const safe = fc.property(runsOf(buggy), (run) => run.holds());
    expect(() => fc.assert(safe, { seed: 2, reporter: reportingTo(folder) })).toThrow('Reproduce');
    expect([firstHolds(buggy, lucky), firstHolds(correct, lucky)]).toEqual([false, true]);
    const retry = () => fc.check(safe, { seed: lucky, numRuns: 1 }).failed;
    expect([retry(), retry()]).toEqual([true, true]);
    expect(readdirSync(regressions)).toHaveLength(1);
    warn.mockRestore();
  });
}

slow('simulate asks its folder first', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  const regressions = join(folder, 'programs');
  const run = (version: 'buggy' | 'fixed', seed: number) =>
    searchPair(pairs[0] as Pair, version, { seed, runs: 12, duration: '3s', regressions });
  expect((await run('buggy', 1)).found).not.toBeNull();
  expect((await run('buggy', 500)).found).not.toBeNull();
  expect(warn).toHaveBeenLastCalledWith(expect.stringContaining('still fails'));
  expect((await run('fixed', 500)).error).toBeNull();
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('not found in'));
  warn.mockRestore();
});

slow('another violation is reported as different, and a missing rule is no pass', async () => {
  const text = readFileSync('scenarios/unique-ids/clock-set-back.yaml', 'utf8');
  const known = { subject: subject(text), seed: '1', invariant: 'protocol/other' };
  expect((await recheck(known)).outcome).toBe('different');
  const gone = { seed: '1', invariant: 'always/gone' };
  await expect(recheck({ ...known, ...gone })).resolves.toMatchObject({ outcome: 'different' });
  const sound = JSON.stringify({ ...correct, duration: '100ms' });
  await expect(assertFixed(sound, gone)).rejects.toThrow('inconclusive');
});

const plain = subject(correct);
const tunedRun = changed(plain, setting({ options: { max_entries: 1 }, duration: '1s' }));
const past = { subject: tunedRun, seed: '1', invariant: 'raft/log-matching' };

test('a file has no secrets, and yields to what the test states later', () => {
  rememberSecrets(['correct-horse']);
  const file = parseRegression(regressionText(past, 'sent correct-horse', plain));
  expect(file.message).toBe('sent ***');
  const later = subject({ ...correct, options: { max_entries: 5 } });
  const entries = [plain, later].map(
    (one) => changed(one, editsOf(file, one)).scenario.options['max_entries'],
  );
  expect(entries).toEqual([1, 5]);
});

test('any damage to a file is read or refused', () => {
  const text = regressionText(past, 'logs differ', plain);
  const property = fc.property(fc.nat(text.length), fc.nat(9), fc.string(), (at, cut, added) => {
    try {
      return (
        editsOf(parseRegression(text.slice(0, at) + added + text.slice(at + cut)), plain).length > 0
      );
    } catch (error) {
      return error instanceof UsageError;
    }
  });
  fc.assert(property, { seed: 1 });
});

test('a lease ends on time in a schedule that leaves its timer out', () => {
  const leases = subject(readFileSync('test/pipeline/outrun-lease.yaml', 'utf8'));
  const { violation, script } = runScenario(leases.prepare('run/326164121'));
  expect(violation).toBeNull();
  // The old leader no longer answers the read.
  expect(script?.reason).toContain('"c2<-n1 ok" is not pending');
});
