/** A failure has one report: every output shows the same lines, and a property shows them once. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { simulate } from '../../sim/index.ts';
import {
  reportingTo,
  runMatchers,
  scenarios,
  schedules,
} from '../../sim/frontends/property/index.ts';
import type { Schedule } from '../../sim/frontends/property/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import type { StoryLine } from '../../sim/report/story/index.ts';
import { isBuilt } from '../../sim/report/viewer/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { failureOf } from '../simulate/phases/project.ts';
import { savedFiles } from '../helpers/saved-files.ts';
import { slow } from '../helpers/slow.ts';

expect.extend(runMatchers);
const folder = temporaryFolder();
const halves = join(folder, 'halves.yaml');
writeFileSync(
  halves,
  '{ name: halves, protocol: raft, mutants: [quorum-half], cluster_config: { nodes: 4 }, seed: 1 }',
);
const squeezed = (lines: readonly string[]) =>
  lines.map((line) => line.trim().split(/ +/).join(' '));

/** From the first line with a time to the next empty line. */
const storyIn = (text: string) =>
  squeezed(/^ +\d+ ms {2}[^]*?(?=\n\n)/m.exec(text)?.[0].split('\n') ?? []);

function storyInPage(trace: string): string[] {
  const page = readFileSync(trace.replace(/msgpack$/, 'html'), 'utf8');
  const source = /id="schism-source" type="application\/json">([^<]*)/.exec(page)?.[1] ?? '';
  const lines = (JSON.parse(source) as { story: StoryLine[] }).story.flatMap(
    ({ at, text, place = '', details, mark }) => [
      `${Math.round(at / 1000)} ms ${mark ? '▶' : ''} ${text} ${place}`,
      ...details,
    ],
  );
  return squeezed(lines);
}

/** A report leaves out the last lines of a story if they only repeat it. */
async function expectEverywhere(report: string) {
  const trace = /replay (\S+)/.exec(report)?.[1] ?? savedFiles(report).trace;
  const story = storyIn((await cli(['explain', trace])).out);
  const told = storyIn(report);
  expect(told.length).toBeGreaterThan(2);
  expect(story).toEqual(expect.arrayContaining(told));
  const left = story.filter((line) => /^\d+ ms/.test(line) && !told.includes(line));
  expect(left.filter((line) => !/^\d+ ms (?:Violation of|Final state)/.test(line))).toEqual([]);
  expect(storyInPage(trace)).toEqual(story);
  expect(squeezed(JSON.parse((await cli(['explain', trace, '--json'])).out).story)).toEqual(story);
  return { trace, story };
}

if (!isBuilt()) console.log('NOTICE: the viewer is not built, so its lines are not compared');

describe.skipIf(!isBuilt())('the terminal, the page, explain and JSON show the same lines', () => {
  slow.each([
    ['run', 'scenarios/lessons/quorum-of-half.yaml'],
    ['search', halves, '-j1'],
  ])('of %s', async (...command) => {
    const args = [...command, '--out', join(folder, `${command[0]}.msgpack`)];
    const { out } = await cli(args);
    const { trace, story } = await expectEverywhere(out);
    expect(squeezed(JSON.parse((await cli([...args, '--json'])).out).story)).toEqual(story);
    rmSync(trace.replace(/msgpack$/, 'html'));
    expect(storyIn((await cli(['explain', trace])).out)).toEqual(story);
  });

  slow("of a test's finally, which no command can evaluate", async () => {
    const run = join(folder, 'api.mjs');
    writeFileSync(
      run,
      `import http from 'node:http';
      http.createServer((_, response) => response.end()).listen(80);`,
    );
    const report = await failureOf(
      simulate({
        programs: { api: { run } },
        clients: 1,
        async client({ note }) {
          note('status', (await fetch('http://api/')).status);
        },
        finally({ noted }) {
          const [status] = noted('status');
          expect(status).toBe(201);
        },
        ...({ faults: [], seed: 1, runs: 1, time: '100s', duration: '100ms' } as const),
      }),
    );
    expect(report.split('\n')[0]).toBe('✗ finally/passes: status is 200, but should be 201');
    const { trace, story } = await expectEverywhere(report);
    for (const ending of ['yaml', 'html']) rmSync(trace.replace(/msgpack$/, ending));
    expect(storyIn((await cli(['explain', trace])).out)).toEqual(story);
    rmSync(trace);
  });
});

describe('a failed property', () => {
  const base = { protocol: 'raft', mutants: ['vote-not-persisted'] };
  const anyRun = schedules(subject({ ...base, cluster_config: { nodes: 3 } }));
  const options = { seed: 1, numRuns: 1000, reporter: reportingTo(folder) };
  function errorOf<Values>(property: fc.IProperty<Values>, more: object = {}): Error {
    try {
      fc.assert(property, { ...options, ...more });
    } catch (error) {
      return error as Error;
    }
    throw new Error('it passed');
  }

  slow('tells its run once, with one seed and a line that repeats the report', () => {
    let calls = 0;
    const property = fc.property(anyRun, (run: Schedule) => {
      calls++;
      expect(run).toHold();
    });
    const { message, cause } = errorOf(property);
    const lines = message.split('\n');
    expect(lines[0]).toMatch(/^✗ \S+ n\d and n\d were both elected leader of term \d$/);
    expect(lines.length).toBeLessThan(50);
    expect(message).not.toMatch(/Counterexample|schedule:|world run/);
    expect(cause).toBeUndefined();
    const [line, ...others] = lines.filter((one) => /seed/i.test(one));
    expect(others).toEqual([]);
    const [, seed, path] =
      /\{ seed: (\d+), path: "(\d+)", endOnFailure: true \}/.exec(line ?? '') ?? [];
    calls = 0;
    const again = errorOf(property, { seed: Number(seed), path, endOnFailure: true });
    expect(again.message).toContain('raft/election-safety');
    expect(again.message).toBe(message);
    expect(calls).toBe(1);
  });

  test('keeps an error of its own, its other values, and a run without a violation', () => {
    const own = new Error('too few leaders');
    const property = fc.property(anyRun, fc.constant('extra'), () => {
      throw own;
    });
    const { message, cause } = errorOf(property);
    expect(message.split('\n')[0]).toBe('too few leaders');
    expect(message).toContain('no invariant is violated');
    expect(message).toMatch(/With +"extra"/);
    expect(cause).toBe(own);
  });

  test('of scenarios shows the scenario and its story', () => {
    const anyScenario = scenarios({ base: { protocol: 'raft', mutants: ['quorum-half'] } });
    const { message } = errorOf(fc.property(anyScenario, (run) => run.holds()));
    expect(message.match(/^ +protocol: raft$/gm)).toHaveLength(1);
    expect(message.match(/n\d were both elected/g)).toHaveLength(1);
    expect(message).toMatch(/ ms +▶ .*becomes leader of term/);
  });

  test('without a run has the report of fast-check', () => {
    expect(errorOf(fc.property(fc.nat(), () => false)).message).toContain('Counterexample: [0]');
  });
});
