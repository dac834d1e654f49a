/** Schism replaces and deletes only what it has written, and an interruption loses nothing. */
import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, mkdirSync, readdirSync } from 'node:fs';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { replaceTrace } from '../../sim/pipeline/save/trace-files.ts';
import { ownFormatOf } from '../../sim/support/io/index.ts';
import { readTrace, writeTrace } from '../../sim/trace/index.ts';
import { slow } from '../helpers/slow.ts';
import { cli, main } from './harness.ts';
import { savedFolders, SCENARIOS, typed } from './saved-folder.ts';

const RELEASED = join(import.meta.dirname, '../released/37887f12a');
const SEARCH = 'search raft.yaml --max-failures 1';
const RUN = 'run other/raft.yaml';
const MINE = 'my own text\n';

beforeEach(savedFolders());

const text = (path: string): string => readFileSync(path, 'utf8');
const traceAt = (path: string) => readTrace(readFileSync(path)).trace ?? expect.unreachable();

/** Makes the trace diverge, so that `trace refresh` records it anew. */
function outdate(path: string): void {
  const { header, ...rest } = traceAt(path);
  writeFileSync(path, writeTrace({ ...rest, header: { ...header, seed: 'another' } }));
}

slow('each output replaces its own file, and neither that of the user nor of another', async () => {
  await typed(`${RUN} --out t.msgpack`);
  writeFileSync('history.jsonl', '{"process":0,"type":"invoke","f":"read","value":null}\n');
  const exported = ['text', 'jsonl', 'mermaid', 'shiviz', 'msgpack', 'vitest'];
  const commands = [
    ...['out', 'junit', 'log', 'metrics'].map((flag) => `${RUN} --${flag}`),
    ...['csv', 'report'].map((flag) => `${RUN} --runs 2 -j1 --${flag}`),
    ...exported.map((format) => `trace export t.msgpack --format ${format} --out`),
    'view t.msgpack --html',
    'view --live raft --html',
  ];
  for (const [i, command] of commands.entries()) {
    const file = `file-${i}`;
    for (const _ of [1, 2]) expect((await typed(`${command} ${file}`)).code, command).not.toBe(2);
    expect(ownFormatOf(file), command).not.toBeNull();
    for (const other of ['raft.yaml', 'history.jsonl', i === 0 ? 't.md' : 't.msgpack']) {
      const before = readFileSync(other);
      expect((await typed(`${command} ${other}`)).code, `${command} ${other}`).toBe(2);
      expect(readFileSync(other)).toEqual(before);
    }
    if (i === 0) continue;
    appendFileSync(file, MINE);
    expect((await typed(`${command} ${file}`)).code, `${command}, edited`).toBe(2);
  }
});

test.each(['yaml', 'html', 'md'])("an edited .%s is the user's", async (ending) => {
  await typed(SEARCH);
  const file = `out/raft-7.${ending}`;
  writeFileSync(file, text(file).replaceAll('\n', '\r\n'));
  expect(ownFormatOf(file)).not.toBeNull();
  appendFileSync(file, '# my note\n');
  const edited = text(file);
  const { err } = await typed(SEARCH);
  expect(err).toContain(`${file} stays`);
  expect(existsSync(`out/raft-7-2.${ending}`)).toBe(true);
  outdate('out/raft-7.msgpack');
  expect((await typed('trace refresh out/raft-7.msgpack')).out).toContain('1 refreshed');
  await typed(`${SEARCH} --out out/raft-7.msgpack`);
  await typed('run raft.yaml --out out/raft-7.msgpack');
  expect(text(file)).toBe(edited);
});

test('the files beside a named trace stay, if they are not ours', async () => {
  const files = ['yaml', 'html', 'md', 'log.txt'].map((ending) => `mine.${ending}`);
  for (const file of files) writeFileSync(file, MINE);
  const { code, err } = await typed(`${SEARCH} --out mine`);
  expect(code).toBe(1);
  expect(err).toContain('cannot write mine.yaml: it is not a file that Schism has written');
  await typed('run raft.yaml --out mine.msgpack');
  expect(files.map(text)).toEqual(files.map(() => MINE));
});

test('a command that is killed after it has saved the same run again loses no file', async () => {
  await typed(`${SEARCH} --out same`);
  const before = readdirSync('.');
  expect(before).toContain('same.yaml');
  replaceTrace('same.msgpack', readFileSync('same.msgpack'));
  expect(readdirSync('.')).toEqual(before);
});

test('a scenario of 0.14.0 is ours as long as it is that of its trace', async () => {
  for (const isEdited of [false, true]) {
    rmSync('old', { recursive: true, force: true });
    for (const ending of ['msgpack', 'yaml'])
      cpSync(`${RELEASED}/saved/lost-vote.${ending}`, `old/a.${ending}`);
    if (isEdited) appendFileSync('old/a.yaml', '# my note\n');
    await typed('run raft.yaml --out old/a.msgpack');
    expect(existsSync('old/a.yaml')).toBe(isEdited);
  }
});

