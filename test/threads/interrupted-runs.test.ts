/** `run --runs` after Ctrl-C: finished runs are counted, and the others are named. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { cli, temporaryFolder, tinyScenario } from '../cli/harness.ts';

const folder = temporaryFolder();

afterEach(() => void vi.restoreAllMocks());

/** The clock advances by `stepMs` at each reading, so the machine's speed does not matter. */
function interrupt(scenario: string, stepMs: number, ...flags: readonly string[]) {
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (now += stepMs));
  const file = join(folder, 'scenario.yaml');
  writeFileSync(file, scenario);
  return cli([file, '--runs', '1000', '--seed', '7', ...flags], { interrupt: true });
}

const long = `name: heartbeats for two hours
protocol: raft
cluster_config: { nodes: 9 }
duration: 2h
max_events: 100000000
`;

test('a run that finishes is counted', async () => {
  const { code, out } = await interrupt(tinyScenario(), 0, '--json');
  expect(code).toBe(130);
  expect(JSON.parse(out)).toMatchObject({ runs: 1, seed: '7' });
  expect(JSON.parse(out)).not.toHaveProperty('unfinished');
});

test('a long run is given up and named, while a worker has another one', async () => {
  const { code, out } = await interrupt(long, 50, '--jobs', '2', '--json');
  expect(code).toBe(130);
  expect(JSON.parse(out)).toMatchObject({ runs: 0, unfinished: ['7'] });
});

test('without a finished run the text does not say that nothing is violated', async () => {
  const { out } = await interrupt(long, 50);
  expect(out).toContain('interrupted and not counted: seed 7');
  expect(out).not.toContain('nothing is violated');
});
