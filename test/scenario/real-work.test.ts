/** A run does real work, or says that it has done none. */
import { describe, expect, test } from 'vitest';
import { ABOUT_DECISIONS } from '../../sim/trace/vacuous.ts';
import { catalogue, invariants } from '../../sim/load/registry/index.ts';
import { openScenario } from '../../sim/load/run/index.ts';
import type { Verdict } from '../../sim/pipeline/index.ts';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const RAFT = { protocol: 'raft', cluster_config: { nodes: 3 } };
const PBFT = {
  protocol: 'pbft',
  cluster_config: { nodes: 4, failure_tolerance: 1 },
  network_assumptions: { latency_ms: 20, partition_probability: 0.2, byzantine: true },
};
const NO_CLIENTS = { workload: { clients: 0 } };

const command = (scenario: object, ...flags: string[]) =>
  cli(['run', '-', '--seed', '1', '--no-trace', ...flags], { input: JSON.stringify(scenario) });

async function run(scenario: object, ...flags: string[]) {
  const { code, out } = await command(scenario, '--json', ...flags);
  const { verdict, covered } = JSON.parse(out) as {
    verdict: Verdict;
    covered: { operations: { ok?: number } };
  };
  const said = [...verdict.reasons, ...(verdict.warnings ?? [])];
  const data = Object.fromEntries(said.map((one) => [one.code, one.data]));
  return { code, data, confirmed: covered.operations.ok ?? 0 };
}

async function completed(scenario: object, isForRun = true) {
  const opened = await openScenario(JSON.stringify(scenario), 'a.yaml', catalogue, { isForRun });
  if (!opened.ok) throw new Error(JSON.stringify(opened.problems));
  return opened.open.scenario;
}

describe('a plain file', () => {
  test('gets clients in a run, but not in a search', async () => {
    expect((await completed(RAFT)).workload?.clients).toBe(3);
    expect((await completed(RAFT, false)).workload).toBeUndefined();
  });

  test.each([
    NO_CLIENTS,
    { expect: 'holds' },
    { schedule: ['run 1s'] },
    { initial: { n1: [1] } },
    { faults: [{ at: '1s', crash: 'n1' }] },
    { protocol: 'broadcast' },
    { protocol: 'pbft', cluster_config: { nodes: 1000 } },
  ])('gets none with %j', async (keys) => {
    expect((await completed({ ...RAFT, ...keys })).workload?.clients ?? 0).toBe(0);
  });

  test('goes on for more than the 40 timeouts of PBFT after its faults', async () => {
    const scenario = await completed({ ...PBFT, options: { view_change_ms: 500 } });
    expect(scenario.random_faults?.until).toBe(7_500_000);
    expect(scenario.duration).toBeGreaterThan(7_500_000 + 40 * 500_000);
  });

  test('is inconclusive if it is too short to serve them', async () => {
    const { code, data } = await run({ ...RAFT, duration: '10ms' });
    expect(code).toBe(3);
    expect(data).toHaveProperty('default-clients-unserved');
  });

  slow('is not blamed for the stale reads that its options allow', async () => {
    const stale = { ...RAFT, protocol: 'replication', options: { reads: 'replica' } };
    expect((await run(stale)).code).toBe(0);
    expect((await run({ ...stale, consistency_requirement: 'linearizable' })).code).toBe(1);
  });

  const stores = [...catalogue.protocols.values()].filter(
    ({ consistency, operations }) => consistency !== 'nothing' || operations !== undefined,
  );
  // No range moves without a request, and with the default capacity no step of a saga fails.
  const ofMoves = ['partitioning/frozen-while-changed', 'partitioning/sessions-move'];
  const withoutSubject: Record<string, string[]> = {
    'range-partitioning': ofMoves,
    'replicated-ranges': ofMoves,
    saga: ['saga/taken-back-in-reverse', 'saga/values-restored'],
  };
  slow.each(stores.map(({ name }) => name))('of %s serves them, with no gap', async (protocol) => {
    const scenario = { protocol, cluster_config: { nodes: 6 }, strict: true };
    const { code, data, confirmed } = await run(scenario);
    const invariants = withoutSubject[protocol];
    const warned = invariants ? { 'holds-vacuously': { invariants } } : {};
    expect({ code, data }).toEqual({ code: invariants ? 3 : 0, data: warned });
    expect(confirmed).toBeGreaterThan(20);
  });

  slow('fails with too small a quorum', async () => {
    const wrong = { ...PBFT, mutants: ['pbft-quorum-2f'] };
    expect((await run(wrong, '--runs', '5', '--jobs', '1')).code).toBe(1);
  });
});