slow('a course replaces no page of the user', async () => {
  mkdirSync('docs');
  writeFileSync('docs/index.html', MINE);
  expect((await typed('view --lessons all --html docs')).code).toBe(2);
  expect(readdirSync('docs')).toEqual(['index.html']);
  rmSync('docs/index.html');
  for (const _ of [1, 2]) expect((await typed('view --lessons all --html docs')).code).toBe(0);
});

test("Git ignores our files, and none of the user's", async () => {
  const git = (...args: string[]) => execFileSync('git', args, { encoding: 'utf8' });
  git('init', '-q');
  mkdirSync('out');
  writeFileSync('out/mine.yaml', MINE);
  await typed(`${SEARCH} --junit out/junit.xml --regressions out/kept`);
  await typed(`${RUN} --out found/`);
  await typed(`${RUN} --out other/kept.msgpack --no-html`);
  const shown = git('ls-files', '--others', '--exclude-standard').trim().split('\n');
  expect(shown.filter((path) => !(path in SCENARIOS))).toEqual([
    'other/kept.md',
    'other/kept.msgpack',
    expect.stringMatching(/^out\/kept\/.*\.regression$/),
    'out/mine.yaml',
  ]);
});

test('the draft of a killed run is removed, and a file of that name is not', async () => {
  await typed(`${RUN} --out t.msgpack`);
  const { pid } = spawnSync('true');
  cpSync('t.msgpack', `out/a.msgpack.${pid}.new`);
  writeFileSync(`out/b.${pid}.new`, MINE);
  await typed(RUN);
  expect(readdirSync('out').filter((name) => name.endsWith('.new'))).toEqual([`b.${pid}.new`]);
});

test('an interrupted command replaces no failure, and gives no result', async () => {
  await typed(`${SEARCH} --out t.msgpack`);
  outdate('t.msgpack');
  const before = readFileSync('t.msgpack');
  for (const command of ['run raft.yaml --out t.msgpack', 'trace refresh t.msgpack']) {
    const { code, out } = await typed(command, { interrupt: true });
    expect([code, /lost|refreshed/.test(out)]).toEqual([130, false]);
    expect(readFileSync('t.msgpack')).toEqual(before);
  }
});

slow('a violation is told even if no file can be written', () => {
  const command = `trap '' XFSZ; ulimit -f 0; exec "$@" ${RUN} --log log.jsonl --junit junit.xml`;
  const args = ['-c', command, '-', process.execPath, ...main];
  const { status, stdout, stderr } = spawnSync('bash', args, { encoding: 'utf8' });
  expect(stderr).toContain('limit on the size of a file');
  expect(stdout).toContain('raft/election-safety');
  expect(status).toBe(1);
});

slow('a report and a merge keep a refreshed trace, an edited scenario and the story', async () => {
  await typed('campaign start raft.yaml -j1 --runs 300 --seed 1 --store one');
  const findings = (store: string) => join(store, readdirSync(store)[0] ?? '', 'findings');
  const name = readdirSync(findings('one')).find((one) => one.endsWith('.msgpack')) ?? '';
  const trace = join(findings('one'), name);
  const story = traceAt(trace).footer?.story;
  expect(story?.moments.some(({ event }) => event !== undefined)).toBe(true);
  await typed('campaign report --store one');
  await typed('campaign merge one --store plain');
  for (const store of ['one', 'plain'])
    expect(traceAt(join(findings(store), name)).footer?.story).toEqual(story);

  outdate(trace);
  appendFileSync(trace.replace(/msgpack$/, 'yaml'), '# my note\n');
  const refreshed = readFileSync(trace);
  expect((await typed('campaign report --store one')).out).toContain(name);
  await typed('campaign merge one --store merged');
  for (const path of ['one', 'merged'].map((store) => join(findings(store), name))) {
    expect(readFileSync(path)).toEqual(refreshed);
    expect(text(path.replace(/msgpack$/, 'yaml'))).toContain('# my note');
  }
});

slow("a user's text stays text in a terminal and in an exported test", async () => {
  const odd = String.raw`a\e[2J\r*/\u2028b`;
  writeFileSync('odd.yaml', `name: "${odd}"\n${SCENARIOS['other/raft.yaml']}`);
  const { out } = await typed('search odd.yaml --max-failures 1 --out t.msgpack');
  const trace = traceAt('t.msgpack');
  const violation = {
    ...(trace.footer?.violation ?? expect.unreachable()),
    message: 'a\x1b[2J\rb',
  };
  const events = trace.events.map((event) => ({ ...event, words: '\x1b[2J' }));
  const footer = { ...(trace.footer ?? expect.unreachable()), violation };
  writeFileSync('odd.msgpack', writeTrace({ ...trace, events, footer }));
  const outputs = [out];
  const views = ['text', 'mermaid', 'shiviz'].map((format) => `trace export --format ${format}`);
  for (const view of ['trace info', 'explain', ...views])
    outputs.push((await typed(`${view} odd.msgpack`)).out);
  expect(outputs.filter((one) => /[^\P{Cc}\n]/u.test(one))).toEqual([]);
  await cli(['trace', 'export', '--format', 'vitest', 't.msgpack', '--out', 'test.mjs']);
  execFileSync(process.execPath, ['--check', 'test.mjs']);
});
