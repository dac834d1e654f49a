/** The commands other than `run`, in this process. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { callName } from '../../sim/cli/terminal/call.ts';
import { cli, temporaryFolder, tinyScenario } from './harness.ts';
import { slow } from '../helpers/slow.ts';
import { needsTools } from '../helpers/needs.ts';
import { quoted } from '../../sim/cli/terminal/index.ts';

/** `--no` makes npx run only installed packages. */
const npx = 'npx --no schism';
const folder = temporaryFolder();
const path = (name: string) => join(folder, name);
const trace = path('tiny.msgpack');

beforeAll(async () => {
  writeFileSync(path('tiny.yaml'), tinyScenario('seed: 1', '1s'));
  await cli([path('tiny.yaml'), '--out', trace]);
  await cli([path('tiny.yaml'), '--seed', '2', '--out', path('other.msgpack')]);
  await cli(['scenarios/raft/figure-8.yaml', '--out', path('figure-8.msgpack')]);
  const bytes = readFileSync(trace);
  writeFileSync(path('cut.msgpack'), bytes.subarray(0, bytes.length - 300));
});

describe('replay', () => {
  test('finds the same run', async () => {
    const { code, out } = await cli(['replay', trace]);
    expect(out).toContain('the same run: times, messages and faults match the trace, ');
    expect(out).toContain('as do states every 500 events and at the end');
    expect(out).toMatch(/seed 1 · \d+ events · hash [0-9a-f]{16}\n$/);
    expect(code).toBe(0);
  });

  test('replays the intact part of a truncated trace, warns, and exits with 2', async () => {
    const { code, out, err } = await cli(['replay', path('cut.msgpack')]);
    expect(err).toMatch(/truncated at byte \d+: .*events can be used/);
    expect(out).toContain('the intact part is the same run');
    expect(code).toBe(2);
  });

  test('names the first event at which the run diverges', async () => {
    // The same scenario without its mutant: an intact trace, but a different protocol.
    const text = readFileSync('scenarios/raft/figure-8.yaml', 'utf8');
    const { readTrace, writeTrace, textHash } = await import('../../sim/trace/index.ts');
    const read = readTrace(readFileSync(path('figure-8.msgpack'))).trace;
    if (read === null) throw new Error('the trace was just written');
    const clean = text.replace('[commit-old-term]', '[]');
    const scenario = { ...read.header.scenario, text: clean, hash: textHash(clean) };
    const bytes = writeTrace({ ...read, header: { ...read.header, scenario } });
    writeFileSync(path('tampered.msgpack'), bytes);
    const { code, out } = await cli(['replay', path('tampered.msgpack')]);
    expect(out).toMatch(/diverged.* at event \d+: /);
    expect(out).toContain('Add --lenient');
    expect(code).toBe(4);
    const json = await cli(['replay', path('tampered.msgpack'), '--json']);
    expect(JSON.parse(json.out)).toMatchObject({ outcome: 'diverged' });
  });

  test('--lenient reports whether the violation still occurs', async () => {
    const same = await cli(['replay', path('figure-8.msgpack'), '--lenient']);
    expect(same.out).toContain('raft/leader-completeness violated');
    expect(same.code).toBe(1);
    const healthy = await cli(['replay', trace, '--lenient', '--json']);
    expect(JSON.parse(healthy.out)).toMatchObject({
      outcome: 'followed',
      followed: { skipped: 0 },
    });
    expect(healthy.code).toBe(0);
  });
});

