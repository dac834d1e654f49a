/** Usage errors: one sentence on standard error, and exit code 2. */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, temporaryFolder, tinyScenario } from './harness.ts';
import { slow } from '../helpers/slow.ts';
import { needsLinux, needsSymlinks } from '../helpers/needs.ts';
import { withSlashes } from '../helpers/paths.ts';

const folder = temporaryFolder();
const file = (name: string, content: string | Uint8Array): string => {
  const path = join(folder, name);
  writeFileSync(path, content);
  return path;
};

const tiny = file('tiny.yaml', tinyScenario());
mkdirSync(join(folder, 'inside'));
mkdirSync(join(folder, 'full'));
const full = file('full/only.yaml', tinyScenario());
const history = file('history.edn', '{:process 0, :type :invoke, :f :write, :value 1}\n');

/** Windows has no error code of its own for reading below a file. */
const belowFile = process.platform === 'win32' ? 'there is no file' : 'is a file, not a folder';

const cases: readonly (readonly [string, readonly string[], string])[] = [
  ['nothing at all', [], 'Run a scenario and see what happened'],
  ['a part of a name', [tiny, '--set', 'protocol=paxos'], 'did you mean multi-paxos?'],
  ['a part of several names', [tiny, '--set', 'protocol=phase-commit'], '-phase-commit or t'],
  ['a part of a key', [tiny, '--set', 'network_assumptions.latency=5'], 'mean latency_ms?'],
  ['a key without its path', [tiny, '--set', 'latency_ms=50'], 'network_assumptions.latency_ms?'],
  ['an option without its path', [tiny, '--set', 'preVote=true'], 'mean options.pre_vote?'],
  ['the end of a path', [tiny, '--set', 'nodes=5'], 'did you mean cluster_config.nodes?'],
  ['a part of a path', [tiny, '--set', 'latency=5'], 'mean network_assumptions.latency_ms?'],
  ['a file without its folder', [join(folder, 'only.yaml')], `did you mean ${full}?`],
  ['a path as a key', [file('dots.yaml', tinyScenario('disk.sync_ms: 1'))], 'so nest them'],
  ['a word for strict', [file('word.yaml', tinyScenario('strict: very'))], 'true or false'],
  ['a part of the name of a file', ['scenarios/brain.yaml'], 'split-brain.yaml?'],
  ['a misspelt option', [tiny, '--sed', '1'], 'Did you mean one of --seed, --set?'],
  ['a key as an option', [tiny, '--protocol=paxos'], '--set protocol='],
  ['--set in a search', ['search', tiny, '--set', 'seed=1'], "'--set'\n(write the key into"],
  ['a question', ['ask', 'can two nodes lead?'], 'docs/schedules.md'],
  ['lessons as a command', ['lessons'], 'list lessons'],
  ['a tutorial as a list', ['list', 'tutorial'], 'list lessons'],
  ['a lesson as a trace', ['explain', 'figure8'], 'view --lessons lessons/figure-8'],
  ['a misspelt command', ['replya', 'x'], 'did you mean the command replay?'],
  ['a misspelt file', [join(folder, 'tinny.yaml')], `did you mean ${tiny}?`],
  ['a file without its extension', [join(folder, 'tiny')], `did you mean ${tiny}?`],
  ['a folder', [join(folder, 'full')], `is a folder: name a file in it, such as ${full}`],
  ['a folder without scenarios', [join(folder, 'inside')], 'is a folder: name a file in it'],
  ['an empty file', [file('empty.yaml', '')], 'found an empty file'],
  ['a binary file', [file('b.yaml', Uint8Array.of(0, 1, 2))], 'is this a YAML file?'],
  ['an unknown list', ['list', 'protocol'], 'Allowed choices are protocols'],
  ['a format that does not exist', ['trace', 'export', 'x', '-f', 'pdf'], 'text, jsonl, mermaid'],
  ['a command of trace that does not exist', ['trace', 'inof'], 'Did you mean info?'],
  ['a scenario where a trace should be', ['replay', tiny], 'to run a scenario: schism'],
  ['a non-numeric limit', ['explain', 'x', '-n', 'many'], 'expected a whole number from 1'],
  ['a trace inside of a file', [tiny, '-o', join(tiny, 'x')], 'is a file, not a folder'],
  ['a file inside of a file', ['advise', join(tiny, 'x')], belowFile],
  ['a lesson misspelt', ['view', '--lessons', 'split-brian'], 'did you mean split-brain?'],
  ['a trace beside a lesson', ['view', '--lessons', 'x', 'y'], 'a lesson has its own trace'],
  ['--html without a lesson', ['view', '--lessons', '--html', 'x'], 'name the lesson to write'],
  ['a trace as the argument of --html', ['view', '--html', 'x.msgpack'], '--html x.html x.msgpack'],
  [
    '--port with --html',
    ['view', 'x', '--html', 'y', '--port', '1'],
    'cannot be combined with --html',
  ],
  ['a trace from a pipe', ['view', '-'], 'the viewer cannot read standard input'],
  [
    '--out with one file for two scenarios',
    ['run', tiny, tiny, '-o', 'x'],
    'name a folder, such as x/',
  ],
];

