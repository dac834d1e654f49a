/** What the README and the manual show of a command or a property is what it prints. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { quoted } from '../../sim/cli/terminal/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { expectGolden } from '../helpers/golden.ts';
import { withSlashes } from '../helpers/paths.ts';
import { excerptLike, expectExcerpt, expectShown } from '../helpers/shown.ts';
import { slow } from '../helpers/slow.ts';
import { writeFiles } from '../viewer/teacher.ts';
import { blocks, readmeProperty } from './blocks.ts';

const folder = temporaryFolder();

/** A console block: a command behind `$ `, then its output up to the end of the block. */
const BLOCK = /```console\n\$ npx --no schism ([^\n]+)\n([^]*?)```/g;
/** A picture: the command that draws it is the last one in the sentence before. */
const PICTURE = /`npx --no schism (trace export [^`]+)` draws:\n\n```mermaid\n([^]*?)```/g;

/** In this order, because a command may read what an earlier one wrote. */
const pages = ['docs/scenarios.md', 'docs/search.md', 'test/readme/more-outputs.md'];
const commands = pages.flatMap((page) => {
  const text = readFileSync(page, 'utf8');
  const found = [...text.matchAll(BLOCK), ...text.matchAll(PICTURE)];
  return found.map(([, command = '', shown = '']) => ({ page, command, shown }));
});

/** The block of the page that begins with a comment naming `file`, or else that example. */
function scenarioOf(page: string, file: string): string {
  const printed = blocks(page, 'yaml').find((block) => block.startsWith(`# ${file}\n`));
  return printed ?? readFileSync(file, 'utf8');
}

async function expectOutput({ page, command, shown }: (typeof commands)[number]): Promise<void> {
  const args = command.split(' ');
  for (const file of args.filter((one) => one.endsWith('.yaml'))) {
    writeFiles(folder, { [file]: scenarioOf(page, file) });
  }
  const here = process.cwd();
  process.chdir(folder);
  onTestFinished(() => process.chdir(here));
  const { out } = await cli(args, { env: { npm_command: 'exec' }, isWary: true });
  expectShown(page, shown, withSlashes(out));
}

test('an excerpt follows a reworded output, and keeps its gaps', () => {
  const shown = 'n1 is paused\n…\nn2 votes …\nfound in 0.3 s\n';
  const real = 'title\nn1 is paused\nn3 starts\nn2 votes for n1\nfound in 1.2 s\nend\n';
  expect(excerptLike(shown, real)).toBe(shown);
  expect(excerptLike(shown, real.replace('is paused', 'pauses'))).toBe(
    shown.replace('is paused', 'pauses'),
  );
  expect(commands.length).toBeGreaterThanOrEqual(3);
});

const costly = commands.filter(({ command }) => /--set|lies\.yaml/.test(command));
test.each(commands.filter((one) => !costly.includes(one)))('schism $command', expectOutput);
slow.each(costly)('schism $command', expectOutput);

slow("the guide's lies break Raft and Multi-Paxos", async () => {
  const page = 'docs/scenarios.md';
  const search = (protocol: string) => {
    writeFiles(folder, { 'lies.yaml': scenarioOf(page, 'lies.yaml').replace('pbft', protocol) });
    const flags = ['--runs', '200', '--jobs', '1', '--out', `${folder}/`];
    return cli(['search', join(folder, 'lies.yaml'), ...flags]);
  };
  expectExcerpt(page, blocks(page, 'text')[0] ?? '', (await search('raft')).out);
  expect((await search('multi-paxos')).out).toContain('✗ multi-paxos/log-prefix');
});

test("the README's first command tells a story of at most 25 lines", async () => {
  const trace = join(folder, 'split-brain.msgpack');
  const { code, out, err } = await cli(['scenarios/split-brain.yaml', '--out', trace], {
    env: { npm_lifecycle_event: 'sim' },
  });
  expect([code, err]).toEqual([0, '']);
  expectExcerpt('README.md', blocks('README.md', 'text')[0] ?? '', out);
  expect(out.split('\n\n')[1]?.split('\n').length).toBeLessThanOrEqual(25);
  const general = out
    .replace(/all \d+ invariants/, 'all N invariants')
    .replace(/✓ \d+ more hold/, '✓ N more hold')
    .replaceAll(quoted(trace), trace)
    .replaceAll(trace, 'out/split-brain-42.msgpack');
  expectGolden('cli/split-brain.txt', general);
});

slow("the README's scenario passes, with partitions and lies", async () => {
  const file = join(folder, 'readme.yaml');
  writeFileSync(file, blocks('README.md', 'yaml')[0] ?? '');
  const { code, out, err } = await cli([file, '--no-trace']);
  expect(code, out + err).toBe(0);
  expect(out).toMatch(/partition|splits/);
  expect(out).toMatch(/\blies\b/);
});

slow("the README's study", async () => {
  const [, values = ''] = /`--set (\S+)`/.exec(readFileSync('README.md', 'utf8')) ?? [];
  const flags = ['--set', values, '--jobs', '1', '--no-trace'];
  const { code, out, err } = await cli(['scenarios/split-brain.yaml', ...flags]);
  expect(code, out + err).toBe(0);
});

test("the README's Raft property", async () => {
  const file = resolve('out/readme-raft.ts');
  mkdirSync('out', { recursive: true });
  writeFileSync(file, readmeProperty());
  const printed = await import(file).then(() => '', String);
  expectExcerpt('README.md', blocks('README.md', 'text')[1] ?? '', printed);
});
