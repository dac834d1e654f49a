/** The output and exit codes of `schism run`, in this process. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { writtenPath } from '../../sim/support/io/index.ts';
import { cli, temporaryFolder, tinyScenario } from './harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

/** Writes a scenario; returns its path. */
function scenario(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

const tiny = scenario('tiny.yaml', tinyScenario('seed: 1', '1s'));
/** For tests of seeds and colours, which need no verdict. */
const briefText = tinyScenario('', '300ms');
const brief = scenario('brief.yaml', `${briefText}seed: 1`);
const figure8 = 'scenarios/raft/figure-8.yaml';

describe('exit codes', () => {
  test('a run in which everything holds exits with 0', async () => {
    const { code, out } = await cli([tiny, '--no-trace']);
    expect(out).toMatch(/passed: all \d+ invariants hold/);
    expect(code).toBe(0);
  });

  test('an expected violation exits with 0 and is called expected', async () => {
    const { code, out } = await cli([figure8, '--no-trace']);
    expect(out).toContain('passed: raft/leader-completeness is violated, as the scenario expects');
    expect(code).toBe(0);
  });

  test('an unexpected violation exits with 1, and shows facts and causes', async () => {
    const text = readFileSync(figure8, 'utf8').replace(/^expect:.*$(\n {2}.*)*/m, 'expect: holds');
    const bad = scenario('bad.yaml', text);
    const { code, out } = await cli([bad, '--no-trace']);
    expect(code).toBe(1);
    expect(out).toContain('✗ raft/leader-completeness: n5 leads term 5 without entry 2');
    expect(out).toMatch(/▶ .*n1 commits entry 2 of term 2[^]*▶ .*n5 becomes leader of term 5/);
    expect(out).not.toContain('Why');
    const verbose = (await cli([bad, '--no-trace', '-v'])).out;
    expect(verbose).toMatch(/Facts in conflict\n +1 {2}n1 commits entry 2 .*\n +2 {2}n5 now leads/);
    expect(verbose).toMatch(/Why {2}\(\d+ of \d+ events lead to the violation; /);
    expect(verbose).toMatch(/← fact 1/);
  });

  test('a violation that is expected and does not occur exits with 1', async () => {
    const { code, out } = await cli([
      scenario('x.yaml', tinyScenario('expect: violates', '1s')),
      '-q',
      '--no-trace',
    ]);
    expect(code).toBe(1);
    expect(out).toContain('the scenario expects an invariant to be violated, but it is not');
  });

  test('a run that hits max_events before its goal is tested exits with 3', async () => {
    const file = scenario('short.yaml', tinyScenario('seed: 1\nmax_events: 5'));
    const { code, out } = await cli([file, '--no-trace']);
    expect(code).toBe(3);
    expect(out).toContain('inconclusive: after 5 events (max_events)');
    expect(out).toContain('untested  raft/liveness');
  });

  test('a schedule that cannot be performed exits with 2 and names the step', async () => {
    const file = scenario('script.yaml', tinyScenario('schedule: [n1 election, n9<-n1 Vote]'));
    const wrong = await cli([file, '--no-trace']);
    expect(wrong.code).toBe(2);
    const late = scenario('late.yaml', tinyScenario('schedule: [n2<-n1 RequestVote]'));
    const { code, err } = await cli([late, '--no-trace']);
    expect(code).toBe(2);
    expect(err).toContain('step 1 of the schedule ("n2<-n1 RequestVote") cannot be performed');
  });

  test('an interrupted run prints what it has and exits with 130', async () => {
    const trace = join(folder, 'interrupted.msgpack');
    const { code, out } = await cli([tiny, '--out', trace], { interrupt: true });
    expect(code).toBe(130);
    expect(out).toContain('interrupted: after');
    const replay = await cli(['replay', trace]);
    expect(replay.out).toContain('the same run');
  });

  test('with several scenarios the worst outcome decides, and a summary counts them', async () => {
    const short = scenario('short.yaml', tinyScenario('seed: 1\nmax_events: 5'));
    const { code, out } = await cli(['run', tiny, short, '-q', '--no-trace']);
    expect(code).toBe(3);
    expect(out).toContain('2 scenarios: 1 passed, 1 inconclusive');
  });
});

describe('the seed', () => {
  test('is printed first and last', async () => {
    const { out } = await cli([tiny, '--no-trace', '--seed', 'owl']);
    const lines = out.trimEnd().split('\n');
    expect(lines[0]).toMatch(/seed owl$/);
    expect(lines.at(-1)).toMatch(/^seed owl · /);
  });

  test('may be written in decimal or in hexadecimal', async () => {
    const decimal = await cli([brief, '-q', '--no-trace', '--seed', '42']);
    const hexadecimal = await cli([brief, '-q', '--no-trace', '--seed', '0x2A']);
    expect(hexadecimal.out).toBe(decimal.out);
    expect(decimal.out).toContain('seed 42');
  });

  test('comes from the flag, the scenario, SCHISM_SEED, or is random, in this order', async () => {
    const free = scenario('free.yaml', briefText);
    const env = { SCHISM_SEED: '7' };
    const seedOf = async (args: string[], given = {}) =>
      /seed (\S+)/.exec((await cli([...args, '-q', '--no-trace'], { env: given })).out)?.[1];
    expect(await seedOf([brief, '--seed', '9'], env)).toBe('9');
    expect(await seedOf([brief], env)).toBe('1');
    expect(await seedOf([free], env)).toBe('7');
    expect(await seedOf([free])).toMatch(/^\d+$/);
  });

  test('is rejected if it is empty or too long', async () => {
    for (const seed of ['', 'x'.repeat(101)]) {
      const { code, err } = await cli([tiny, '--no-trace', '--seed', seed]);
      expect(code).toBe(2);
      expect(err).toContain('--seed: expected a number (42, 0x2a) or a word');
    }
  });
});

describe('--json', () => {
  test('prints one object for one scenario, with a verdict for each invariant', async () => {
    const { out } = await cli([figure8, '--json', '--no-trace']);
    const result = JSON.parse(out) as Record<string, unknown>;
    expect(result).toMatchObject({ outcome: 'passed', seed: '1', trace: null });
    expect(result['invariants']).toContainEqual({
      id: 'raft/leader-completeness',
      outcome: 'violated',
    });
    expect(result['hash']).toMatch(/^[0-9a-f]{16}$/);
  });

  test('prints a list for several, in their order', async () => {
    const { out } = await cli(['run', tiny, figure8, '--json', '--no-trace']);
    const results = JSON.parse(out) as { scenario: string }[];
    expect(results.map((result) => result.scenario)).toEqual([tiny, figure8]);
  });

  slow('keeps the hash whether or not a trace is written', async () => {
    const path = join(folder, 'hash.msgpack');
    const [recorded, bare] = await Promise.all([
      cli([tiny, '--json', '--out', path]),
      cli([tiny, '--json', '--no-trace']),
    ]);
    const hash = (text: string) => (JSON.parse(text) as { hash: string }).hash;
    expect(hash(recorded.out)).toBe(hash(bare.out));
  });
});

describe('the trace', () => {
  test('goes into the folder that is named, under the scenario and the seed', async () => {
    const { out } = await cli([tiny, '--seed', 'a/b', '--out', `${folder}/made/`]);
    const path = join(folder, 'made', 'tiny-a-b.msgpack');
    expect(existsSync(path)).toBe(true);
    expect(out).toContain(`Replay   schism replay ${path}`);
  });

  test('that cannot be written is refused before anything runs', async () => {
    writeFileSync(join(folder, 'file'), '');
    const { code, out, err } = await cli([tiny, '--out', join(folder, 'file', 'x.msgpack')]);
    expect(code).toBe(2);
    expect(err).toContain('a part of the path is a file, not a folder');
    expect(out).toBe('');
  });

  test('is not written if one of the scenarios is invalid', async () => {
    const wrong = scenario('wrong.yaml', tinyScenario('protokol: raft'));
    const made = join(folder, 'not-made');
    const { code, err } = await cli(['run', tiny, wrong, '--out', `${made}/`]);
    expect(code).toBe(2);
    expect(err).toContain('unknown key "protokol"; did you mean protocol?');
    expect(existsSync(made)).toBe(false);
  });

  slow('includes the folder in its name if two scenarios have the same name', async () => {
    mkdirSync(join(folder, 'a'));
    mkdirSync(join(folder, 'b'));
    const files = ['a', 'b'].map((name) =>
      scenario(`${name}/same.yaml`, tinyScenario('seed: 1', '1s')),
    );
    await cli(['run', ...files, '-q', '--out', `${folder}/`]);
    expect(existsSync(join(folder, 'a-same-1.msgpack'))).toBe(true);
    expect(existsSync(join(folder, 'b-same-1.msgpack'))).toBe(true);
  });

  slow('gets a number if the folders have the same name too', async () => {
    const files = ['a', 'b'].map((name) => {
      mkdirSync(join(folder, name, 'deep'), { recursive: true });
      return scenario(`${name}/deep/same.yaml`, tinyScenario('seed: 1', '1s'));
    });
    await cli(['run', ...files, '-q', '--out', `${folder}/`]);
    for (const name of ['deep-same-1', 'deep-same-1-2']) {
      const replay = await cli(['replay', join(folder, `${name}.msgpack`)]);
      expect(replay.code).toBe(0);
    }
  });

  test('keeps non-ASCII letters in its name', async () => {
    const file = scenario('分裂 мир.yaml', tinyScenario('seed: 1', '1s'));
    await cli([file, '-q', '--out', `${folder}/`]);
    expect(existsSync(join(folder, '分裂-мир-1.msgpack'))).toBe(true);
  });
});

describe('what is shown', () => {
  slow('-v prints every event in one line, -vv its patches as well', async () => {
    const path = join(folder, 'v.msgpack');
    const plain = await cli([tiny, '--out', path]);
    const events = Number(/· (\d+) events/.exec(plain.out)?.[1]);
    const verbose = await cli([tiny, '--out', path, '-v']);
    expect(verbose.out.match(/^ *\d+ +[\d.]+ms /gm)).toHaveLength(events);
    // If many invariants hold, the less important ones are listed by name only.
    expect(plain.out).toMatch(/✓ \d+ more hold \(-v lists them\)\n/);
    expect(verbose.out).toMatch(/✓ holds +raft\/monotonic-term +a server's currentTerm /);
    const more = await cli([tiny, '--no-trace', '-vv']);
    expect(more.out).toMatch(/n\d replace currentTerm 1/);
  });

  test('colours come with FORCE_COLOR or --color, not with NO_COLOR or in a pipe', async () => {
    const run = [brief, '-q', '--no-trace'];
    const isColored = async (args: string[], world = {}) =>
      (await cli([...run, ...args], world)).out.includes('\u001b[');
    expect(await isColored([])).toBe(false);
    expect(await isColored([], { isTty: true })).toBe(true);
    expect(await isColored([], { isTty: true, env: { NO_COLOR: '1' } })).toBe(false);
    expect(await isColored([], { env: { FORCE_COLOR: '1' } })).toBe(true);
    // The precedence and the values are those of Node's getColorDepth().
    expect(await isColored([], { env: { FORCE_COLOR: '1', NO_COLOR: '1' } })).toBe(true);
    expect(await isColored([], { env: { FORCE_COLOR: '' } })).toBe(true);
    expect(await isColored([], { isTty: true, env: { FORCE_COLOR: '0' } })).toBe(false);
    expect(await isColored(['--no-color'], { env: { FORCE_COLOR: '1' } })).toBe(false);
    expect(await isColored(['--color'], { env: { NO_COLOR: '1' } })).toBe(true);
  });

  test('a scenario may come from the standard input', async () => {
    const { code, out } = await cli(['-', '-q', '--no-trace'], {
      input: tinyScenario('seed: 1', '1s'),
    });
    expect(code).toBe(0);
    expect(out).toContain('seed 1');
  });

  test('no command is offered to reproduce a failure from the standard input', async () => {
    const rules = scenario('false.mjs', 'export const always = { never: () => false };');
    const input = `${briefText}always: ${JSON.stringify(writtenPath('.', rules))}`;
    const { code, out } = await cli(['-', '--seed', '1', '--no-trace'], { input });
    expect([code, out.includes('Reproduce')]).toEqual([1, false]);
  });
});

describe('logs and metrics', () => {
  test('go where the flags say, a file each', async () => {
    const [log, metrics] = [join(folder, 'tiny.jsonl'), join(folder, 'tiny.prom')];
    const { code } = await cli([tiny, '--no-trace', '-q', '--log', log, '--metrics', metrics]);
    expect(code).toBe(0);
    const lines = readFileSync(log, 'utf8').trimEnd().split('\n');
    expect(lines.map((line) => (JSON.parse(line) as { event: string }).event)).toContain(
      'leader_elected',
    );
    expect(readFileSync(metrics, 'utf8')).toContain('leader_elections_total{result="success"} 1');
  });

  test('go into a folder if there are several scenarios, one file each', async () => {
    const out = join(folder, 'logs');
    const refused = await cli([tiny, tiny, '--no-trace', '-q', '--log', out]);
    expect(refused.code).toBe(2);
    expect(refused.err).toContain(
      `--log ${out}: with several scenarios, name a folder, such as ${out}/`,
    );
    await cli([tiny, tiny, '--no-trace', '-q', '--seed', '3', '--log', `${out}/`]);
    expect(readdirSync(out)).toHaveLength(2);
    expect(readdirSync(out).every((name) => /tiny-3(-2)?\.jsonl$/.test(name))).toBe(true);
  });
});

test('--junit writes the results with their failure messages', async () => {
  const report = join(folder, 'results.xml');
  const wrong = scenario('v1.2 & up.yaml', tinyScenario('expect: violates', '1s'));
  let now = 0;
  const clock = () => (now += 250);
  const { code } = await cli([tiny, wrong, '-q', '--no-trace', '--junit', report], { clock });
  expect(code).toBe(1);
  const text = readFileSync(report, 'utf8');
  expect(text).toMatch(/<testsuite name="schism" tests="2" failures="1" errors="0" skipped="0"/);
  // JUnit readers show only the part of a class name after the last dot.
  expect(text).toMatch(/ classname="[^"]*\.v1_2 &amp; up" name="/);
  expect(text).toContain(` file="${wrong.replace('&', '&amp;')}" time="`);
  expect(text).not.toContain('time="0.000"');
  const what = 'the expected violation did not occur';
  expect(text).toContain(`<failure message="${what}">${what}\nseed `);
});

test('the JUnit report lists invalid scenarios as errors, and the others as skipped', async () => {
  const report = join(folder, 'unusable.xml');
  const bad = scenario('bad.yaml', tinyScenario('wrong: 1'));
  const { code } = await cli([tiny, bad, join(folder, 'none.yaml'), '--junit', report]);
  expect(code).toBe(2);
  const text = readFileSync(report, 'utf8');
  expect(text).toContain('tests="3" failures="0" errors="2" skipped="1"');
  expect(text).toMatch(/<error message="[^"]*bad\.yaml:6:1 unknown key/);
  expect(text).toMatch(/<error message="there is no file /);
});

describe('with many seeds', () => {
  const unreliable = 'scenarios/raft/figure-8-unreliable.yaml';

  slow('the violations of each invariant are counted, with their seeds', async () => {
    const { code, out } = await cli([unreliable, '--runs', '12']);
    expect(out).toContain(
      'raft/leader-completeness is violated in 2 runs, as the scenario expects: seeds 50, 56',
    );
    expect(out).toContain(`${unreliable} --seed 50`);
    expect(code).toBe(0);
  });

  test('an expected violation that none of them shows exits with 3', async () => {
    const { code, out } = await cli([unreliable, '--runs', '2', '--seed', '60', '--json']);
    const wanted = { scenario: unreliable, runs: 2, seed: '60', violations: [] };
    expect(JSON.parse(out)).toMatchObject(wanted);
    expect(code).toBe(3);
  });

  test('flags that apply to a single run are rejected, all at once', async () => {
    const { code, err } = await cli([tiny, '--runs', '0', '--log', 'x', '-v']);
    expect(code).toBe(2);
    expect(err.trimEnd().split('\n')).toHaveLength(3);
  });
});
