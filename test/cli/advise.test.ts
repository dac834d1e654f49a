/** The output and exit codes of `schism advise`. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { contexts } from '../helpers/contexts.ts';
import { expectGolden } from '../helpers/golden.ts';
import { cli, temporaryFolder } from './harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

const context = `distributed_context:
  problem_type: consensus
  cluster_config: { nodes: 5, failure_tolerance: 2, regions: [eu, us, asia] }
  consistency_requirement: linearizable
  network_assumptions: { latency_ms: 40, partition_probability: 0.05 }
`;

test('advice is printed with its reasons', async () => {
  const { code, out, err } = await cli(['advise', '-'], { input: context });
  expectGolden('cli/advise.txt', out);
  expect(err).toBe('');
  expect(code).toBe(0);
});

/** The released fields of `advise --json`. */
const outputSchema = z.strictObject({
  protocol: z.strictObject({
    name: z.string(),
    description: z.string(),
    correctness_guarantee: z.string(),
  }),
  configuration: z.strictObject({
    quorum_size: z.int(),
    timeout_ms: z.int(),
    heartbeat_ms: z.int(),
  }),
  failure_scenarios: z.array(
    z.strictObject({ scenario: z.string(), behavior: z.string(), recovery: z.string() }),
  ),
  rationale: z.array(
    z.strictObject({
      rule: z.string(),
      decides: z.string(),
      because: z.string(),
      source: z.string(),
    }),
  ),
});

test('--json prints the documented fields', async () => {
  await fc.assert(
    fc.asyncProperty(contexts, async (asked) => {
      const { code, out } = await cli(['advise', '-', '--json'], { input: JSON.stringify(asked) });
      expect(code).toBe(0);
      const found: unknown = JSON.parse(out);
      expect(outputSchema.parse(found)).toEqual(found);
    }),
    { seed: 7, numRuns: 50 },
  );
});

test('--json has the configuration values', async () => {
  const { out } = await cli(['advise', '-', '--json'], { input: context });
  const { protocol, configuration } = outputSchema.parse(JSON.parse(out));
  expect(protocol.name).toBe('raft');
  expect(configuration).toEqual({ quorum_size: 3, timeout_ms: 810, heartbeat_ms: 270 });
});

test('an invalid context exits with 2 and lists all problems with their locations', async () => {
  const file = join(folder, 'wrong.yaml');
  const text = `problem_type: consensus
cluster_config: { nodes: 4, failure_tolerance: 2 }
network_assumptions: { byzantine: true, latency_ms: 0 }
`;
  writeFileSync(file, text);
  const told = await cli(['advise', file]);
  expect(told.out).toBe('');
  expect(told.err).toContain(`${file}:2:48 Byzantine tolerance requires 3f+1 nodes`);
  expect(told.err).toContain('2:48 Cannot tolerate f failures with fewer than 2f+1 nodes');
  expect(told.err).toContain('3:53 expected at least 1, found 0');
  expect(told.err).toContain('3 problems');
  expect(told.code).toBe(2);
  const { out, code } = await cli(['advise', file, '--json']);
  expect(JSON.parse(out)).toMatchObject({
    file,
    valid: false,
    problems: [
      { line: 2, column: 48 },
      { line: 2, column: 48 },
      { line: 3, column: 53 },
    ],
  });
  expect(code).toBe(2);
});

test('a missing problem_type is reported', async () => {
  const { code, err } = await cli(['advise', '-'], { input: 'cluster_config: { nodes: 3 }\n' });
  expect(err).toContain('missing key "problem_type": expected one of consensus, replication');
  expect(code).toBe(2);
});

test('a missing file is reported', async () => {
  const { code, err } = await cli(['advise', join(folder, 'wrogn.yaml')]);
  expect(err).toContain('there is no file');
  expect(code).toBe(2);
});

const small = 'problem_type: consensus\ncluster_config: { nodes: 3 }\n';

test('the simulation is printed after the advice, and exits with 0 if it passes', async () => {
  const args = ['advise', '-', '--simulate', '--runs', '1', '--seed', '3'];
  const { code, out } = await cli(args, { input: small });
  const told = out.slice(out.indexOf('Simulation'));
  expectGolden('cli/advise-rehearse.txt', told.replaceAll(/\d+(?:\.\d+)?/g, '#'));
  expect(code).toBe(0);
});

