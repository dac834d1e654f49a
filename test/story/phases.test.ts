/** The story of a failure leaves out the phases that Schism adds. All seeds are 1. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { readTrace, type StoryLine } from '../../sim/trace/index.ts';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { Project } from '../programs/adapter/project.ts';

const project = new Project();
project.write('loud.ts', `import './db.ts'; console.log('banner');`);

async function storyOf(scenario: string): Promise<readonly StoryLine[]> {
  const path = join(project.folder, 'run.msgpack');
  const { code, out, err } = await cli([scenario, '--seed', '1', '--no-html', '--out', path]);
  expect(code, out + err).toBe(1);
  return readTrace(readFileSync(path)).trace?.footer?.story?.moments ?? [];
}

const timesOf = (story: readonly StoryLine[], pattern: RegExp): number[] =>
  story.filter(({ text }) => pattern.test(text)).map(({ at }) => at);

function lostWrite(...faults: object[]): string {
  return project.scenario({
    kind: 'set',
    programs: { db: { run: './loud.ts', count: 2, env: { BUG: 'forgets' } } },
    workload: { requests: [{ at: '0ms', client: 1, body: { type: 'add', element: 1 } }] },
    faults: [...faults, { at: '1s', kill: 'db-1', for: '10ms' }],
  });
}

slow('a lost write is told without the start, the probe and earlier final reads', async () => {
  const story = await storyOf(lostWrite());
  expect(timesOf(story, /^client.* → .*append/)).toHaveLength(1);
  // The restart is no part of the start.
  expect(timesOf(story, /banner/).map((at) => at > 1_000_000)).toEqual([true]);
  const reads = timesOf(story, /^client.* → .*list/);
  expect(reads.map((at) => at > 7_000_000)).toEqual([true, true]);
});

slow('a start that a fault has hit is told', async () => {
  const failpoint = { nodes: 'db-1', before: 'create', effect: 'kill' };
  const story = await storyOf(lostWrite({ at: '0s', failpoint, for: '10ms' }));
  expect(timesOf(story, /db-2.*banner/)).toEqual([0]);
});

/** A program that writes a file at 10 ms, listens at 100 ms, and breaks the rule at 200 ms. */
function slowStart(rule: string): string {
  project.write(
    'app.mjs',
    `import { writeFileSync } from 'node:fs';
    import { createServer } from 'node:net';
    import { observe } from 'schism/observe';
    console.log('banner');
    setTimeout(() => (writeFileSync('seeded', '1'), observe({ early: 1 })), 10);
    setTimeout(() => createServer().listen(80), 100);
    setTimeout(() => observe({ late: 1 }), 200);`,
  );
  const always = project.adapter(`export const always = { holds: ({ app: [app] }) => ${rule} };`);
  const programs = { app: { run: './app.mjs', ready: { port: 80 } } };
  const scenario = { programs, always, machine: 'mild', duration: '1s' };
  return project.write('slow.yaml', JSON.stringify(scenario));
}

slow('without a workload, what a program does in its start is told', async () => {
  const story = await storyOf(slowStart('!app.late'));
  expect(timesOf(story, /seeded/)).not.toEqual([]);
  expect(timesOf(story, /banner/)).toEqual([]);
});

slow('a start with a fact in conflict is told whole', async () => {
  const story = await storyOf(slowStart('!(app.late && app.early)'));
  expect(timesOf(story, /banner/)).toEqual([0]);
});
