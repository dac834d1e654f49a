/** Each way of docs/install.md, in an empty folder, up to the examples of the manual. */
import { beforeAll, expect, test } from 'vitest';
import { isSoak } from '../../helpers/amount.ts';
import { RAFT_RUNS, shortened } from './journey.ts';
import { blocks, checkout, pinned, Project, repository, tarball, tool } from './project.ts';

const page = 'docs/install.md';
const sources = { tarball, git: '' };
let registry = '';
beforeAll(async () => {
  sources.git = await repository();
  registry = (await checkout.run('npm --silent config get registry')).trim();
});

const managers = {
  npm: 'npm',
  pnpm: tool('pnpm/bin/pnpm.mjs'),
  'yarn 1': tool('yarn/bin/yarn.js'),
  'yarn 4': tool('@yarnpkg/cli-dist/bin/yarn.js'),
};
type Manager = keyof typeof managers;

/** The programs of the gallery's example need these. */
const clients = pinned('ioredis', 'redlock');

/** CommonJS gets the same modules as an `import`. */
const REQUIRES = `const { simulate } = require('schism');
import('schism').then((imported) => console.log(imported.simulate === simulate));`;

async function installed(manager: Manager, source: 'tarball' | 'git') {
  const project = new Project();
  const filled = (text: string) =>
    text
      .replace('/path/to/schism-0.16.0.tgz', sources.tarball)
      .replace(/git\+https:[^\s']+/, sources.git);
  const [pnpmSettings = '', yarnSettings = ''] = blocks(page, 'yaml');
  if (manager === 'pnpm') project.write('pnpm-workspace.yaml', filled(pnpmSettings));
  // Yarn has a registry of its own by default.
  if (manager === 'yarn 1') project.env['YARN_REGISTRY'] = registry;
  if (manager === 'yarn 4') {
    // By default it refuses a release of the last days, so the result would depend on the date.
    project.env['YARN_NPM_MINIMAL_AGE_GATE'] = '0';
    project.write(
      '.yarnrc.yml',
      `${yarnSettings}npmRegistryServer: ${registry}\nenableTelemetry: false\n`,
    );
  }
  const [name = ''] = manager.split(' ');
  const lines = blocks(page, 'sh').join('').split('\n');
  const ending = source === 'git' ? '.git' : '.tgz';
  const line = lines.find((one) => one.startsWith(`${name} `) && one.endsWith(ending)) ?? 'false';
  await project.run(`${filled(line).replace(name, managers[manager])} ${clients}`);
  return project;
}

/** The commands that `init` tells to type. */
async function begin(project: Project, manager: Manager, flags = ''): Promise<string[]> {
  const said = await project.run(`npx --no schism init ${flags}`);
  return (said.match(/(?<=^ {2}).*/gm) ?? []).map((command) =>
    command
      .replace(/^(?:pnpm|yarn)/, managers[manager])
      .replaceAll(/(?<=-dev .*)(?:vitest|tsx)/g, (name) => pinned(name)),
  );
}

/** The gallery's test of programs, with the Redis stand-in: it fails, and its run replays. */
async function findsTwoHolders(project: Project, runner: 'vitest' | 'node:test'): Promise<void> {
  const [example = ''] = blocks('docs/gallery.md', 'ts');
  project.write('worker.ts', checkout.read('scenarios/programs/lock/worker.ts'));
  const file = runner === 'vitest' ? 'one-worker.test.ts' : 'one-worker.test.mjs';
  project.write(file, example.replace("'vitest'", `'${runner}'`));
  // It fails in its first run, which needs no time. Only Vitest runs it as printed, and shrinks it.
  const said = await (runner === 'vitest'
    ? project.run(`npx --no vitest run ${file}`, 1)
    : project.run(`node --test ${file}`, 1, { SCHISM_TIME: '1ms' }));
  if (runner === 'vitest') expect(said).toMatch(/Shrunk \d+ → 1 fault[^;\n]*\.\n/);
  const [replay = ''] = /npx --no schism replay \S+/.exec(said) ?? [];
  expect(replay, said).not.toBe('');
  expect(await project.run(replay)).toMatch(/the same run[^]*one.holder/);
}

/** One of each layout of `node_modules`, source and test runner. */
const ways = [
  ['pnpm', 'tarball', 'vitest'],
  ['yarn 4', 'tarball', 'node:test'],
  ['npm', 'git', 'node:test'],
] as const;
const otherWays = [
  ['npm', 'tarball', 'vitest'],
  ['yarn 1', 'tarball', 'node:test'],
  ['pnpm', 'git', 'node:test'],
] as const;

test.each([...ways, ...(isSoak ? otherWays : [])])(
  '%s installs from %s, and all works with %s',
  async (manager, source, runner) => {
    const project = await installed(manager, source);

    const [first = ''] =
      /(?<=^ {2})schism \S+/m.exec(await project.run('npx --no schism help')) ?? [];
    const [receipt = 'none'] = /seed 42 .* hash \w+/.exec(checkout.read('docs/scenarios.md')) ?? [];
    expect(await project.run(`npx --no ${first}`)).toContain(receipt);

    const commands = await begin(project, manager, runner === 'vitest' ? '--protocol' : '');
    expect(commands).toHaveLength(runner === 'vitest' ? 3 : 2);
    const [file, runs] =
      runner === 'vitest' ? ['lock.test.ts', 20] : ['scenarios/leader-crash.test.mjs', RAFT_RUNS];
    project.write(file, shortened(project.read(file), runs));
    for (const command of commands)
      await project.run(command.replace('vitest run', '$& --testTimeout 600000'));
    if (runner === 'vitest') await project.run(`${tool('typescript/bin/tsc')} -p .`);

    await findsTwoHolders(project, runner);

    project.write('required.cjs', REQUIRES);
    expect(await project.run('node required.cjs')).toContain('true');
  },
);
