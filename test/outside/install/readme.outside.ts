/** The README's way into a project, and the commands of its table. */
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { amount } from '../../helpers/amount.ts';
import { shortened } from './journey.ts';
import { blocks, checkout, Project, tarball } from './project.ts';

const rows = checkout.read('README.md').match(/(?<=^\| .*\) \| `)[^`]+/gm) ?? [];

interface Step {
  readonly run?: string;
  readonly with?: Record<string, unknown>;
}

/** Runs the commands of the workflow that `init` has written, and then its action. */
async function runWorkflow(project: Project): Promise<void> {
  const { jobs } = parse(shortened(project.read('.github/workflows/scenarios.yml'), 100));
  const steps: Step[] = jobs.scenarios.steps;
  const commands = steps.flatMap(({ run }) => run ?? []);
  expect(commands).toHaveLength(3);
  for (const command of commands) await project.run(command);
  const { inputs, runs } = parse(project.read('node_modules/schism/action.yml'));
  const [action] = runs.steps;
  const input = (_all: string, name: string) => steps.at(-1)?.with?.[name] ?? inputs[name].default;
  const env: Record<string, string> = { GITHUB_ACTION_PATH: 'node_modules/schism' };
  for (const [name, text] of Object.entries<string>(action.env)) {
    env[name] = text.replace(/\$\{\{ inputs\.([\w-]+) }}/, input);
  }
  // A search adds runs for what it has not tested yet.
  expect(await project.run(action.run, 0, env)).toMatch(amount(/1\d\d runs/, /2,\d{3} runs/));
}

test('the commands of the README work as printed', async () => {
  const project = new Project();
  // Its installs ask the registry what is current.
  project.env['npm_config_prefer_offline'] = 'false';
  const shown = blocks('README.md', 'sh').map((block) => block.trim().split('\n'));
  const [[scenario] = [], [search, replay] = [], [lesson] = [], install = []] = shown;
  const [runVitest = 'false'] = /npx --no vitest [^`]+/.exec(checkout.read('README.md')) ?? [];
  const runInProject = (line = 'false', code = 0) =>
    project.run(line.replace(/.*npm run sim --/, 'npx --no schism'), code);
  for (const line of install) await project.run(line.replace(/\/path\/to\/\S+/, tarball));
  await runWorkflow(project);
  project.write('vote.test.ts', blocks('README.md', 'ts')[0] ?? '');
  expect(await project.run(runVitest, 1)).toContain('raft/election-safety');
  await runInProject(scenario);
  expect(await runInProject(search, 1)).toContain('raft/leader-completeness');
  await runInProject(replay);
  expect(await runInProject(lesson)).toContain('Lesson: Figure 8');
  expect(await runInProject(rows[0])).toContain('stages');
  expect(project.read('node_modules/schism/invariants/raft/figure3.ts')).toContain('logMatching');
  // The examples of the help and the guides run the other rows.
  expect(rows.slice(1)).toEqual([
    'npx --no schism init --class',
    'simulate({ programs, faults })',
    'npx --no schism try',
    'npx --no schism init --database',
  ]);
});

test('the manual names the tarball of this version', async () => {
  const named = await checkout.run("git grep -ohE 'schism-[0-9.]+tgz' README.md docs");
  expect([...new Set(named.trim().split('\n'))]).toEqual([tarball.split('/').at(-1)]);
});