slow('--simulate --json adds what was measured', async () => {
  const args = ['advise', '-', '--simulate', '--runs', '1', '--json'];
  const { out } = await cli(args, { input: small });
  const { rehearsal } = JSON.parse(out) as { rehearsal: object };
  expect(rehearsal).toMatchObject({
    protocol: 'raft',
    outcome: 'passed',
    seed: '1',
    steady: { availability: 1, consistency: { promised: 'linearizable', held: true } },
    failure_scenarios: [
      { scenario: 'the leader crashes', promise: 'goes on', recovered: true },
      { promise: 'goes on', recovered: true },
      { promise: 'stops', recovered: true },
    ],
  });
});

slow('the output says when the simulation is scaled down', async () => {
  const { code, out } = await cli(['advise', '-', '--simulate', '--runs', '1'], {
    input: '{ problem_type: partitioning, cluster_config: { nodes: 80 } }',
  });
  expect(out).toContain('consistent-hashing on 9 nodes, 1 run of each scenario');
  expect(out).toContain('scaled down to 9 nodes, because simulating 80 would take too long');
  expect(code).toBe(0);
});

slow('a violated guarantee exits with 1 (mutant quorum-half)', async () => {
  const args = ['advise', '-', '--simulate', '--runs', '1', '--mutants', 'quorum-half'];
  const { code, out } = await cli(args, { input: small });
  expect(out).toContain('injected bugs: quorum-half');
  expect(out).toMatch(/\d+ operations succeeded while the service should have been unavailable/);
  expect(out).toContain('✗ failed: a guarantee was violated');
  expect(code).toBe(1);
  const json = await cli([...args, '--json'], { input: small });
  const { rehearsal } = JSON.parse(json.out) as { rehearsal: object };
  expect(rehearsal).toMatchObject({
    outcome: 'failed',
    failure_scenarios: [
      { recovered: true, problem: null },
      { recovered: false, problem: expect.stringContaining('raft/leader-completeness') as string },
      { recovered: false, failover_ms: null },
    ],
  });
  expect(json.code).toBe(1);
});

test('all invalid mutants are reported at once', async () => {
  const mutants = ['--mutants', 'quorum-haf,commit-even-off-by-one'];
  const { code, err } = await cli(['advise', '-', '--simulate', ...mutants], { input: small });
  expect(err).toContain('raft has no mutant "quorum-haf"; did you mean quorum-half?');
  expect(err).toContain('commit-even-off-by-one needs at least 4 nodes, found 3');
  expect(code).toBe(2);
  const alone = await cli(['advise', '-', ...mutants], { input: small });
  expect(alone.err).toContain('add --simulate');
  expect(alone.code).toBe(2);
});

test('--runs must be a number', async () => {
  const { code, err } = await cli(['advise', '-', '--runs', 'many'], { input: small });
  expect(err).toContain('--runs: expected a whole number from 1');
  expect(code).toBe(2);
});

slow('--report writes self-contained HTML and SVG', async () => {
  const page = join(folder, 'advice.html');
  const picture = join(folder, 'advice.svg');
  const args = ['advise', '-', '--simulate', '--runs', '1', '--report'];
  const input = small.replace('nodes: 3', "nodes: 3, regions: ['<eu>', us]");
  await cli([...args, page], { input });
  await cli([...args, picture], { input });
  const html = readFileSync(page, 'utf8');
  const svg = readFileSync(picture, 'utf8');
  expect(html).toContain('<h2>Simulation: passed</h2>');
  expect(html).toContain('&lt;eu&gt;');
  expect(svg).toMatch(/^<svg xmlns="http:\/\/www.w3.org\/2000\/svg" width="\d+" height="\d+">/);
  for (const text of [html, svg]) {
    expect(text).not.toMatch(/<script|<link|<img|<eu>|https?:(?!\/\/www\.w3\.org\/2000\/svg)/);
    expect(text).toContain('class="served"');
    expect(text).toContain('class="fault"');
  }
});

test.each([
  ['advice.pdf', ['--simulate'], 'expected a name that ends in .html or .svg'],
  ['advice.svg', [], 'an .svg report shows the results of a simulation; add --simulate'],
])('a report %s with %j is rejected', async (name, flags, sentence) => {
  const args = ['advise', '-', ...flags, '--report', join(folder, 'none', name)];
  const { code, out, err } = await cli(args, { input: small });
  expect(err).toContain(sentence);
  expect(out).toBe('');
  expect(code).toBe(2);
  expect(existsSync(join(folder, 'none'))).toBe(false);
});
