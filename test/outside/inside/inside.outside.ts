/** Traces of Linux nodes travel, and `replay` shows what is inside those nodes. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { readTrace, writeTrace, type Trace } from '../../../sim/trace/index.ts';

const canRun =
  process.platform === 'linux' &&
  process.arch === 'x64' &&
  ['cc', 'gdb', 'go', 'python3'].every((tool) => !spawnSync(tool, ['--help']).error);
if (!canRun) console.warn('Core files are skipped: they need Linux x64, cc, gdb, Go and Python');

const root = mkdtempSync(join(tmpdir(), 'schism-inside-'));
const here = (name: string) => join(import.meta.dirname, name);
afterAll(() => rmSync(root, { recursive: true }));

function project(name: string, files: Readonly<Record<string, string>>): string {
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name, file)), { recursive: true });
    writeFileSync(join(root, name, file), text, { mode: 0o755 });
  }
  return join(root, name);
}

function schism(cwd: string, line: string) {
  const args = [here('../../../dist/sim/cli/main.js'), ...line.split(' ')];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  return { code: status, text: stdout + stderr };
}
const ends = (code: number, text: RegExp) => ({
  code,
  text: expect.stringMatching(text) as unknown,
});
const scenario = (app: string) => `programs: { app: { ${app} } }\nmachine: mild\nduration: 1s\n`;
const RUN = 'run s.yaml -s 1 --no-html -o t.msgpack';

/** Runs the command that `replay` prints. */
function gdb(cwd: string, flags: string, ...commands: string[]): string {
  const replay = schism(cwd, `replay t.msgpack ${flags}`);
  expect(replay).toEqual(ends(0, /not masked/));
  const line = `${/gdb .*/.exec(replay.text)?.[0]} -batch "$@"`;
  const more = commands.flatMap((command) => ['-ex', command]);
  return spawnSync('sh', ['-c', line, 'sh', ...more], { cwd, encoding: 'utf8' }).stdout;
}

describe.skipIf(!canRun)('a trace of a Linux node', () => {
  test('in C shows its prints, and its memory at the crash or at any event', () => {
    const cwd = project('c', { 's.yaml': scenario('run: ./app') });
    execFileSync('cc', ['-g', '-pthread', '-o', 'app', here('counts.c')], { cwd });
    expect(schism(cwd, RUN)).toEqual(ends(1, /SIGSEGV/));
    const { text } = schism(cwd, 'replay t.msgpack --prints');
    const [, event] = /(\d+) +(2\d\d\.\d+) ?ms .*\n +\2 ?ms +app \| round 2/.exec(text) ?? [];
    expect(gdb(cwd, `--core app --at ${event}`, 'p rounds')).toContain('$1 = 2');
    expect(gdb(cwd, '--core', 'p doubled', 'thread apply all bt')).toMatch(
      /SIGSEGV[^]*\$1 = 10[^]*pause[^]*wait_for_ever/,
    );
    expect(schism(cwd, 'replay t.msgpack --inspect')).toEqual(ends(2, /use --core app/));
    expect(schism(cwd, 'replay t.msgpack --core n9')).toEqual(ends(2, /one of app/));
    rmSync(join(cwd, 'app'));
    expect(schism(cwd, 'replay t.msgpack')).toEqual(ends(4, /app is missing/));
  });

  test('in Go shows where it hangs, and its memory', () => {
    const cwd = project('go', {
      's.yaml': `${scenario('run: ./app')}eventually: ./rules.mjs\n`,
      'rules.mjs': 'export const eventually = { done: () => false };',
    });
    execFileSync('go', ['build', '-o', 'app', here('hangs.go')], { cwd });
    expect(schism(cwd, RUN)).toEqual(ends(1, /done/));
    expect(schism(cwd, 'replay t.msgpack')).toEqual(ends(0, /main\.lockTwice .*hangs\.go:\d+/));
    expect(gdb(cwd, '--core', "p 'main.rounds'")).toContain('$1 = 3');
  });

  test.each([
    [
      'app.py',
      '',
      '#!/usr/bin/python3\nimport os, part\nos.sync()\nprint(part.__file__)\n',
      'part.py',
    ],
    [
      'app.ts',
      ', runtime: node',
      "import 'schism/observe';\nimport './part';\nconsole.log(__filename);\n",
      'part.ts',
    ],
  ])('of %s replays in another checkout, on another processor', (file, more, code, part) => {
    const files = { 's.yaml': scenario(`run: ./${file}${more}`), [file]: code, [part]: '' };
    const [first, second] = [project(`ci/of/${file}`, files), join(root, `My ${file}`)];
    expect(schism(first, RUN)).toEqual(ends(0, /seed/));
    renameSync(first, second);
    utimesSync(join(second, part), 1, 1);
    const path = join(second, 't.msgpack');
    const { trace } = readTrace(readFileSync(path)) as { trace: Trace };
    Object.assign(trace.footer?.host ?? {}, { processor: 'Z80' });
    writeFileSync(path, writeTrace(trace));
    expect(schism(second, 'replay t.msgpack')).toEqual(ends(0, /app \| .*_project[^]*same run/));
    rmSync(join(second, part));
    expect(schism(second, 'replay t.msgpack')).toEqual(ends(4, /processor was Z80/));
  });

  test('has one file under both paths, if its project lies directly in a common folder', () => {
    const [near, far] = [`../${basename(root)}`, root];
    project('.', {
      's.yaml': scenario('run: ./app'),
      app:
        `#!/bin/sh\necho one >${near}-1; echo two >${far}-2\n` +
        `echo $(cat ${far}-1 ${near}-2) ${near}-* >&2; exit 1`,
    });
    expect(schism(root, RUN)).toEqual(ends(1, /one two \S+-1 \S+-2/));
  });

  test('reaches files by host paths and above its project, and has its secrets masked', () => {
    const cwd = join(root, 'paths/app');
    project('paths', {
      'lib/far': 'far\n',
      'app/.env': 'TOKEN=from-the-env-file\n',
      'app/s.yaml': scenario(`run: ./app, args: [${cwd}/new], env: { API_KEY: from-the-scenario }`),
      'app/app':
        '#!/bin/sh\n. ./.env\necho own >new\n' +
        `echo $(cat "$1" ${cwd}/new ../lib/far ${root}/paths/lib/far) "$TOKEN $API_KEY" >&2;exit 1`,
    });
    const expected = /own own far far \*{3} \*{3}/;
    expect(schism(cwd, `${RUN} --log log.jsonl`)).toEqual(ends(1, expected));
    expect(readFileSync(join(cwd, 'log.jsonl'), 'utf8')).not.toContain('from-the');
    expect(schism(cwd, 'replay t.msgpack')).toEqual(ends(0, expected));
  });
});
