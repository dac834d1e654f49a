/** Every report of an exception has its file and line. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { require as requireWithTsx } from 'tsx/cjs/api';
import { expect, test } from 'vitest';
import { inSource } from '../../sim/support/package/index.ts';
import { cli, cliProcess, temporaryFolder } from '../cli/harness.ts';
import { withSlashes } from '../helpers/paths.ts';
import { slow } from '../helpers/slow.ts';

const LOCK = withSlashes(join(process.cwd(), 'test/examples/lock.ts'));
const folder = temporaryFolder();
writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');

/** The example lock, whose timer runs `code` in line 7. A compiler removes the lines before it. */
function lockThat(name: string, code: string): string {
  const module = `import { invariants, protocol as lock } from '${LOCK}';
interface Unused {
  readonly field: number;
}
const onTimer = { ...lock.onTimer,
  want(state, effects) {
    ${code};
  } };
export const protocol = { ...lock, onTimer };
export { invariants };`;
  writeFileSync(join(folder, `${name}.ts`), module);
  const path = join(folder, `${name}.yaml`);
  writeFileSync(
    path,
    `protocol: ./${name}.ts\ncluster_config: { nodes: 3 }\nseed: 1\nduration: 2s`,
  );
  return path;
}

const placesIn = (text: string): string[] =>
  [...text.matchAll(/thrown at [^(]*\([^)]*?([\w.-]+:\d+):\d+\)/gi)].map(
    ([, place]) => place ?? '',
  );

test('a run and `explain` name the line once, also of a module that Node has loaded', async () => {
  const trace = join(folder, 'once.msgpack');
  const { out } = await cli([lockThat('once', 'null.x'), '--out', trace]);
  expect(placesIn(out)).toEqual(['once.ts:7']);
  expect(placesIn((await cli(['explain', trace])).out)).toEqual(['once.ts:7']);
  const quiet = await cli([lockThat('once', 'null.x'), '--no-trace', '--quiet']);
  expect(placesIn(quiet.err)).toEqual(['once.ts:7']);
});

slow('a search names the line in the terminal and in Markdown, without Vitest', () => {
  const trace = join(folder, 'shrunk.msgpack');
  const { out, err } = cliProcess(['search', lockThat('found', 'null.x'), '-j1', '--out', trace]);
  expect(placesIn(out), out + err).toEqual(['found.ts:7']);
  expect(placesIn(readFileSync(join(folder, 'shrunk.md'), 'utf8'))).toEqual(['found.ts:7']);
});

test('the overview of a long run has the line too', async () => {
  const code =
    "if ((state.turns = (state.turns ?? 0) + 1) > 1000) null.x; effects.setTimer('want', 1, 1)";
  const { out } = await cli([lockThat('late', code), '--no-trace']);
  expect(out).toContain('an overview of');
  expect(placesIn(out)).toEqual(['late.ts:7']);
});

test('an error of the engine has the line of its call, and a thrown text has none', async () => {
  const refused = await cli([lockThat('nan', "effects.setTimer('want', 9, 1)"), '--no-trace']);
  expect(placesIn(refused.out)).toEqual(['nan.ts:7']);
  const text = await cli([lockThat('text', "throw 'no'"), '--no-trace']);
  expect(text.out).toContain('threw on want: no');
  expect(text.out).not.toContain('thrown at');
});

test('a source map of another compilation of the file gives no line, not a wrong one', () => {
  const file = join(folder, 'twice.ts');
  writeFileSync(file, 'export function first() {}\n\nexport function second() {}\n');
  // tsx compiles it to fewer lines than the copy in which the frame stands.
  requireWithTsx(file, import.meta.url);
  const frame = { name: 'second', file: pathToFileURL(file).href, line: 30, column: 1 };
  expect(inSource(frame)).toEqual({ name: 'second', file });
});

/**
 * This has a process of its own. Node keeps one source map for each file, and other tests have tsx
 * compile a second copy of Raft.
 */
slow('a property names the line in the sources of Raft, and that of its caller', () => {
  const script = fileURLToPath(new URL('./throwing-raft.ts', import.meta.url));
  const args = ['--import', './scripts/sources/register.mjs', script, folder];
  const report = spawnSync(process.execPath, args, { encoding: 'utf8' }).stdout;
  const [inner, outer] = [
    ...report.matchAll(/(?:thrown at|called from) .*?\((.+?):(\d+):\d+\)/g),
  ].map(([, file = '', line]) => readFileSync(file, 'utf8').split('\n')[Number(line) - 1]);
  expect(inner).toMatch(/\blog\.lastIndex/);
  expect(outer).toContain('// the caller');
});
