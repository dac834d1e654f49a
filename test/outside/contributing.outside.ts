/** CONTRIBUTING.md and the recipes that it lists, followed in a copy of the repository. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { pagesOf } from '../../scripts/site/pages.ts';
import { isSoak } from '../helpers/amount.ts';
import { chromiumPath, launch, missing, openPage } from '../viewer/browser.ts';
import { checkout, copySources, initGit, Project } from './install/project.ts';

if (chromiumPath === null) console.log(missing);

const copy = new Project();
const PAGES = [
  'CONTRIBUTING.md',
  'protocols/extending.md',
  'sim/faults/extending.md',
  'sim/reasons/extending.md',
];
const sections = PAGES.flatMap((page) => checkout.read(page).split(/^##? /m));

/** Copies the checkout's packages in place of an install, which CI makes in a fresh clone. */
async function run(line: string): Promise<string> {
  if (isSoak) return copy.run(line);
  if (line !== 'npm install') return copy.run(line.replaceAll('npx ', 'node_modules/.bin/'));
  const [cwd, to] = [join(checkout.folder, 'node_modules'), join(copy.folder, 'node_modules')];
  // Other tests write to the hidden folders meanwhile.
  const packages = readdirSync(cwd).filter((name) => !name.startsWith('.'));
  mkdirSync(to);
  return execFileSync('cp', ['-RP', '.bin', ...packages, to], { cwd, encoding: 'utf8' });
}

/** Writes the files of a section, applies its additions, and gives what each command printed. */
async function follow(heading: string): Promise<string[]> {
  const section = sections.find((text) => text.startsWith(heading)) ?? '';
  expect(section, heading).toContain('```');
  const printed: string[] = [];
  for (const [, language, text = ''] of section.matchAll(/^```(\w+)\n([^]*?)^```/gm)) {
    const lines = text.trimEnd().split('\n');
    const path = lines[0]?.split(' ')[1] ?? '';
    if (language === 'sh') for (const line of lines) printed.push(await run(line));
    else if (language === 'ts') copy.write(path, text);
    else {
      const [, after = '', ...added] = lines.map((line) => `${line.slice(1)}\n`);
      copy.edit(path, after, after + added.join(''));
    }
  }
  return printed;
}

const passed = expect.stringMatching(/Tests +[1-9]\d* passed/) as string;
const scenario = 'name: beats\nprotocol: heartbeat\ncluster_config: { nodes: 3 }\nduration: 1s\n';

beforeAll(async () => {
  await copySources(copy.folder);
  await initGit(copy);
});

test('the set-up runs the first scenario, and one test runs alone', async () => {
  expect((await follow('Set up'))[1]).toContain('The network splits');
  await copy.run('git add --all');
  expect(await follow('Test one thing')).toEqual([passed]);
});

test('a golden file that is wrong is rewritten', async () => {
  const [path = ''] = (await copy.run('git ls-files test/golden/broadcast')).split('\n');
  copy.write(path, copy.read(path).replace('----\n', '----\nnever said\n'));
  expect(await copy.run('git diff --name-only')).toBe(`${path}\n`);
  expect(await follow('Update golden files')).toEqual([passed, '']);
});

test('a new folder is listed and tested, and its mutant is caught', async () => {
  await follow('Add a protocol');
  const [listed, mutants, tested] = await follow('Add an invariant');
  expect(listed).toMatch(/heartbeat +Nodes count their beats/);
  expect(mutants).toMatch(/count-not-restored.*no-beat-lost/);
  expect(tested).toEqual(passed);
  expect((await copy.run('git diff --name-only')).trim().split('\n')).toEqual([
    'docs/generated/fields.md',
    'docs/generated/names.md',
    'protocols/entries.generated.ts',
    'protocols/panels.generated.ts',
    'schema/scenario.schema.json',
  ]);
});

test('a search finds the error of the new protocol', async () => {
  copy.write('out/beats.yaml', `${scenario}mutants: [count-not-restored]\nexpect: violates\n`);
  expect(await copy.run('npm run sim -- search out/beats.yaml --seed 1')).toContain(
    'has forgotten a beat',
  );
});

test.skipIf(chromiumPath === null)('the viewer shows it with its own panel', async () => {
  await copy.run('npm run sim -- view out/beats-1.msgpack --html out/beats.html');
  const browser = await launch();
  try {
    const url = pathToFileURL(join(copy.folder, 'out/beats.html')).href;
    const { page, complaints } = await openPage(browser, url);
    await page.click('#tab-nodes');
    await page.getByText('The beats of each node.').waitFor({ state: 'attached' });
    expect(complaints).toEqual([]);
  } finally {
    await browser.close();
  }
});

test('the docs have a page for it', () => {
  const pages = pagesOf(copy.folder);
  expect([...pages.keys()]).toContain('protocols/heartbeat/index.md');
  expect(pages.get('docs/scenarios.md')).toContain('heartbeat');
});

test('a new row is a fault that timelines and schedules can write, and stories tell', async () => {
  expect((await follow('Add a fault'))[1]).toEqual(passed);
  const faults = 'schedule: [reboot n1]\nfaults: [{ at: 500ms, reboot: [n2, n3] }]\n';
  copy.write('out/reboot.yaml', scenario + faults);
  expect(await copy.run('npm run sim -- out/reboot.yaml')).toMatch(
    /n1 reboots[^]*n2 and n3 reboot/,
  );
});

test('a new warning is given by its example, and the manual lists it', async () => {
  expect((await follow('Add a warning'))[1]).toEqual(passed);
  expect(copy.read('docs/generated/codes.md')).toContain('network-unused');
});