describe('a run that decides nothing', () => {
  test('names the invariants without evidence, and the node that told no lie', async () => {
    const { code, data } = await run({ ...PBFT, ...NO_CLIENTS });
    expect(code).toBe(3);
    expect(data['nothing-decided']?.['invariants']).toContain('pbft/agreement');
    expect(data['no-lie-told']).toMatchObject({ nodes: ['n3'] });
  });

  test('does not doubt the invariants of an election', async () => {
    const { data } = await run({ ...RAFT, ...NO_CLIENTS, protocol: 'multi-paxos', duration: '1s' });
    const ids = data['nothing-decided']?.['invariants'];
    expect(ids).toContain('multi-paxos/agreement');
    expect(ids).not.toContain('multi-paxos/one-leader-a-ballot');
  });

  test('is inconclusive, unless a schedule says what is to happen', async () => {
    const idle = { ...RAFT, ...NO_CLIENTS, protocol: 'two-phase-commit' };
    expect((await run(idle)).code).toBe(3);
    const election = { ...RAFT, schedule: ['run until leader elected'], after_schedule: 'stop' };
    expect(await run(election)).toMatchObject({ code: 0, data: { 'nothing-decided': {} } });
    expect((await run({ ...election, strict: true })).code).toBe(3);
  });

  test('is not one whose nodes have lost their decisions in a crash', async () => {
    const faults = [{ at: '990ms', crash: ['n1', 'n2', 'n3'], for: '1ms' }];
    expect((await run({ ...RAFT, faults, duration: '1s' })).data).toEqual({});
  });

  test('is not one that has chosen values behind a hole', async () => {
    const { out } = await cli(['scenarios/lessons/paxos-holes.yaml', '--no-trace']);
    expect(out).toMatch(/holds +multi-paxos\/agreement/);
  });

  test('knows the invariants by their ids', () => {
    const ids = new Set(invariants().map(({ invariant }) => invariant.id));
    expect([...ABOUT_DECISIONS].filter((id) => !ids.has(id))).toEqual(['consensus/agreement']);
  });
});

describe('shows', () => {
  const paxos = (fate: string, shows: string[]) => ({
    ...RAFT,
    protocol: 'multi-paxos',
    disk: { sync_ms: 0 },
    duration: '1s',
    schedule: [
      'fire n1 election',
      'deliver n2<-n1 Prepare',
      'deliver n1<-n2 Promised',
      'request n1 put x 1',
      `${fate} n2<-n1 Accept`,
      'drop n3<-n1 Accept',
      'crash n1',
    ],
    shows,
  });

  test('passes if notes and conditions occur in order', async () => {
    expect((await run(paxos('deliver', ['leader elected', 'adopt', 'decided 1']))).code).toBe(0);
  });

  test.each([
    ['drop', ['adopt'], 'at all'],
    ['deliver', ['decided 1', 'adopt'], 'after decided 1'],
    ['deliver', ['adopt', 'adopt'], 'again after adopt'],
  ])('names what is missing: %s, %j', async (fate, shows, when) => {
    const { code, data } = await run(paxos(fate, shows));
    expect(code).toBe(3);
    expect(data['not-shown']).toMatchObject({ missing: 'adopt', shown: shows.slice(0, -1), when });
  });

  test('needs only one of several seeds', async () => {
    const scenario = { ...RAFT, ...NO_CLIENTS, duration: '500ms', shows: ['leader elected in n3'] };
    expect((await run(scenario)).code).toBe(3);
    expect((await run(scenario, '--runs', '10', '--jobs', '1')).code).toBe(0);
  });

  const unreachable = { ...RAFT, ...NO_CLIENTS, duration: '1s', shows: ['transfer'] };

  test('only warns with another seed than that of the file', async () => {
    expect((await run({ ...unreachable, seed: 1 })).code).toBe(3);
    expect(await run({ ...unreachable, seed: 2 })).toMatchObject({
      code: 0,
      data: { 'not-shown': { missing: 'transfer' } },
    });
    expect((await run({ ...unreachable, seed: 2, strict: true })).code).toBe(3);
  });

  slow('is not asked of a search if the file describes one run, or with --faults', async () => {
    const flags = ['--seed', '1', '--runs', '10', '--jobs', '1', '--json'];
    const { out, code } = await cli(['search', '-', ...flags], {
      input: JSON.stringify({ ...unreachable, seed: 1, expect: 'holds' }),
    });
    expect(code, out).toBe(0);
    expect(out).not.toContain('not-shown');
    expect((await run(unreachable, '--faults', 'crash')).data).not.toHaveProperty('not-shown');
  });

  test('refuses all unknown items at once', async () => {
    const { code, err } = await command(paxos('drop', ['adapt', 'decided 1 in n9']));
    expect(code).toBe(2);
    expect(err).toMatch(/did you mean adopt[^]*n9/);
  });
});
