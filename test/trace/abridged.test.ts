/** `schism run` stores only the beginning of a long pass, and its seed gives the rest. */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { subject } from '../../sim/load/run/index.ts';
import { joinParts, playWhole, readTrace, runScenario, writeTrace } from '../../sim/trace/index.ts';
import { textHash, wholeDifference, wholeRunOf } from '../../sim/trace/index.ts';
import type { Trace, WholeRun } from '../../sim/trace/index.ts';
import { cli, temporaryFolder, tinyScenario } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const before = process.cwd();
beforeAll(() => {
  process.chdir(folder);
  writeFileSync('package.json', '{}');
});
afterAll(() => process.chdir(before));

const traceAt = (path: string): Trace => readTrace(readFileSync(path)).trace as Trace;
const wary = (...args: string[]) => cli(args, { isWary: true });

/** One node that beats 6,000 times. `late` is what it does at beat 5,500. */
function writeBeats(name: string, late = ''): void {
  writeFileSync(
    `${name}.cjs`,
    `exports.protocol = {
      name: 'beat', paper: 'an example', durable: [], onMessage: {}, onRequest() {},
      start(_durable, _options, effects) { effects.setTimer('beat', 1, 1); return { beats: 0 }; },
      onTimer: { beat(state, effects) {
        effects.setTimer('beat', 1, 1);
        if (++state.beats === 5500) { ${late} }
      } },
      observe: () => ({ log: null }),
    };
    exports.invariants = [{ id: 'beat/counts', title: 'beats are counted', source: 'an example',
      create: () => ({
        afterEvent: ({ nodes }) => nodes[0].state.beats < 0 ? { message: 'lost', facts: [] } : null,
        fork() { return this; },
      }) }];`,
  );
  const keys = 'cluster_config: { nodes: 1 }, duration: 6s, seed: 1';
  writeFileSync(`${name}.yaml`, `{ protocol: ./${name}.cjs, ${keys} }`);
}

/** A copy of the trace whose scenario names another module, as if the first had been edited. */
function withModule(from: string, name: string): string {
  const trace = traceAt(`out/${from}-1.msgpack`);
  const { scenario } = trace.header;
  const text = scenario.text.replace(`${from}.cjs`, `${name}.cjs`);
  const header = { ...trace.header, scenario: { ...scenario, text, hash: textHash(text) } };
  writeFileSync(`${name}.msgpack`, writeTrace({ ...trace, header }));
  return `${name}.msgpack`;
}

slow('a long pass of Raft is abridged, and its readers give the whole run (seed 1)', async () => {
  writeFileSync('raft.yaml', tinyScenario('seed: 1', '25s'));
  const path = 'out/raft-1.msgpack';
  const ran = await cli(['run', 'raft.yaml']);
  expect(ran.out).toMatch(/Stored +the first 5,?000 events; .*--out keeps all/);
  await cli(['run', 'raft.yaml', '--out', 'named.msgpack']);
  const { events, footer } = traceAt('named.msgpack');
  expect(events.length).toBeGreaterThan(5000);
  expect(traceAt(path).events).toHaveLength(5000);

  const replayed = await wary('replay', path, '--json');
  const whole = { outcome: 'same', events: events.length, hash: footer?.hash };
  expect([replayed.code, JSON.parse(replayed.out)]).toMatchObject([0, whole]);
  expect(await wary('trace', 'diff', path, 'named.msgpack')).toMatchObject({
    code: 0,
    out: `the same ${events.length} events, times, messages and states\n`,
  });
  expect((await wary('trace', 'info', path)).out).toContain(footer?.hash);
  expect((await wary('explain', path)).out).toBe((await wary('explain', 'named.msgpack')).out);
  const dataIn = async (trace: string): Promise<string | undefined> => {
    await wary('view', '--html', 'page.html', trace);
    return /"data":"([^"]+)"/.exec(readFileSync('page.html', 'utf8'))?.[1];
  };
  expect((await dataIn(path)) === ((await dataIn('named.msgpack')) ?? '')).toBe(true);
});