test.each(cases)('%s is explained', async (_name, args, sentence) => {
  const { code, out, err } = await cli(args);
  expect(err).toContain(sentence);
  expect(out).toBe('');
  expect(code).toBe(2);
});

test.each([
  ['run', [tiny, '--out', join(folder, 'inside', '..', 'tiny.yaml')], tiny],
  ['check', ['check', history, '--html', history], history],
])('%s does not overwrite its input', async (_name, args, path) => {
  const before = readFileSync(path);
  const { code, err } = await cli(args);
  expect(err).toContain('the command reads it; name another file');
  expect(code).toBe(2);
  expect(readFileSync(path).equals(before)).toBe(true);
});

slow('an export does not overwrite its trace', async () => {
  const trace = join(folder, 'kept.msgpack');
  await cli([tiny, '-q', '--out', trace]);
  const before = readFileSync(trace);
  const { code, err } = await cli(['trace', 'export', trace, '-o', trace]);
  expect(err).toContain('the command reads it');
  expect(code).toBe(2);
  expect(readFileSync(trace).equals(before)).toBe(true);
});

test('the problems of all files are reported, including unreadable files', async () => {
  const bad = file('bad.yaml', tinyScenario('wrong: 1'));
  const missing = join(folder, 'nothing-like-it.txt');
  for (const command of ['run', 'validate']) {
    const { code, out, err } = await cli([command, missing, bad]);
    expect(err).toContain(`there is no file ${missing}`);
    expect(err).toContain('unknown key "wrong"');
    expect(out).toBe('');
    expect(code).toBe(2);
  }
  const { out } = await cli(['validate', missing, tiny, '--json']);
  expect(JSON.parse(out)).toMatchObject([
    { file: missing, valid: false, problems: [{ line: 1, column: 1 }] },
    { file: tiny, valid: true, problems: [] },
  ]);
});

test.each([
  [
    ['mutants', '--protocol', 'rafd', '--nodes', 'x,0', '--seeds', '0', '--budget', '1'],
    ['did you mean raft?', 'found "x"', 'found "0"', '--seeds: expected', '--budget: expected'],
  ],
  [
    ['advise', tiny, '--runs', '0', '--seed', '', '--report', 'x.pdf'],
    ['--runs: expected', '--seed: expected', 'ends in .html or .svg'],
  ],
])('all invalid flags are reported: %s', async (args, sentences) => {
  const { code, err } = await cli(args);
  for (const sentence of sentences) expect(err).toContain(sentence);
  expect(code).toBe(2);
});

test('a misspelt name points to the list of names', async () => {
  const { err } = await cli(['mutants', '--protocol', 'nonsense']);
  expect(err).toContain('list protocols shows all names');
  const { err: strategies } = await cli(['mutants', '--strategy', 'nonsense']);
  expect(strategies).not.toContain('exhaustive');
});