describe('trace', () => {
  test('info says where a trace comes from and how it ended', async () => {
    const { code, out } = await cli(['trace', 'info', trace]);
    expect(out).toMatch(/scenario +tiny\.yaml/);
    expect(out).toMatch(/ended +at the time limit at 1000/);
    expect(code).toBe(0);
  });

  test('info of a truncated trace exits with 2', async () => {
    expect((await cli(['trace', 'info', path('cut.msgpack')])).code).toBe(2);
  });

  test('diff exits with 0 for identical runs and with 1 otherwise', async () => {
    expect((await cli(['trace', 'diff', trace, trace])).code).toBe(0);
    const other = await cli(['trace', 'diff', trace, path('other.msgpack')]);
    expect(other.out).toContain('seed: "1" | "2"');
    expect(other.code).toBe(1);
  });

  test('export writes text, JSON lines and Mermaid', async () => {
    const text = await cli(['trace', 'export', trace]);
    expect(text.out).toMatch(/^ +0 +\d+\.\d{3}ms {2}/);
    const lines = (await cli(['trace', 'export', trace, '-f', 'jsonl'])).out.trimEnd().split('\n');
    expect(Object.keys(JSON.parse(lines[0] as string) as object)).toEqual(['header']);
    await cli(['trace', 'export', trace, '-f', 'mermaid', '-o', path('new/tiny.mmd')]);
    expect(readFileSync(path('new/tiny.mmd'), 'utf8')).toMatch(/^sequenceDiagram\n/);
  });
});

test('explain shows the chain of a violation, or that there is none', async () => {
  const { out } = await cli(['explain', path('figure-8.msgpack')]);
  expect(out).toContain('Facts in conflict');
  const few = await cli(['explain', path('figure-8.msgpack'), '-n', '3']);
  expect(few.out).toMatch(/… \d+ omitted as less direct\n.*← fact 1\n.*\n.*fact 2\n$/);
  expect((await cli(['explain', trace])).out).toContain('no invariant is violated');
  expect((await cli(['explain', trace, '--json'])).out).toBe('null\n');
});

test('validate accepts good scenarios, and lists all problems of invalid ones', async () => {
  const good = await cli(['validate', 'scenarios/split-brain.yaml', path('tiny.yaml')]);
  expect(good.code).toBe(0);
  writeFileSync(path('wrong.yaml'), tinyScenario('foo: 1\nbar: 2'));
  const wrong = await cli(['validate', path('tiny.yaml'), path('wrong.yaml')]);
  expect(wrong.code).toBe(2);
  expect(wrong.out).toContain('tiny.yaml');
  expect(wrong.err).toContain('2 problems');
  const json = await cli(['validate', path('wrong.yaml'), '--json']);
  expect(JSON.parse(json.out)).toMatchObject([
    { valid: false, problems: [{ line: 6 }, { line: 7 }] },
  ]);
});

describe('list', () => {
  slow('names protocols, scenarios, invariants, faults and mutants', async () => {
    const { out } = await cli(['list']);
    for (const name of [
      'raft ',
      'split-brain',
      'raft/log-matching',
      'flapping',
      'commit-old-term',
    ]) {
      expect(out).toContain(`\n  ${name}`);
    }
  });

  test('gives one list as JSON', async () => {
    const { out } = await cli(['list', 'mutants', '--json']);
    const mutants = JSON.parse(out) as { name: string; violates: string[] }[];
    const found = mutants.find(({ name }) => name === 'commit-old-term');
    expect(found?.violates).toContain('raft/leader-completeness');
  });
});

test('schema prints a JSON Schema that knows the fields of a scenario', async () => {
  const schema = JSON.parse((await cli(['schema'])).out) as { properties: object };
  expect(Object.keys(schema.properties)).toContain('cluster_config');
});

test('init writes files that run, and overwrites none', async () => {
  const where = path('project');
  const first = await cli(['init', where]);
  const scenario = join(where, 'scenarios', 'leader-crash.yaml');
  expect(first.out).toContain(`made  ${scenario}`);
  expect((await cli([scenario, '-q', '--no-trace', '--seed', '1'])).code).toBe(0);
  writeFileSync(scenario, 'mine');
  const second = await cli(['init', where]);
  expect(second.out).toContain(`left as it is  ${scenario}`);
  expect(readFileSync(scenario, 'utf8')).toBe('mine');
  expect(existsSync(join(where, '.github', 'workflows', 'scenarios.yml'))).toBe(true);
});

test.each(['--protocol --campaign', '--programs', '--raft'])(
  'every scenario, test and workflow of init %s is strict',
  async (flags) => {
    const where = path(`strict ${flags}`);
    await cli(['init', where, ...flags.split(' ')]);
    const names = readdirSync(where, { recursive: true, encoding: 'utf8' });
    const tests = names.filter((name) => /\.(?:ya?ml|test\.\w+)$/.test(name));
    expect(tests).not.toEqual([]);
    for (const name of tests) {
      expect(readFileSync(join(where, name), 'utf8'), name).toMatch(/strict: true|--strict\s/);
    }
  },
);

