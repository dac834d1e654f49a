/** `schism shrink` and `schism mutants`: results, usage errors and interruptions. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { cli, temporaryFolder, tinyScenario } from './harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const figure8 = join(folder, 'figure-8.msgpack');
const shrunk = join(folder, 'figure-8-shrunk.msgpack');

beforeAll(async () => {
  await cli(['scenarios/raft/figure-8.yaml', '-q', '--out', figure8]);
});

interface Shrunk {
  readonly outcome: string;
  readonly before: number;
  readonly after: number;
  readonly steps: readonly { readonly label: string; readonly needed: string }[];
}

describe('schism shrink', () => {
  slow('with -v, lists each remaining step, and why it is needed', async () => {
    const { code, out } = await cli(['shrink', figure8, '-v', '--out', `${folder}/`]);
    expect(code).toBe(0);
    const [, before, after] = /Shrunk (\d+) → (\d+) events/.exec(out) ?? [];
    expect(Number(after)).toBeLessThan(Number(before));
    expect(out).toMatch(/ 1\. n\d election\n +Without it /);
    expect(out).toContain('each event is needed');
    const replay = await cli(['replay', shrunk]);
    expect(replay.code).toBe(0);
    expect(replay.out).toContain(`${after} events`);
    const run = await cli([shrunk.replace('.msgpack', '.yaml'), '-q', '--no-trace']);
    expect(run.out).toContain('leader-completeness is violated, as the scenario expects');
  });

  slow('leaves a shrunk trace as it is', async () => {
    await cli(['shrink', figure8, '--out', `${folder}/`]);
    const { out } = await cli(['shrink', shrunk, '--json', '--out', `${folder}/again/`]);
    const result = JSON.parse(out) as Shrunk;
    expect(result).toMatchObject({ outcome: 'minimal', invariant: 'raft/leader-completeness' });
    expect(result.after).toBe(result.before);
    expect(result.steps).toHaveLength(result.after);
    expect(result.steps.every(({ needed }) => needed !== '')).toBe(true);
  });

  slow('rejects a trace without a violation', async () => {
    const scenario = join(folder, 'tiny.yaml');
    writeFileSync(scenario, tinyScenario('seed: 1'));
    const trace = join(folder, 'tiny.msgpack');
    await cli([scenario, '-q', '--out', trace]);
    const { code, err } = await cli(['shrink', trace]);
    expect(code).toBe(2);
    expect(err).toContain('no invariant is violated in this trace, so there is nothing to shrink');
  });

  test('rejects a file that is not a trace, and a non-numeric flag', async () => {
    const wrong = await cli(['shrink', 'scenarios/raft/figure-8.yaml']);
    expect(wrong.code).toBe(2);
    const { code, err } = await cli(['shrink', figure8, '--shrink-attempts', 'many']);
    expect(code).toBe(2);
    expect(err).toContain(
      '--shrink-attempts: expected a whole number from 1 to 1,000, found "many"',
    );
  });

  slow('keeps the best so far when it is interrupted', async () => {
    const args = ['shrink', figure8, '--shrink-attempts', '5', '--out', `${folder}/interrupted/`];
    const { code, out } = await cli(args, { interrupt: true });
    expect(code).toBe(130);
    expect(out).toMatch(/Shrunk 35 → \d+ events/);
    const trace = join(folder, 'interrupted', 'figure-8-shrunk.msgpack');
    expect(readFileSync(trace).length).toBeGreaterThan(0);
  });
});

describe('schism mutants', () => {
  slow('prints its measurements as JSON in the documented format', async () => {
    const only = 'vote-skip-log-check,vote-cleared-checkquorum';
    const args = ['mutants', '--only', only, '--budget', '200ms', '--seeds', '2', '--json'];
    const { code, out } = await cli([...args, '--strategy', 'phases']);
    expect(code).toBe(0);
    const number = expect.any(Number) as number;
    expect(JSON.parse(out)).toEqual({
      mutants: [
        {
          id: 'vote-cleared-checkquorum',
          nodes: 3,
          caught: false,
          found: 0,
          searches: 2,
          aimed: 0,
          invariant: null,
          expected: false,
          runs: number,
          events: number,
          cpuMs: number,
          shrunkEvents: null,
          control: true,
        },
        {
          id: 'vote-skip-log-check',
          nodes: 3,
          caught: true,
          found: 2,
          searches: 2,
          aimed: 0,
          invariant: 'raft/leader-completeness',
          expected: true,
          runs: number,
          events: number,
          cpuMs: number,
          shrunkEvents: number,
          control: false,
        },
      ],
      leftOut: [],
      score: 1,
      verdict: { outcome: 'passed', failures: [], reasons: [] },
    });
  });

  test('prints the trace lengths, including the best known one', async () => {
    const args = ['mutants', '--only', 'startup-split-brain', '--budget', '5s', '--seeds', '1'];
    const { code, out } = await cli([...args, '--strategy', 'random-walk']);
    expect(code).toBe(0);
    expect(out).toMatch(/✓ startup-split-brain {2}5 nodes {2}raft\/election-safety/);
    expect(out).toMatch(/length \d+ → \d+, best known \d+/);
    expect(out).toContain('1 of 1 bugs caught');
  });

  slow('searches each of the cluster sizes that are large enough for a bug', async () => {
    const only = 'quorum-half,quorum-third';
    const args = ['mutants', '--only', only, '--nodes', '3,5', '--budget', '5s', '--seeds', '1'];
    const { code, out } = await cli([...args, '--json']);
    expect(code).toBe(0);
    const { mutants } = JSON.parse(out) as { mutants: { id: string; nodes: number }[] };
    expect(mutants.map(({ id, nodes }) => `${id} ${nodes}`)).toEqual([
      'quorum-third 5',
      'quorum-half 3',
      'quorum-half 5',
    ]);
  });

  test('exits with 3 when a bug is not caught within its budget', async () => {
    const args = [
      '--only',
      'proxy-crosswire',
      '--budget',
      '1ms',
      '--seeds',
      '1',
      '--strategy',
      'random-walk',
    ];
    const { code, out } = await cli(['mutants', ...args]);
    expect(code).toBe(3);
    expect(out).toContain('✗ proxy-crosswire  3 nodes  not caught in ');
    expect(out).toContain('score 0');
  });

  test.each([
    [['--only', 'quorum-hal'], 'there is no mutant "quorum-hal"; did you mean quorum-half?'],
    [['--protocol', 'rafd'], 'there is no protocol "rafd"; did you mean raft?'],
    [['--strategy', 'pcd'], 'there is no strategy "pcd"; did you mean pct?'],
    [['--budget', 'soon'], '--budget: expected a duration'],
    [['--nodes', '0'], '--nodes: expected a whole number from 1 to 100'],
    [['--only', 'quorum-third', '--nodes', '3'], '--nodes: too few; these mutants need at least'],
    [['--seeds', '0'], '--seeds: expected a whole number from 1 to 1,000'],
  ])('answers %j in a sentence', async (args, words) => {
    const { code, out, err } = await cli(['mutants', ...args]);
    expect(code).toBe(2);
    expect(out).toBe('');
    expect(err).toContain(words);
  });

  test('stops between two blocks when it is interrupted', async () => {
    const { code, out } = await cli(['mutants', '--json'], { interrupt: true });
    expect(code).toBe(130);
    expect(JSON.parse(out)).toEqual({
      mutants: [],
      leftOut: expect.any(Array),
      score: null,
      verdict: { outcome: 'interrupted', failures: [], reasons: [] },
    });
  });
});
