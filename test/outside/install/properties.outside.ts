/** Follows the pages of Start in their order, in one folder with the packed package. */
import { expect, test } from 'vitest';
import { expectExcerpt, expectShown, unfolded } from '../../helpers/shown.ts';
import { Journey, RAFT_RUNS, shortened } from './journey.ts';
import { blocks, checkout } from './project.ts';

const page = 'docs/properties.md';
const [builtInCluster = '', property = '', ownCluster = ''] = blocks(page, 'ts');
const [votesTwice = ''] = blocks(page, 'js');
const [install = '', runTests = ''] = blocks(page, 'sh');
const [report = ''] = blocks(page, 'text');
/** The values of a property that passes. */
const RUNS = 20;

/** The commands of the first page, without those that install the package. */
async function followInstall(project: Journey): Promise<void> {
  const commands = blocks('docs/install.md', 'sh').slice(2, 4).join('').trim().split('\n');
  for (const command of commands) {
    await project.run(command);
    if (command.endsWith(' init')) project.shorten('scenarios/leader-crash.test.mjs', RAFT_RUNS);
  }
}

/** Runs the command of a console block, and compares what it prints. */
async function expectConsole(project: Journey, guide: string, block: string, code = 0) {
  const end = block.indexOf('\n');
  expectExcerpt(
    guide,
    block.slice(end + 1),
    await project.run(block.slice('$ '.length, end), code),
  );
}

async function expectDiagram(project: Journey): Promise<void> {
  const guide = 'docs/saved-failures.md';
  const [command = 'false'] = /(?<=`)npx [^`]+(?=` draws:)/.exec(checkout.read(guide)) ?? [];
  expectShown(guide, blocks(guide, 'mermaid')[0] ?? '', await project.run(command));
}

/** The page on failures goes on from the report `failed`, and fixes `my-raft.mjs`. */
async function followFailures(project: Journey, failed: string): Promise<void> {
  const guide = 'docs/failures.md';
  const [replay = '', checkFix = ''] = blocks(guide, 'console');
  const lenient = checkFix.slice('$ '.length, checkFix.indexOf('\n'));
  expectExcerpt(guide, blocks(guide, 'text')[0] ?? '', failed);
  expect(unfolded(failed)).toContain(lenient);
  await expectConsole(project, guide, replay);
  expect(await project.run(lenient, 1)).toContain('The code still fails');
  project.write('my-raft.mjs', votesTwice.replace(', voteIsFree: () => true', ''));
  await expectConsole(project, guide, checkFix);
  expect(await project.run(blocks(guide, 'sh')[0] ?? 'false')).toContain('1 passed (1)');
}

async function followSearch(project: Journey): Promise<void> {
  const guide = 'docs/search.md';
  const [finding = ''] = blocks(guide, 'console');
  // test/readme compares what this command prints.
  await project.run(finding.slice('$ '.length, finding.indexOf('\n')), 1);
  await project.run(shortened(blocks(guide, 'sh')[0] ?? '', RAFT_RUNS));
  project.write('search.test.mjs', blocks(guide, 'ts')[0] ?? '');
  project.shorten('search.test.mjs', RAFT_RUNS);
  await project.run('node --test search.test.mjs');
}

test('the first property judges four Rafts', async () => {
  const project = new Journey();
  /** The first line of an example is a comment with the name of its file. */
  const save = (example: string) =>
    project.write(example.slice('// '.length, example.indexOf('\n')), example);
  await project.installSchism();
  await followInstall(project);
  await project.run(install);
  save(shortened(property, RUNS));

  save(votesTwice.replace(', voteIsFree: () => true', ''));
  for (const cluster of [builtInCluster, ownCluster]) {
    save(cluster);
    const passed = await project.run(runTests);
    expect(passed).toContain('1 passed (1)');
    expect(passed).not.toContain('warning:');
  }

  save(votesTwice.replace('() => true', '() => false'));
  const idle = await project.run(runTests, 1);
  expect(idle).toContain('1 failed (1)');
  expect(idle).toContain('Error: inconclusive');

  save(votesTwice);
  // The property stops at its failure, so it gets all the values that the page gives it.
  save(property);
  const failed = await project.run(runTests, 1);
  save(shortened(property, RUNS));
  expect(failed).toContain('1 failed (1)');
  const twoLeaders = /(n\d) becomes leader of term (\d+)\b.*(?!\1)n\d becomes leader of term \2\b/;
  expect(unfolded(failed)).toMatch(twoLeaders);
  expectExcerpt(page, report, failed);
  await expectDiagram(project);
  await followFailures(project, failed);
  await followSearch(project);

  // The guide to a whole protocol starts from such properties, which `init` makes strict.
  await project.run('npx --no schism init --protocol');
  project.shorten('lock.test.ts', RUNS);
  expect(await project.run('npx --no vitest run lock.test')).toContain('2 passed (2)');
});
