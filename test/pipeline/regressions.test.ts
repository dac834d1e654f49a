/** A folder of regressions is red while the bug can be reached, and green after. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { promisify } from 'node:util';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import {
  assertFixed,
  reportingTo,
  scenarios,
  schedules,
} from '../../sim/frontends/property/index.ts';
import {
  recheck,
  Regressions,
  regressionsFirst,
  search as searchTarget,
  searchVerdict,
} from '../../sim/pipeline/index.ts';
import { changed, draftOf, subject } from '../../sim/load/run/index.ts';
import { editsOf, parseRegression, regressionText } from '../../sim/pipeline/recheck/file.ts';
import { knownIn, storedKindOf, type Regression } from '../../sim/pipeline/recheck/known.ts';
import { nearSchedule } from '../../sim/pipeline/recheck/near-schedule.ts';
import { originOf, type TracedFailure } from '../../sim/pipeline/recheck/origin.ts';
import { Player } from '../../sim/pipeline/recheck/player.ts';
import { droppedKind } from '../../sim/pipeline/recheck/stated.ts';
import { setting, type ProtocolEntry } from '../../sim/scenario/index.ts';
import {
  maskSecrets,
  onActivity,
  rememberSecrets,
  UsageError,
} from '../../sim/support/io/index.ts';
import { payloadText } from '../../sim/programs/wire/index.ts';
import type { Monitor, Violation } from '../../sim/engine/index.ts';
import { readTrace, runScenario, type Trace, type TraceEvent } from '../../sim/trace/index.ts';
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
    // These runs miss the bug, and pay for those near the saved one.
    for (const words of ['search -j1 --runs 2 --strategy timelines', 'run']) {
      const { code, err } = await command(words, { ...buggy, options: { pre_vote: true } }, kept);
      expect(err).toContain('still fails');
      for (const [name, [, why]] of Object.entries(bad))
        expect(err).toContain(`${name}.regression was not tried: ${why}`);
      expect(code).toBe(1);
    }
    expect((await command('search -j1 --runs 64', correct, kept)).code).toBe(3);
    for (const name of [...Object.keys(bad), 'folder']) {
      rmSync(join(kept, `${name}.regression`), { recursive: true });
    }
    const fixed = await command('search -j1 --runs 64', correct, kept);
    expect(fixed).toMatchObject({
      code: 0,
      err: expect.stringMatching(/not found in the saved run and \d+ runs near it/),
    });
    expect(readdirSync(kept)).toHaveLength(1);
    expect((await command('run scenarios/split-brain.yaml', correct, kept)).code).toBe(2);
    expect((await command('search', buggy, join(folder, 'raft.yaml'))).code).toBe(2);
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
    const again = { seed: lucky, numRuns: 1, reporter: reportingTo(folder) };
    expect(() => fc.assert(safe, again)).toThrow(readdirSync(regressions)[0]);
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

slow('the check of a fix answers after the saved run, and then counts its runs', async () => {
  const fixed = subject(JSON.stringify({ ...correct, duration: '100ms' }));
  const known = { subject: fixed, seed: '1', invariant: 'raft/election-safety' };
  const shown: string[] = [];
  onActivity((text) => void shown.push(text));
  const check = recheck(known, undefined, { onSavedRunPassed: () => void shown.push('answered') });
  const { runs } = await check.finally(() => onActivity(null));
  const counter = (run: number) => expect.stringContaining(`: run ${run} of at most`);
  expect(shown.slice(0, 3)).toEqual([counter(1), 'answered', counter(2)]);
  expect(shown.slice(-2)).toEqual([counter(runs), '']);
});

slow('a kept failure is found behind an invariant that is no early warning', async () => {
  const trace = readTrace(readFileSync('traces/raft/vote-skip-log-check.msgpack')).trace as Trace;
  const first = knownIn(trace, subject(trace.header.scenario.text)) as Regression;
  const never = { message: 'never holds', facts: [] };
  const monitor: Monitor = { afterEvent: () => never, fork: () => monitor };
  const rule = { id: 'own/never', title: 'nothing', source: 'this test', create: () => monitor };
  const raft = first.subject.catalogue.protocols.get('raft') as ProtocolEntry;
  const entry = { ...raft, invariants: [rule, ...raft.invariants] };
  const own = setting({ protocol: './own.ts', invariants: [rule.id, first.invariant] });
  const hidden = subject(draftOf(first.subject).with(own).text, { entry });
  const { outcome, failure } = await recheck({ ...first, subject: hidden });
  expect(outcome).toBe('still-fails');
  expect(failure?.subject.scenario.skip).toEqual([rule.id]);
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

test('progress is tested after a schedule that has outlasted the duration', () => {
  const [invariant, schedule] = ['raft/liveness', Array<string>(40).fill('fire n1 election')];
  const run = { schedule, after_schedule: 'continue', duration: '4s' } as const;
  const late = subject({ ...correct, ...run, invariants: [invariant] });
  const player = new Player(invariant, () => false);
  const work = nearSchedule({ subject: late, seed: '1', invariant }, 1, player);
  let step = work.next();
  while (step.done !== true) step = work.next();
  expect([step.value, player.hasTested]).toEqual([null, true]);
});

const brief = { ...correct, duration: '500ms' };

function folderWith(name: string, invariant: string): string {
  const [kept, run] = [join(folder, name), subject({ ...correct, duration: '10ms' })];
  mkdirSync(kept);
  const text = regressionText({ subject: run, seed: '1', invariant }, '', plain);
  writeFileSync(join(kept, 'a.regression'), text);
  return kept;
}

slow('a file that tests nothing is inconclusive at every entry point', async () => {
  const regressions = folderWith('gone', 'always/gone');
  for (const words of ['search -j1 --runs 2 --json', 'run --json']) {
    const { code, out } = await command(words, brief, regressions);
    expect([code, JSON.parse(out).verdict.reasons[0].code]).toEqual([3, 'regression-undecided']);
  }
  const runs = schedules(subject(brief), { regressions });
  expect(() => fc.sample(runs, { seed: 1, numRuns: 1 })).toThrow(/inconclusive.*a\.regression/);
});

test('a file that is cut short is inconclusive', async () => {
  const regressions = {
    folder: folderWith('short', past.invariant),
    tell() {},
    confirm: () => Promise.resolve(),
  };
  const target = { subject: subject(brief), seed: '1' };
  const options = { runs: 1, regressions, isOutOfTime: () => true };
  const searchAnew = async () => ({ totals: await searchTarget(target, options), failures: [] });
  const { totals } = await regressionsFirst(target, options, searchAnew);
  expect(searchVerdict(target, { totals, saved: null })).toMatchObject({
    outcome: 'inconclusive',
    reasons: [{ code: 'regression-undecided', data: { outcome: 'cut' } }],
  });
});

test.each([1, 10])('%i files share a fifth of the work of their test', async (files) => {
  const kept = join(folder, `share-${files}`);
  mkdirSync(kept);
  for (let seed = 0; seed < files; seed++) {
    const text = regressionText({ ...past, subject: subject(brief), seed: `${seed}` }, '', plain);
    writeFileSync(join(kept, `${seed}.regression`), text);
  }
  const lines: string[] = [];
  const regressions = new Regressions(kept, plain, (line) => void lines.push(line));
  await regressions.trySaved();
  await regressions.tryFurther({ runs: 10, work: 5000, tally: {} });
  expect(regressions.spent.work).toBeGreaterThan(900);
  expect(regressions.spent.work).toBeLessThanOrEqual(1000);
  expect(lines).toEqual(Array(files).fill(expect.stringContaining('near it')));
});

slow('a search tries the file of a run with default clients', async () => {
  const kept = join(folder, 'default-clients');
  const unsynced = { ...correct, mutants: ['commit-without-own-fsync'] };
  expect((await command('run', unsynced, kept)).code).toBe(1);
  const text = readFileSync(join(kept, readdirSync(kept)[0] ?? ''), 'utf8');
  expect(Object.keys(parseRegression(text).changes)).toContain('workload.clients');
  expect((await command('search -j1 --runs 1', unsynced, kept)).err).toContain('still fails');
});

slow('a report counts the runs up to the first failure, whichever run it tells', async () => {
  const foundIn = async (attempts: number) => {
    const words = `search -j1 --shrink-attempts ${attempts}`;
    const { out } = await command(words, buggy, join(folder, `attempts-${attempts}`));
    return /Found in run [\d,]+/.exec(out)?.[0];
  };
  expect(await foundIn(4)).toBe((await foundIn(1)) ?? 'a number');
});

test('the search of a further failure has the runs that were made', () => {
  const further = { found: { run: 3075, runsMade: 23, strategy: 'aimed' } } as TracedFailure;
  expect(originOf(further, plain)?.runs).toBe(23);
});

const violation = { invariant: past.invariant, message: 'logs differ' } as Violation;

slow('run says failed if it cannot repeat the failure that a file leads to', async () => {
  const timeline = { faults: [], durationUs: 1000 };
  const failure = {
    subject: subject(brief),
    seed: '1',
    violation,
    steps: [],
    atEnd: false,
    timeline,
  };
  const ask = vi.spyOn(Regressions.prototype, 'trySaved').mockResolvedValue([failure]);
  const { code, out } = await command('run', brief, join(folder, 'none'));
  ask.mockRestore();
  expect([code, out]).toEqual([1, expect.stringContaining(`failed: ${past.invariant} is`)]);
});

const crash = { at: '100ms', crash: 'n1', for: '200ms' };
const other = { ...crash, crash: 'n2' };
const loss = { at: '100ms', loss: 0.5 };

test.each<[string, object, object, object, string?]>([
  ['dropped', { faults: [crash] }, { faults: [crash, other] }, { faults: [other] }, 'crash'],
  ['dropped, in a schedule', { schedule: ['crash n1'] }, { faults: [crash] }, {}, 'crash'],
  [
    'shorter',
    { faults: [crash] },
    { faults: [crash] },
    { faults: [{ ...crash, for: '9ms' }] },
    'crash',
  ],
  [
    'no longer allowed',
    { faults: [loss] },
    { allowed_faults: ['loss'] },
    { allowed_faults: [] },
    'loss',
  ],
  ['moved', { faults: [crash] }, { faults: [crash, other] }, { faults: [{ ...crash, at: '1s' }] }],
  ['now allowed', { faults: [crash] }, { faults: [crash] }, { allowed_faults: ['crash'] }],
  ['no longer limited by a model', { faults: [crash] }, { allowed_faults: ['crash'] }, {}],
  [
    'shorter, but long enough',
    { faults: [crash] },
    { faults: [{ ...crash, for: '1s' }] },
    { faults: [crash] },
  ],
  [
    'no longer limited to a role',
    { faults: [crash] },
    { faults: [{ ...crash, crash: '{leader}' }] },
    { allowed_faults: ['crash'] },
  ],
  ['from a free search', { schedule: ['crash n1'] }, { faults: [loss] }, {}],
  ['part of a torn write', { faults: [crash] }, {}, { allowed_faults: ['torn-write'] }],
])('the fault of a file is %s', (_, ran, before, now, dropped?) => {
  const of = (more: object) => subject({ ...correct, ...more });
  const file = parseRegression(regressionText({ ...past, subject: of(ran) }, '', of(before)));
  expect(droppedKind(of(ran), file.stated, of(now))).toBe(dropped);
});

test('secrets are masked in kinds and in hex', () => {
  rememberSecrets(['b4ttery-staple']);
  expect(storedKindOf({ ...violation, witness: 'b4ttery-staple 7' }, [])).toContain('(*** #)');
  const line = (text: string) => `{"describe":"Hi","hex":"${Buffer.from(text).toString('hex')}"}`;
  for (const wrap of [String, (text: string) => JSON.stringify(text)]) {
    expect(maskSecrets(wrap(line('\x01b4ttery-staple')))).toBe(
      wrap('{"describe":"Hi","hex":"***"}'),
    );
    expect(maskSecrets(wrap(line('hello')))).toBe(wrap(line('hello')));
  }
  expect(maskSecrets(payloadText('\x01b4ttery-staple'))).toBe('15 bytes <***>');
});

slow('processes add the same file and their own ones at once', async () => {
  const kept = join(folder, 'shared/new');
  const adds = `
    import { readFileSync } from 'node:fs';
    import { openTrace, Regressions } from './sim/pipeline/index.ts';
    import { readTrace } from './sim/trace/index.ts';
    const { trace } = readTrace(readFileSync('traces/raft/vote-skip-log-check.msgpack'));
    const [test, [, kept, own]] = [await openTrace(trace), process.argv];
    console.log('ready');
    await process.stdin.toArray();
    for (let i = 0; i < 10; i++)
      for (const seed of ['both' + i, own + i])
        new Regressions(kept, test, console.log)
          .keep({ ...trace, header: { ...trace.header, seed } }, test);`;
  const args = ['--import', './scripts/sources/register.mjs', '--input-type=module', '-e', adds];
  const both = ['a', 'b'].map((own) => promisify(execFile)(process.execPath, [...args, kept, own]));
  await Promise.all(
    both.map((one) => Promise.race([one, once(one.child.stdout as Readable, 'data')])),
  );
  for (const { child } of both) child.stdin?.end();
  for (const { stdout } of await Promise.all(both)) expect(stdout).not.toContain('warning');
  const files = readdirSync(kept).map((name) => readFileSync(join(kept, name), 'utf8'));
  expect([files.length, new Set(files.map((text) => parseRegression(text).seed)).size]).toEqual([
    30, 30,
  ]);
});

slow('steps that no schedule can express are never green', async () => {
  const trace = readTrace(readFileSync('traces/raft/vote-skip-log-check.msgpack')).trace as Trace;
  const bare = subject({ ...correct, schedule: [], after_schedule: 'stop' });
  const withResume = (nodes: string[]) => {
    const fault = { kind: 'resume', nodes };
    const event: TraceEvent = {
      index: 0,
      at: 0,
      kind: 'fault',
      actor: -1,
      stem: 'fault resume',
      payload: fault,
    };
    return knownIn({ ...trace, events: [event, ...trace.events] }, bare) as Regression;
  };
  expect(withResume([]).subject.scenario.schedule.length).toBeGreaterThan(3);
  expect((await recheck(withResume(['n9']))).outcome).toBe('untested');
});
