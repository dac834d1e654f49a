/** Follows the guide literally, in a project that has installed the package. */
import { readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { Journey, RAFT_RUNS } from './journey.ts';
import { blocks, checkout, pinned, tool } from './project.ts';

const project = new Journey();
const scenario = 'scenarios/leader-crash.yaml';
/** A campaign makes no extra runs for an untested check, so it needs more runs than a search. */
const CAMPAIGN_RUNS = 5 * RAFT_RUNS;
const [init = '', ...commands] = blocks('docs/install.md', 'sh')[2]?.trim().split('\n') ?? [];
let told = '';
beforeAll(async () => {
  await project.installSchism();
  await project.run(`npm install --save-dev ${pinned('@types/node')}`);
  told = await project.run(init);
});

test('what init writes fails with the change that it names, and passes without', async () => {
  expect(told.match(/(?<=^ {2}).*/gm)).toEqual(commands);
  project.shorten('scenarios/leader-crash.test.mjs', RAFT_RUNS);
  const text = project.read(scenario);
  project.write(scenario, text.replace(/#(?=.*\n$)/, ''));
  for (const command of commands) {
    const said = await project.run(command, 1);
    expect(said).toMatch(/✗ raft[^]*becomes\s+leader/);
    const [replay = ''] = /npx --no schism replay \S+/.exec(said) ?? [];
    expect(await project.run(replay)).toContain('the same run');
    const [page = ''] = /out.\S+\.html/.exec(said) ?? [];
    expect(project.read(page).includes('"text":"Violation of raft')).toBe(true);
  }
  project.write(scenario, text);
  for (const command of commands) await project.run(command);
});

test('the language server of editors finds the schema by the line that init writes', async () => {
  const load = createRequire(join(checkout.folder, 'scripts/tools/package.json'));
  const { getLanguageService } = load('yaml-language-server') as {
    getLanguageService: (host: object) => {
      configure(settings: object): void;
      doValidation(document: unknown, isKubernetes: boolean): Promise<{ message: string }[]>;
    };
  };
  const { TextDocument } = load('vscode-languageserver-textdocument') as {
    TextDocument: { create(...parts: unknown[]): unknown };
  };
  const service = getLanguageService({
    schemaRequestService: (url: string) => readFile(new URL(url), 'utf8'),
    workspaceContext: {
      resolveRelativePath: (path: string, from: string) => new URL(path, from).href,
    },
  });
  service.configure({ validate: true, customTags: [] });
  const { href } = pathToFileURL(join(project.folder, scenario));
  const problems = (version: number, text: string) =>
    service.doValidation(TextDocument.create(href, 'yaml', version, text), false);
  expect(await problems(1, project.read(scenario))).toEqual([]);
  const [slip] = await problems(2, project.read(scenario).replace('latency_ms', 'latancy'));
  expect(slip?.message).toContain('latancy');
});

test('every example of an import runs, and has its types under node16 and bundler', async () => {
  const shipped = readdirSync(join(checkout.folder, 'docs/examples'))
    .filter((name) => name.endsWith('.mts'))
    .map((name) => checkout.read(`docs/examples/${name}`));
  const examples = [
    ...shipped,
    ...blocks('docs/commands.md', 'ts'),
    ...blocks('docs/search.md', 'ts'),
  ];
  const files = examples.map((_text, i) => `example-${i}.mts`);
  for (const [i, file] of files.entries()) project.write(file, examples[i] ?? '');
  const tsc = [tool('typescript/bin/tsc'), '--strict --target es2025 --types node', ...files].join(
    ' ',
  );
  await project.run(`${tsc} --module preserve --moduleResolution bundler --noEmit --skipLibCheck`);
  await project.run(`${tsc} --module node16 --moduleResolution node16`);
  for (const file of files) await project.run(`node ${file.replace('.mts', '.mjs')}`);
});

test('Raft with one rule changed is found out, and its page can fork', async () => {
  const page = 'docs/own-protocol.md';
  project.write('any-log.mjs', blocks(page, 'js')[0] ?? '');
  project.write('any-log.yaml', blocks(page, 'yaml')[0] ?? '');
  const said = await project.run(blocks(page, 'sh')[0] ?? '', 1);
  expect(said).toContain('✗ raft/leader-completeness: ');
  const view = 'npx --no schism view --story --html page.html out/any-log-1.msgpack';
  expect(await project.run(view)).toMatch(/^page\.html\n.*any-log\.mjs/);
});

test('the scenario of the guide holds', async () => {
  project.write('cluster.yaml', blocks('docs/scenarios.md', 'yaml')[0] ?? '');
  for (const line of blocks('docs/scenarios.md', 'sh')[0]?.trim().split('\n') ?? []) {
    expect(await project.run(line)).not.toBe('');
  }
});

test('the commands for campaigns without a queue work, with a smaller budget', async () => {
  const lines =
    blocks('docs/ci.md', 'sh')
      .join('')
      .match(/^npx --no schism campaign (?!.*--queue).*/gm) ?? [];
  expect(lines.length).toBeGreaterThanOrEqual(3);
  for (const line of lines) {
    const small = line
      .replace(/--(?:time|runs) \S+/, `--runs ${CAMPAIGN_RUNS}`)
      .replace('2/4', '1/1');
    await project.run(small, 0, { SCHISM_SEED: '1' });
  }
});

test('a protocol in TypeScript runs with nothing else installed', async () => {
  await project.run('npx --no schism init own --protocol');
  expect(await project.run('npx --no schism own/scenarios/lock.yaml')).toContain('passed');
});

// Last, for the types above have to do without vitest.
test('a trace becomes a test, which fails until the bug is fixed', async () => {
  await project.run(`npm install --save-dev ${pinned('vitest')}`);
  const trace = join(checkout.folder, 'traces/raft/commit-old-term.msgpack');
  await project.run(`npx --no schism trace export --format vitest "${trace}" --out found.test.ts`);
  const command = 'npx --no vitest run found --testTimeout 600000';
  expect(await project.run(command, 1)).toContain('raft/leader-completeness is violated');
  const fixed = project.read('found.test.ts').replace(/^mutants:.*\n(?: +- .*\n)*/m, '');
  project.write('found.test.ts', fixed);
  expect(await project.run(command)).toContain('1 passed');
});
