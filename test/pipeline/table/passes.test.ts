/** A pass reads alike at every entry point: its verdict, any note, and what it has covered. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { search } from 'schism';
import { plugin, schedules, subject } from 'schism/property';
import { expect, test } from 'vitest';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { slow } from '../../helpers/slow.ts';
import { called } from './results.ts';

const folder = temporaryFolder();
const NOTE = 'Note: raft does not promise to tolerate';
const RUNS = ['--seed', '1', '--jobs', '1', '--runs', '2'];

/** No fault can break this invariant, so every run passes. */
const raft = (fault: object) => ({
  protocol: 'raft',
  cluster_config: { nodes: 4 },
  duration: '1s',
  invariants: ['raft/leader-append-only'],
  allowed_faults: [],
  faults: [{ at: '1ms', for: '500ms', ...fault }],
});
const CRASHING = raft({ crash: 'n1' });
const WIPING = raft({ wipe: 'n1' });

function fileOf(scenario: object): string {
  const path = join(folder, 'test.yaml');
  writeFileSync(path, JSON.stringify(scenario));
  return path;
}

async function printed(...args: string[]): Promise<string> {
  const { code, out, err } = await cli(args);
  expect(code, out + err).toBe(0);
  return out;
}

async function logged(work: () => unknown): Promise<string> {
  const { outcome, text = '' } = await called(work);
  expect(outcome, text).toBe('passed');
  return text;
}

type Entry = (scenario: ReturnType<typeof raft>) => Promise<string>;

const commands: Record<string, Entry> = {
  run: (scenario) => printed('run', fileOf(scenario), '--seed', '1', '--no-trace'),
  'run --runs': (scenario) => printed('run', fileOf(scenario), ...RUNS),
  search: (scenario) => printed('search', fileOf(scenario), ...RUNS, '--out', `${folder}/out/`),
};

const others: Record<string, Entry> = {
  campaign: (scenario) =>
    printed('campaign', 'start', fileOf(scenario), ...RUNS, '--store', join(folder, 'store')),
  'search()': (scenario) => logged(() => search(fileOf(scenario), { seed: 1, runs: 2 })),
  property: (scenario) =>
    logged(() => {
      const property = fc.property(schedules(subject(scenario)), (run) => run.holds());
      fc.assert(property, { seed: 1, numRuns: 2, plugins: [plugin()] });
    }),
};

test.each(Object.entries(commands))('%s prints the verdict, and then Covered', async (_, entry) => {
  const lines = (await entry(CRASHING)).split('\n').map((line) => line.trim());
  const verdict = lines.findIndex((line) => line.startsWith('✓ passed: '));
  const covered = lines.findIndex((line) => /^Covered +\d runs?, .*faults: \d crash/.test(line));
  expect(lines[verdict]).not.toContain('faults');
  expect(covered).toBeGreaterThan(verdict);
});

slow.each(Object.entries({ ...commands, ...others }))(
  '%s notes a pass under a fault that the protocol does not tolerate',
  async (_, entry) => {
    expect(await entry(WIPING)).toContain(NOTE);
    expect(await entry(CRASHING)).not.toContain('Note:');
  },
);

test.each([
  ['raft', ['n4'], true],
  ['pbft', ['n4'], false],
  ['pbft', ['n3', 'n4'], true],
])('a pass of %s with the Byzantine nodes %j has a note: %s', async (protocol, liars, hasNote) => {
  const file = fileOf({
    protocol,
    cluster_config: { nodes: 4 },
    network_assumptions: { byzantine: true },
    workload: { clients: 1 },
    duration: '1s',
    faults: [{ at: '500ms', for: '100ms', byzantine: liars, behaviours: ['silent'] }],
    beyond_tolerance: liars.length > 1,
  });
  const out = await printed('run', file, '--seed', '1', '--no-trace');
  expect(out.includes(`Note: ${protocol} does not promise to tolerate Byzantine`)).toBe(hasNote);
});
