/** What a test names must be tested, and the seeds of a few runs do not decide that. */
import * as fc from 'fast-check';
import { schedules, subject } from 'schism/property';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { run, verdictOf, writeScenario } from '../reasons/example.ts';
import { brief, called, command, inFolder, lastJson, schism } from './table/results.ts';

const folder = temporaryFolder();
const RAFT = { protocol: 'raft', cluster_config: { nodes: 3 } };
const SEEDS = [1, 2, 3];

const searched = (scenario: object, seed: number) =>
  inFolder(folder, async () => {
    const flags = ['--runs', '1', '--jobs', '1', '--seed', String(seed)];
    return brief(await command(['search', writeScenario(scenario), ...flags]));
  });

const asserted = (scenario: object, seed: number) =>
  inFolder(folder, () => {
    const property = fc.property(schedules(subject(scenario as never)), (one) => one.holds());
    return called(() => fc.assert(property, { seed, numRuns: 1 }));
  });

slow.each<[string, object]>([
  ['a check of progress', { invariants: ['raft/liveness'] }],
  ['a check that needs a second leader', { invariants: ['raft/leader-completeness'] }],
  ['the kinds of a model', { faults: ['crash', 'partition', 'duplicate', 'clock', 'delay'] }],
  ['extra faults', { extra_faults: ['cut-broadcast', 'clock-bump'] }],
  ['a late fault', { faults: [{ at: '8s', crash: 'n1', for: '500ms' }] }],
  ['clients', { workload: { clients: 2 }, consistency_requirement: 'linearizable' }],
  [
    'a Byzantine node',
    { protocol: 'pbft', cluster_config: { nodes: 4 }, network_assumptions: { byzantine: true } },
  ],
])('one run or one value suffices for %s', async (_, more) => {
  for (const seed of SEEDS) {
    const scenario = { ...RAFT, ...more };
    expect.soft(await searched(scenario, seed), `search ${seed}`).toBe('passed');
    expect
      .soft(await asserted(scenario, seed), `seed ${seed}`)
      .toMatchObject({ outcome: 'passed' });
  }
});

test('a fault that no run can give a target is inconclusive without a flag', async () => {
  const alone = { ...RAFT, duration: '1s', faults: ['dns', 'crash'] };
  expect(await searched(alone, 1)).toBe('inconclusive fault-hit-nothing');
  const { verdict } = await asserted(alone, 1);
  expect(verdict && brief(verdict)).toBe('inconclusive fault-hit-nothing');
});

test('what a single run lacks by its seed is thin evidence', async () => {
  const scenario = {
    ...RAFT,
    duration: '1s',
    network_assumptions: { partition_probability: 1e-6 },
  };
  expect(brief(await verdictOf(run(scenario), folder))).toBe('passed');
  const strict = run({ ...scenario, strict: true });
  expect(brief(await verdictOf(strict, folder))).toContain('partitions-unused');
});

slow('a violation in an extra run fails the test, and its trace replays', async () => {
  const scenario = {
    ...RAFT,
    mutants: ['quorum-half'],
    faults: [{ at: '1ms', isolate: 'n1', for: '5s' }],
  };
  const runs = schedules(subject(scenario), { strategy: 'random-walk', scope: { horizon: 0 } });
  const property = fc.property(runs, (one) => one.holds());
  await inFolder(folder, async () => {
    const { outcome, text = '' } = await called(() => fc.assert(property, { seed: 1, numRuns: 2 }));
    expect([outcome, text]).toEqual(['failed', expect.stringContaining('{ seed: 1, numRuns: 2 }')]);
    const trace = /out\/\S+\.msgpack/.exec(text)?.[0] ?? '';
    expect((await schism(['replay', trace])).out).toContain('raft/');

    const late = { ...RAFT, always: './rules.mjs', faults: [{ at: '9s', crash: 'n1' }] };
    const rules = "export const always = { 'all run': (nodes, { nowMs }) => nowMs < 9000 };";
    const file = writeScenario(late, { 'rules.mjs': rules });
    const { out } = await schism(['search', file, '-n1', '-s1', '--json', '--strategy', 'pct']);
    const result = lastJson(out);
    expect(result).toMatchObject({ runs: 1, fastCheck: { path: null }, found: { run: 0 } });
    expect((await schism(['replay', result.found.trace])).out).toContain('always/all-run');
  });
});
