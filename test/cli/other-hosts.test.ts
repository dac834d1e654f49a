/** What differs on other hosts: patterns that no shell expands, drive letters, CRLF and Node. */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isCommand, isFilePath } from '../../sim/scenario/index.ts';
import { NODE_BUILD } from '../../sim/support/io/index.ts';
import { readTrace, textHash, writeTrace, type Trace } from '../../sim/trace/index.ts';
import { needsSymlinks } from '../helpers/needs.ts';
import { slow } from '../helpers/slow.ts';
import { cli, temporaryFolder, tinyScenario } from './harness.ts';

const folder = join(temporaryFolder(), 'My Projects (old)');
mkdirSync(folder);

function write(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

test('commands expand patterns', async () => {
  for (const name of ['[a]2.yaml', '[a]1.yaml', 'a3.yaml']) write(name, tinyScenario());
  const pattern = join(folder, '[a]*.yaml');
  const both = await cli(['validate', pattern]);
  expect(both.code).toBe(0);
  expect(both.out.match(/\d\.yaml/g)).toEqual(['1.yaml', '2.yaml']);
  const single = await cli(['search', pattern]);
  expect(single.code).toBe(2);
  expect(single.err).toContain('matches 2 files');
  const none = await cli(['run', join(folder, '*.yml')]);
  expect(none.code).toBe(2);
  expect(none.err).toContain('there is no file');
});

test('a pattern also matches in a folder that is a link', async () => {
  needsSymlinks();
  mkdirSync(join(folder, 'suite-real'));
  write('suite-real/one.yaml', tinyScenario());
  symlinkSync(join(folder, 'suite-real'), join(folder, 'suite-link'));
  const { err } = await cli(['search', join(folder, 'suite-*', 'one.yaml')]);
  expect(err).toContain('matches 2 files');
});

test.each(['C:\\My Projects\\a.js', 'c:/a.js', '\\\\host\\share\\a.js'])('%s is a file', (run) => {
  expect(isFilePath(run)).toBe(true);
  expect(isCommand(run)).toBe(false);
});

const trace = join(folder, 'trace.msgpack');

function writeProgram(value: number, newline = '\n'): void {
  const lines = ["require('schism/observe').observe({ text: `a", `b${value}\` });`];
  write('program.cjs', [...lines, 'setInterval(() => {}, 500);'].join(newline));
}

async function record(newline: string): Promise<Buffer> {
  writeProgram(1, newline);
  const scenario = ['program: ./program.cjs', 'duration: 1s', 'seed: 1'].join(newline);
  expect((await cli(['run', write('program.yaml', scenario), '--out', trace])).code).toBe(0);
  return readFileSync(trace);
}

slow('CRLF in a scenario and a program gives the same trace', async () => {
  expect(await record('\r\n')).toEqual(await record('\n'));
});

slow('a replay that diverges names both builds of Node', async () => {
  const recorded = readTrace(await record('\n')).trace as Trace;
  expect(recorded.footer?.nodeBuild).toBe(NODE_BUILD);
  const replay = (nodeBuild: string, ...flags: string[]) => {
    const footer = recorded.footer && { ...recorded.footer, nodeBuild };
    writeFileSync(trace, writeTrace({ ...recorded, footer }));
    return cli(['replay', trace, ...flags]);
  };
  const other = 'v21.0.0 win32-arm64';
  expect((await replay(other)).code).toBe(0);
  writeProgram(2);
  const diverged = await replay(other);
  expect(diverged.code).toBe(4);
  expect(diverged.out).toContain(`with Node ${other}, and this is Node ${NODE_BUILD}`);
  const nodeBuilds = { recorded: other, actual: NODE_BUILD };
  expect(JSON.parse((await replay(other, '--json')).out)).toMatchObject({ nodeBuilds });
  expect((await replay(NODE_BUILD)).out).not.toContain('this is Node');
});

slow("with `host_details`, a program gets the host's Math", async () => {
  const inputs = Array.from({ length: 100 }, (_, i) => i / 70);
  const program = `const results = [${inputs.join()}].flatMap((x) => [Math.tanh(x), 1.1 ** x]);
    require('schism/observe').observe({ results });
    setInterval(() => {}, 500);`;
  write('math.cjs', program);
  const setting = 'machine: { host_details: true }\n';
  const file = write('math.yaml', `program: ./math.cjs\nduration: 1s\nseed: 1\n${setting}`);
  await cli(['run', file, '--out', trace]);
  const recorded = readTrace(readFileSync(trace)).trace as Trace;
  const results = inputs.flatMap((x) => [Math.tanh(x), 1.1 ** x]);
  expect(recorded.snapshots[0]?.nodes[0]?.state).toMatchObject({ shown: { results } });
  const text = recorded.header.scenario.text.replace(setting, '');
  Object.assign(recorded.header.scenario, { text, hash: textHash(text) });
  writeFileSync(trace, writeTrace(recorded));
  expect((await cli(['replay', trace])).code).toBe(4);
});