slow('changed code shows what is stored, and unknown code does not run (seed 1)', async () => {
  writeBeats('same');
  const ran = await cli(['run', 'same.yaml', '--json']);
  const { events, storedEvents } = JSON.parse(ran.out) as Record<string, number>;
  expect([ran.code, storedEvents]).toEqual([0, 5000]);
  const exported = async (...args: string[]) => {
    const { code, out, err } = await wary('trace', 'export', '-f', 'jsonl', ...args);
    return { code, events: out.match(/"identity"/g)?.length, err };
  };
  expect(await exported('out/same-1.msgpack')).toMatchObject({ code: 0, events });

  writeBeats('edited', 'state.beats++;');
  const edited = withModule('same', 'edited');
  const unknown = await exported(edited);
  expect(unknown).toEqual({
    code: 2,
    events: 5000,
    err: expect.stringContaining('has not run in this'),
  });
  expect(unknown.err).not.toContain('loading');
  expect(await exported(edited, '--allow-outside')).toEqual({
    code: 2,
    events: 5000,
    err: expect.stringMatching(/the code has changed.*\n.*only the first 5000 of \d+ events/),
  });
  expect((await wary('trace', 'export', edited)).out).toMatch(/\nincomplete: .* first 5000 .*\n$/);
  expect(await wary('trace', 'diff', edited, 'out/same-1.msgpack')).toMatchObject({
    code: 2,
    out: expect.stringMatching(
      /left: .* only the first 5000 .*\nthe first 5000 events are the same;/,
    ),
  });
  expect(await wary('replay', edited)).toMatchObject({
    code: 4,
    out: expect.stringMatching(/n1 differs at the end[^]*--lenient[^]* run same.yaml --seed 1\n/),
  });
  expect((await wary('replay', edited, '--lenient')).code).toBe(0);
  expect((await wary('trace', 'refresh', '--dry-run', edited)).out).toContain('1 would be');

  writeBeats('broken', 'state.beats = -1;');
  expect((await wary('replay', withModule('same', 'broken'), '--lenient')).code).toBe(1);
});

slow('a late failure is stored as with --out (seed 1)', async () => {
  writeBeats('late', 'state.beats = -1;');
  expect((await cli(['run', 'late.yaml', '--no-html'])).code).toBe(1);
  await cli(['run', 'late.yaml', '--no-html', '--out', 'named-late.msgpack']);
  const [usual, named] = ['out/late-1.msgpack', 'named-late.msgpack'].map((path) => {
    const { events, footer } = traceAt(path);
    return { events: events.length, footer: { ...footer, savedBy: undefined } };
  });
  expect(usual).toEqual(named);
  expect(usual?.events).toBe(5500);
});

slow('a late failure hides the secret of its module (seed 1)', async () => {
  const secret = 'Zx81-kq77-Pw0a91';
  writeBeats('keyed', 'state.beats = -1;');
  appendFileSync('keyed.cjs', "exports.defaultOptions = { api_key: '' };");
  const keys = readFileSync('keyed.yaml', 'utf8');
  writeFileSync('keyed.yaml', keys.replace('seed', `options: { api_key: ${secret} }, seed`));
  expect((await cli(['run', 'keyed.yaml', '--no-html'])).code).toBe(1);
  expect(readFileSync('out/keyed-1.msgpack', 'latin1')).not.toContain(secret);
});

slow('a late failure that does not repeat still fails, without a trace (seed 1)', async () => {
  writeBeats('once', 'if (!exports.hasFailed) state.beats = -1; exports.hasFailed = true;');
  expect(await cli(['run', 'once.yaml'])).toMatchObject({
    code: 1,
    out: expect.stringContaining('beat/counts'),
    err: expect.stringContaining('no trace is saved'),
  });
});

test('the seed gives an interrupted run up to its last event (seed 1)', () => {
  const text = tinyScenario();
  const parts: Uint8Array[] = [];
  const about = { engine: 'test', file: 'tiny.yaml', text, mutants: [] };
  const sink = (part: Uint8Array): void => void parts.push(part);
  const record = { about, sink, isAbridged: true, mostEvents: 20 };
  const run = runScenario(subject(text).prepare('1'), { record, interruptedAfter: 50 });
  expect([run.reason, run.events]).toEqual(['interrupted', 50]);
  const whole = wholeRunOf(readTrace(joinParts(parts)).trace as Trace) as WholeRun;
  const differenceOf = (seed: string) =>
    wholeDifference(whole, playWhole(whole, subject(text).prepare(seed)), true);
  expect(differenceOf('1')).toBeNull();
  expect(differenceOf('2')).toContain(`the recorded one 50 and ${run.hash}`);
});