test('init sets up the plugin for Vitest, or says how', async () => {
  const config = path('plugin/vitest.config.mjs');
  await cli(['init', path('plugin'), '--class']);
  expect(readFileSync(config, 'utf8')).toContain('plugins: [schism()]');
  writeFileSync(config, 'export default {};');
  const { out } = await cli(['init', path('plugin/inner'), '--class']);
  expect(out).toContain('plugins: [schism()]');
  expect(readdirSync(path('plugin/inner'))).toEqual(['.github', 'consensus', 'election']);
});

test('init --no-ci writes no workflow', async () => {
  await cli(['init', path('no-ci'), '--no-ci']);
  expect(readdirSync(path('no-ci')).toSorted()).toEqual(['scenarios']);
});

test('init --programs writes programs and their test, and init alone mentions it', async () => {
  const where = path('shop');
  const { out } = await cli(['init', where, '--programs']);
  expect(readdirSync(join(where, 'shop')).toSorted()).toEqual([
    'payments.ts',
    'shop.test.ts',
    'shop.ts',
  ]);
  expect(out).toContain('npx --no vitest run shop');
  expect((await cli(['init', path('plain')])).out).toContain('init --programs');
});

test('no command that init writes or prints can download a package named schism', async () => {
  const where = path('no registry');
  const { out } = await cli(['init', where, '--protocol']);
  const files = readdirSync(where, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(ts|yml|yaml)$/.test(name))
    .map((name) => readFileSync(join(where, name), 'utf8'));
  const fetching = [out, ...files]
    .flatMap((text) => text.split('\n'))
    .filter((line) => /\b(npx|npm (i|install|exec)|bunx|dlx)\b.* schism\b/.test(line));
  expect(fetching.map((line) => line.trim())).toEqual([
    'npx --no schism scenarios/lock.yaml',
    'To test your own programs: npx --no schism init --programs',
    '- run: npx --no schism run --strict scenarios/leader-crash.yaml scenarios/lock.yaml',
  ]);
  expect(out).toContain(`npm install --save-dev --install-links ${quoted(process.cwd())} vitest`);
});

test.each([
  ['a checkout', '/home/me/schism/sim/cli/main.ts', {}, 'npm run sim --'],
  ['npx', '/home/me/node_modules/schism/dist/sim/cli/main.js', { npm_command: 'exec' }, npx],
  ['a script of the project', '/home/me/node_modules/.bin/schism', {}, npx],
  ['a global installation', '/usr/bin/schism', {}, 'schism'],
])('started from %s, printed commands run this installation', (_from, script, env, call) => {
  expect(callName({ env }, script)).toBe(call);
});

test.each(['bash', 'zsh', 'fish'])(
  'completion for %s knows commands and options',
  async (shell) => {
    const { out } = await cli(['completion', shell]);
    for (const word of ['replay', 'validate', 'lenient', 'mutants']) expect(out).toContain(word);
  },
);

test('bash completes a name with spaces as one word', async () => {
  needsTools('bash');
  const { out } = await cli(['completion', 'bash']);
  const where = path('blanks');
  mkdirSync(where, { recursive: true });
  for (const name of ['late night.yaml', 'late.yaml', 'other.yaml'])
    writeFileSync(join(where, name), '');
  const call = (typed: string) => `
    COMP_WORDS=(schism run '${typed}') COMP_CWORD=2
    _schism schism '${typed}' run
    printf '<%s>' "\${COMPREPLY[@]}"; echo`;
  const script = `${out}${call('la')}${call(String.raw`late\ n`)}${call('--jun')}`;
  const { stdout } = spawnSync('bash', ['-c', script], { cwd: where, encoding: 'utf8' });
  const [both, typed, flag] = stdout.split('\n');
  expect(['<late night.yaml><late.yaml>', '<late.yaml><late night.yaml>']).toContain(both);
  expect([typed, flag]).toEqual(['<late night.yaml>', '<--junit>']);
});