test('a link to itself is explained', async () => {
  needsSymlinks();
  const loop = join(folder, 'loop.yaml');
  symlinkSync(loop, loop);
  const err = `cannot read ${loop}: its symbolic links form a loop\n`;
  expect(await cli([loop])).toEqual({ code: 2, out: '', err });
});

// procfs rejects new folders with an unusual error code.
slow('a folder that cannot be created is reported', async () => {
  needsLinux();
  for (const args of [
    ['init', '/proc/nowhere'],
    [tiny, '-o', '/proc/nowhere/x'],
  ]) {
    const { code, err } = await cli(args);
    expect(err).toContain('cannot write /proc/nowhere/');
    expect(code).toBe(2);
  }
});

test('requested help goes to standard output, and exits with 0', async () => {
  for (const args of [['--help'], ['run', '--help'], ['help', 'trace'], ['trace', '--help']]) {
    const { code, out, err } = await cli(args);
    expect(out).toContain('Usage: schism');
    expect(err).toBe('');
    expect(code).toBe(0);
  }
});

test('the help groups the commands by use, and has a sentence for each', async () => {
  const { out } = await cli(['--help']);
  expect(out).toMatch(/^Run a.*\n {2}run [^]*^Search.*\n {2}search [^]*^Replay[^]*^Teach/m);
  expect(out).not.toContain('Commands:');
  const lines = out.slice(out.indexOf('Run a scenario:'), out.indexOf('Examples:')).split('\n');
  const commands = lines.filter((line) => /^ {2}\w/.test(line));
  expect(commands).toHaveLength(20);
  for (const line of commands) expect(line).toMatch(/^ {2}\w+.* {2}\w/);
});

test('the version is that of the package and of the trace format', async () => {
  const { out } = await cli(['--version']);
  expect(out).toMatch(/^schism \d+\.\d+\.\d+ \(trace format \d+\)\n$/);
});

slow('an internal error is labelled as such, with its stack only under --debug', async () => {
  // The clock throws in the middle of the run.
  const broken = () => {
    let looks = 0;
    const clock = () => {
      if (looks === 2) throw new Error('no clock');
      return 1000 * looks++;
    };
    return { isTty: true, clock };
  };
  const { code, err } = await cli([tiny, '--no-trace', '--seed', '5'], broken());
  expect(err).toContain('internal error: no clock');
  expect(err).toContain('seed 5, event');
  expect(err).not.toContain('    at ');
  expect(code).toBe(70);
  const { err: more } = await cli([tiny, '--no-trace', '--debug'], broken());
  expect(more).toContain('    at ');
});

test.each([
  [
    'observe',
    "observe() { throw new Error('no leader here'); }",
    '',
    'observe failed: no leader here',
  ],
  [
    'a start',
    'start: () => ({ later: () => 1 })',
    '',
    'start at n1 failed: its state.later is a function',
  ],
  [
    'a handler',
    `onTimer: { ...lock.onTimer, want(state, { self }) {
       if (self === 'n3') state.seen ??= { all: new Set() };
     } }`,
    '',
    'want at n3 failed: its state.seen.all is a Set',
  ],
  ['a promise', 'async start() { return {}; }', '', 'start at n1 failed: its state is a Promise'],
  [
    'a monitor',
    '',
    `export const invariants = [{ id: 'own/calm', title: 'nothing happens', source: 'here',
       create: () => ({ fork() { return this; }, afterEvent() { throw new Error('no'); } }) }];`,
    'the invariant own/calm failed: no',
  ],
  [
    'a finding',
    '',
    `export const invariants = [{ id: 'own/calm', title: 'nothing happens', source: 'here',
       create: () => ({ fork() { return this; }, afterEvent: () => 5 }) }];`,
    'the invariant own/calm failed: expected it to return null or { message, facts }',
  ],
])(
  "%s of a user's module that breaks the contract is the module's fault",
  async (name, own, more, sentence) => {
    const module = name.replace(' ', '-');
    file(
      `${module}.ts`,
      `import { protocol as lock } from '${withSlashes(process.cwd())}/test/examples/lock.ts';
export const protocol = { ...lock, ${own} };
${more}
`,
    );
    const path = file(
      `${module}.yaml`,
      `name: a module that throws where it must not
protocol: ./${module}.ts
cluster_config: { nodes: 3 }
duration: 1s
`,
    );
    const { code, err } = await cli([path]);
    expect(err).toContain(`/${module}.ts: ${sentence}`);
    expect(err).not.toContain('internal error');
    expect(code).toBe(2);
  },
);

