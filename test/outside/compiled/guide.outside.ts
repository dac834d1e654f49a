/** docs/wasm.md is followed in each language, with the packed package in an empty folder. */
import { beforeAll, expect, test } from 'vitest';
import { debianRust, missingFor, missingGo } from '../../../scripts/wasm/toolchains.ts';
import { Journey } from '../install/journey.ts';
import { checkout } from '../install/project.ts';
import { amount } from '../../helpers/amount.ts';

const ELECTION = 'scenarios/compiled/election';
const [beginning = '', ...sections] = ['docs/wasm.md', `${ELECTION}/README.md`].flatMap((page) =>
  checkout.read(page).split(/^## /m),
);
const sectionOn = (title: string) => sections.find((one) => one.startsWith(`${title}\n`)) ?? '';

/** The page has the files of Rust, and the package has these folders. */
const FOLDERS: Readonly<Record<string, string>> = { 'Rust with tokio': 'tokio', C: 'c', Go: 'go' };
const SOURCES: Readonly<Record<string, string>> = { C: 'vote.c', Go: 'vote.go' };

const rust = missingFor('rust');
const missing = {
  Rust: rust,
  'Rust with tokio': rust,
  C: missingFor('c'),
  Go: missingGo(),
};

const project = new Journey();
beforeAll(async () => {
  await project.installSchism();
  project.write('.cargo/config.toml', debianRust.config);
});

/** Writes the files of a part of the page, each named in its first line; returns its commands. */
function writeFiles(part: string): string {
  let commands = '';
  for (const [, language, text = ''] of part.matchAll(/^```(\w+)\n([^]*?)^```/gm)) {
    if (language === 'sh') commands += text;
    else project.write(text.split(/\s/)[1] ?? '', text);
  }
  return commands.trim().replaceAll('wasm32-wasip1', debianRust.target);
}

/** Puts the files of one language into the project; returns the commands that build them. */
async function writeExample(title: string): Promise<string> {
  const folder = FOLDERS[title];
  if (folder !== undefined)
    await project.run(`cp -R node_modules/schism/${ELECTION}/${folder}/. .`);
  return writeFiles(sectionOn(title));
}

function build(commands: string): Promise<string> {
  const env = commands.startsWith('cargo') ? debianRust.env : { GOTOOLCHAIN: 'local' };
  return project.run(`set -e\n${commands}`, 0, env);
}

async function expectReplay(report: string): Promise<void> {
  const [replay = ''] = /npx --no schism replay \S+/.exec(report) ?? [];
  expect(await project.run(replay)).toContain('the same run');
}

for (const [title, remedy] of Object.entries(missing)) {
  if (remedy !== null) console.log(`NOTICE: modules in ${title} are not tested: ${remedy}`);
  test.skipIf(remedy !== null)(
    `the module in ${title} has two leaders until it is fixed`,
    async () => {
      const search = writeFiles(beginning);
      const commands = await writeExample(title);
      await build(commands);
      const found = await project.run(search, 1);
      expect(found).toContain('✗ core/one-leader-an-epoch: ');
      await expectReplay(found);
      project.edit(SOURCES[title] ?? 'src/lib.rs', '// fix: ', '');
      await build(commands);
      expect(await project.run(`${search} --runs ${amount(100, 500)} --jobs 2`)).toContain(
        'no violation',
      );
    },
  );
}

/** What a run says of a core of this folder, built in the place of the page's. */
async function runInstead(title: string, file: string, own: string): Promise<string> {
  const commands = await writeExample(title);
  project.write(file, checkout.read(`test/outside/compiled/${own}`));
  writeFiles(beginning.replace('seed: 1', 'seed: 1\nworkload: { clients: 3 }'));
  await build(commands);
  const report = await project.run('npx --no schism vote.yaml', 1);
  await expectReplay(report);
  return report;
}

test.skipIf(rust !== null)('tasks of tokio wake in time, and a panic has its words', async () => {
  const report = await runInstead('Rust with tokio', 'src/lib.rs', 'tasks.rs');
  expect(report).toMatch(/failed: panicked at .*all done/);
});

test.skipIf(missing.Go !== null)('goroutines, garbage and a panic of Go replay', async () => {
  const report = await runInstead('Go', 'vote.go', 'register.go');
  expect(report).toContain('n1 failed: panic: all done');
});
