/** Newcomers copy `split-brain.yaml`, so it must survive their edits. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cli, type Result } from '../cli/harness.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

const text = readFileSync('scenarios/split-brain.yaml', 'utf8');
const SHOWS = 'shows: [leader elected, leader elected, truncate]';

const run = (input: string): Promise<Result> => cli(['-', '--no-trace'], { input });

test('as it is, it elects a second leader, and truncates a log', () => {
  expect(runText(text + SHOWS, '42').shows?.reached).toBe(3);
});

slow.each([
  ['protocol: raft', 'protocol: multi-paxos'],
  ['protocol: raft', 'protocol: pbft'],
  ['latency_ms: 10', 'latency_ms: 50'],
  ['latency_ms: 10', 'latency_ms: 10, partition_probability: 0.3'],
])('it passes if `%s` becomes `%s`', async (from, to) => {
  expect(text).toContain(from);
  expect(await run(text.replace(from, to))).toMatchObject({ code: 0 });
});

test.each([
  ['protocol: raft', 'protocol: multi-paxos', 2],
  ['duration: 5s', 'duration: 2s', 3],
])('a `shows` that fails if `%s` becomes `%s` may be deleted', async (from, to, exitCode) => {
  const { code, out, err } = await run(text.replace(from, to) + SHOWS);
  const said = (out + err).replaceAll(/\s+/g, ' ');
  expect(code).toBe(exitCode);
  expect(said).toContain(SHOWS);
  expect(said).toContain('delete the line');
});

test.each([
  [5, true],
  [6, false],
])('two crashes stop PBFT on %i nodes, and it warns of that: %s', async (nodes, stops) => {
  const cluster_config = { nodes, failure_tolerance: 2 };
  const fields = { protocol: 'pbft', cluster_config, duration: '300ms', seed: 1 };
  const schedule = ['crash n4', 'crash n5', 'request n1 put x 1'];
  const crashed = runText(JSON.stringify({ ...fields, schedule, shows: ['decided 1'] }), '1');
  expect(crashed.shows?.reached).toBe(stops ? 0 : 1);

  const { code, out, err } = await run(JSON.stringify({ ...fields, strict: true }));
  expect(code, out).toBe(0);
  expect(/use\s+7\s+nodes/.test(out + err)).toBe(stops);
});