test('with --json, every command reports usage errors as JSON', async () => {
  const wrong = file('wrong.yaml', tinyScenario('wrong: 1\n'));
  for (const command of ['run', 'search', 'doctor', 'advise']) {
    const { code, out, err } = await cli([command, wrong, '--json']);
    expect(JSON.parse(out), command).toMatchObject({ file: wrong, valid: false });
    expect(out).toContain('unknown key \\"wrong\\"');
    expect([code, err]).toEqual([2, '']);
  }
  const { out } = await cli(['search', wrong, '--runs', '0', '--json']);
  expect(JSON.parse(out)).toMatchObject({
    problems: [{ message: expect.stringContaining('--runs') }, { file: wrong, line: 6 }],
  });
});

test('doctor and advise print partial results on Ctrl-C, also as JSON', async () => {
  const text = 'problem_type: consensus\ncluster_config: { nodes: 3 }\n';
  const context = file('context.yaml', text);
  const interrupt = { interrupt: true };
  const doctor = await cli(['doctor', tiny, '--json'], interrupt);
  expect(JSON.parse(doctor.out)).toMatchObject({ findings: [{}], interrupted: true });
  const advise = await cli(['advise', context, '--simulate', '--json'], interrupt);
  expect(JSON.parse(advise.out)).toMatchObject({ rehearsal: { outcome: 'interrupted' } });
  expect([doctor.code, advise.code]).toEqual([130, 130]);
});

slow('on GitHub, errors and violations annotate the lines of a scenario', async () => {
  const env = { GITHUB_ACTIONS: 'true' };
  const wrong = file('annotated.yaml', tinyScenario('wrong: 1\n'));
  const { err } = await cli([wrong], { env });
  expect(err).toMatch(/^::error file=.*annotated\.yaml,line=6,col=1::unknown key "wrong"/m);
  const failing = file('failing.yaml', tinyScenario('expect: violates\n'));
  const run = await cli([failing, '--no-trace'], { env });
  const escaped = failing.replace(':', '%3A');
  expect(run.err).toContain(`::error file=${escaped},line=1,col=1::the expected violation`);
  expect((await cli([failing, '--no-trace'])).err).not.toContain('::error');
  expect((await cli(['validate', wrong], { env })).err).toMatch(/^::error file=.*line=6/m);
  const there = { ...env, GITHUB_WORKSPACE: dirname(dirname(wrong)) };
  const name = `${basename(dirname(wrong))}/annotated.yaml`;
  expect((await cli([wrong], { env: there })).err).toContain(`::error file=${name},line=6`);
});

test('GitHub shows only ten errors, so the tenth counts the rest', async () => {
  const env = { GITHUB_ACTIONS: 'true' };
  const keys = Array.from({ length: 14 }, (_, i) => `wrong${i}: 1\n`).join('');
  const { err } = await cli(['validate', file('many.yaml', tinyScenario(keys))], { env });
  const errors = err.split('\n').filter((line) => line.startsWith('::error'));
  expect(errors).toHaveLength(10);
  expect(errors[9]).toContain('(and 4 more');
});

test('text in a scenario cannot become a GitHub workflow command', async () => {
  const env = { GITHUB_ACTIONS: 'true' };
  const name = 'a name of two lines\n  ::warning::forged ##[error]forged';
  const text = tinyScenario().replace(/^name: .*/, `name: ${JSON.stringify(name)}`);
  const { out } = await cli([file('forged.yaml', text), '--no-trace'], { env });
  expect(out).toContain('forged');
  expect(out).not.toMatch(/^\s*::|##\[/m);
});
