/** What a run of an executable takes from its host, and what happens on other hosts. */
import { appendFileSync, mkdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, expect, onTestFinished, vi, type TestContext } from 'vitest';
import { installedCommand } from '../../sim/programs/linux/index.ts';
import { Stepper } from '../../sim/programs/linux/stepper.ts';
import { readTrace, writeTrace, type Trace } from '../../sim/trace/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { runAlone } from './run-alone.ts';

const folder = temporaryFolder();

afterEach(() => void vi.restoreAllMocks());

function needsExecutables(skip: TestContext['skip']): void {
  skip(process.platform !== 'linux' || process.arch !== 'x64', 'it needs Linux on x64');
  skip(installedCommand('cc', '.') === undefined, 'it needs a C compiler');
}

function written(name: string, text: string): string {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { mode: 0o755 });
  return path;
}

const scenarioOf = (program: string, more = ''): string =>
  written('one.yaml', `name: one\nseed: 1\nduration: 1s\nprograms: { a: ${program} }\n${more}`);

slow('an install changes no size, time or inode number that a node sees', async ({ skip }) => {
  needsExecutables(skip);
  const names = ['etc/ld.so.cache', 'gconv/gconv-modules.cache', 'locale/locale-archive'];
  const indexes = names.map((name) => written(name, 'index'));
  const script = written(
    'looks.sh',
    `#!/bin/sh\nls etc >/dev/null\n: >/data/own\nstat -c '%s %Y %i' ${names.join(' ')} /data/own\n`,
  );
  const before = await runAlone(script);
  expect(before.lines).toHaveLength(4);
  expect(before.end).toMatchObject({ code: 0 });
  written('etc/another', '');
  for (const index of indexes) {
    appendFileSync(index, 'x'.repeat(5000));
    utimesSync(index, 1, 1);
  }
  expect((await runAlone(script)).lines).toEqual(before.lines);
});

slow('a trace that diverges names what an install has added', async ({ skip }) => {
  needsExecutables(skip);
  written('lists.sh', '#!/bin/sh\nls /usr /proc\ncat /etc/schism-absent\nstat -c %i /usr\n');
  const path = join(folder, 'one.msgpack');
  await cli(['run', scenarioOf('{ run: ./lists.sh }'), '--out', path]);
  const { trace } = readTrace(readFileSync(path)) as { trace: Trace };
  const host = trace.footer?.host ?? {};
  expect(host['/etc/schism-absent']).toBe('unreadable');
  expect(host['/usr/']).toHaveLength(64);
  const replayWith = (facts: object): ReturnType<typeof cli> => {
    Object.assign(host, facts);
    writeFileSync(path, writeTrace(trace));
    return cli(['replay', path]);
  };
  expect(await replayWith({})).toMatchObject({ code: 0 });
  written('lists.sh', '#!/bin/sh\nls /usr\n');
  const { code, out } = await replayWith({ kernel: '3', '/usr/': '0', '/bin/sh': 'unreadable' });
  expect(code).toBe(4);
  expect(out).toContain('the folder /usr/ has other files');
  expect(out).toContain('/bin/sh is new');
});

slow('a stepper whose clock goes back is a bug of the simulator', async ({ skip }) => {
  needsExecutables(skip);
  const script = written('idle.sh', '#!/bin/sh\n');
  const run = Reflect.get(Stepper.prototype, 'run');
  vi.spyOn(Stepper.prototype, 'run').mockImplementation(function (this: Stepper, ...given) {
    return run.apply(this, given) - 1e6;
  });
  await expect(runAlone(script)).rejects.toThrow(/simulator bug.*kernel never goes back/);
  const isAhead = { isAhead: true, slot: 1 } as never;
  expect(() => run.call(isAhead, 2, {} as never, [])).toThrow(/simulator bug.*as the driver does/);
});

slow('all that needs Linux on x64 is inconclusive on another processor', async () => {
  written('idle.sh', '#!/bin/sh\n');
  written('idle.mjs', '');
  const { arch } = process;
  Object.defineProperty(process, 'arch', { value: 'arm64' });
  onTestFinished(() => void Object.defineProperty(process, 'arch', { value: arch }));
  const programs = [
    '{ run: ./idle.sh }',
    '{ run: ./idle.mjs, runtime: node }',
    '{ run: not-installed, start: { ready: [{ port: 1 }] } }',
  ];
  for (const program of programs) {
    const { code, out, err } = await cli(['run', scenarioOf(program), '--no-trace']);
    expect(out + err).toMatch(/needs Linux on x64, and this is \w+ on arm64: run the test on/);
    expect(code).toBe(3);
  }
});

slow('a path with arguments is refused, with a form that runs', async ({ skip }) => {
  needsExecutables(skip);
  written('greets.sh', 'echo hello; sleep 9\n');
  const { code, err } = await cli([scenarioOf('{ run: /bin/sh greets.sh }'), '--no-trace']);
  expect([code, err]).toEqual([2, expect.stringContaining('a path takes no arguments')]);
  const [, form = ''] = /write (\{.*\})/.exec(err) ?? [];
  const fixed = await cli([scenarioOf(form), '--no-trace']);
  expect([fixed.code, fixed.out]).toEqual([0, expect.stringContaining('hello')]);
});
