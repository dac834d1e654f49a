/** A file in the form of the specification is a scenario whose requirement is checked. */
import { writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { causal, eventual } from '../../invariants/history/requirements.ts';
import { runVerdict, search } from '../../sim/pipeline/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openAsWritten, subject } from '../../sim/load/run/index.ts';
import { requiredId } from '../../sim/scenario/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { amount } from '../helpers/amount.ts';
import { slow } from '../helpers/slow.ts';
import { contexts } from './contexts.ts';
import { savedFiles } from '../helpers/saved-files.ts';

const folder = temporaryFolder();
const three = { cluster_config: { nodes: 3 } };

function judge(input: Parameters<typeof subject>[0]) {
  const prepared = subject(input).prepare('1');
  const run = runScenario(prepared);
  const verdict = runVerdict(run, prepared, { trace: null, needs: [] });
  const id = requiredId(prepared.scenario, prepared.entry);
  return {
    outcome: verdict.outcome,
    required: run.verdicts.find((one) => one.id === id)?.outcome,
    reasons: verdict.reasons.map(({ code }) => code),
    warnings: verdict.warnings?.map(({ code }) => code) ?? [],
  };
}

/** Whether the file opens. If not, one of the two rules or a stated limit must be the cause. */
function opens(context: Parameters<typeof subject>[0]): boolean {
  try {
    expect(subject(context).scenario.workload?.clients).toBe(3);
    return true;
  } catch (error) {
    expect(String(error)).toMatch(
      /quorum_possible|byzantine_nodes|cannot be simulated|at most \d+ nodes/,
    );
    return false;
  }
}

slow('any file of the whole schema opens, or is refused by a rule or a limit', () => {
  const any = contexts(1000, 1, 6000);
  const opened = fc.sample(any, { seed: 1, numRuns: amount(60, 2000) }).filter(opens);
  expect(opened.length).toBeGreaterThan(20);
});

/** Beyond this, one run takes many minutes, or is refused: see size-limit.test.ts. */
const MOST_WITH_BYZANTINE = 16;
/** The file asks for faults that its cluster cannot have. */
const IMPOSSIBLE_FAULTS = /^(?:,?(?:no-byzantine-tolerance|partitions-unused))+$/;

slow(
  'a file that opens runs to a pass with its requirement checked',
  () => {
    const any = contexts(amount(7, 1000), amount(10, 1), amount(200, 5000));
    fc.assert(
      fc.property(any, (context) => {
        if (!opens(context)) return;
        const { cluster_config: cluster, network_assumptions: network } = context;
        if (network?.byzantine && (cluster?.nodes ?? 0) > MOST_WITH_BYZANTINE) return;
        const { required, reasons, outcome } = judge({ distributed_context: context });
        expect(required).toBe('holds');
        if (outcome !== 'passed') expect(String(reasons)).toMatch(IMPOSSIBLE_FAULTS);
      }),
      { seed: 1, numRuns: amount(20, 200), endOnFailure: true },
    );
  },
  7_200_000,
);

test('the keys around the fields change nothing, and a completed text stays as it is', () => {
  const context = { problem_type: 'replication', ...three } as const;
  const { text, scenario } = subject(context);
  expect(scenario.advised).toBe('asynchronous-replication');
  expect(subject({ distributed_context: context }).text).toBe(text);
  expect(subject({ parameters: { distributed_context: context } }).text).toBe(text);
  expect(subject(text).text).toBe(text);
});

test('a mistake is reported at its place in the file', () => {
  const text =
    'parameters:\n  distributed_context:\n    problem_type: consensus\n    duration: 5\n';
  expect(() => subject(text)).toThrow('scenario.yaml:4:15');
  expect(() => subject(`${text}duration: 1s`)).toThrow('4:5 "duration" is also set next to');
});

async function firstLineOf(command: string, ...flags: string[]): Promise<string | undefined> {
  const input = 'problem_type: consensus\nconsistency_requirement: causal\nduration: 1s\nseed: 1';
  const { out } = await cli([command, '-', ...flags], { input });
  return out.split('\n')[0];
}

test.each([['run', '--no-trace'], ['search', '--runs', '2', '--jobs', '1'], ['validate']])(
  '%s says in its first line who chose the protocol',
  async (command, ...flags) => {
    expect(await firstLineOf(command, ...flags)).toContain('raft, chosen by advise');
  },
);

slow('doctor says in its first line who chose the protocol', async () => {
  expect(await firstLineOf('doctor')).toContain('raft, chosen by advise');
});

slow.each([
  ['conflict-resolution', 'linearizable', {}],
  ['conflict-resolution', 'causal', {}],
  ['conflict-resolution', 'causal', { type: 'mv-register' }],
  ['replication', 'sequential', { reads: 'replica' }],
  ['saga', 'linearizable', {}],
  ['percolator', 'linearizable', {}],
])('%s fails a search for %s with %o', async (protocol, level, options) => {
  const input = JSON.stringify({ protocol, options, ...three, consistency_requirement: level });
  const { found } = await search({ subject: subject(input), seed: '1' }, { runs: 3000 });
  expect(found?.violation.invariant).toMatch(new RegExp(`/${level}$`));
});

test('a run for eventual consistency heals a fault that has no end', () => {
  const input = { problem_type: 'conflict_resolution', ...three, duration: '1s' } as const;
  expect(judge({ ...input, faults: [{ at: '100ms', isolate: 'n1' }] }).required).toBe('holds');
});

test('replicas that have not caught up by the final reads violate eventual consistency', () => {
  const options = { reads: 'replica', apply_ms: 2000 };
  expect(judge({ problem_type: 'replication', options, duration: '1s' }).required).toBe('violated');
});

test('a requirement that cannot be checked never passes', () => {
  const input = {
    protocol: 'raft',
    ...three,
    consistency_requirement: 'causal',
    duration: '1s',
  } as const;
  expect(judge({ ...input, schedule: ['run 10ms'] }).reasons).toEqual(['requirement-no-clients']);
  expect(judge({ ...input, protocol: 'broadcast' }).reasons).toContain('requirement-no-clients');
  const counting = judge({ ...input, workload: { operations: 'counter' } });
  expect(counting.reasons).toEqual(['requirement-undecided', 'checker-gave-up']);
});

test('a stored text gets no clients and keeps its duration', async () => {
  const network_assumptions = { latency_ms: 100 };
  const input = {
    protocol: 'raft',
    ...three,
    network_assumptions,
    consistency_requirement: 'causal',
  };
  const stored = await openAsWritten(JSON.stringify(input), 'old.yaml', catalogue);
  expect(stored).toMatchObject({ open: { scenario: { duration: 10_000_000 } } });
  expect(stored).not.toHaveProperty('open.scenario.workload');
  expect(subject(JSON.stringify(input)).scenario.duration).toBe(50_000_000);
});

test('a pass names each setting that had no effect', () => {
  const { warnings } = judge({
    protocol: 'raft',
    problem_type: 'transaction',
    cluster_config: { nodes: 3, failure_tolerance: 1, regions: ['eu', 'us'] },
    network_assumptions: { partition_probability: 0.0001, shape: 'exponential', spread: 0.1 },
    duration: '1s',
  });
  const unused = ['problem-type', 'regions', 'tolerance', 'partitions', 'spread'];
  expect(warnings).toEqual(unused.map((name) => `${name}-unused`));
});

const readsOfList = (...lists: number[][]) =>
  [[['append', 'x', 1]], [['append', 'x', 2]], ...lists.map((list) => [['r', 'x', list]])].map(
    (ops, i) => ({
      client: 'c1',
      input: { type: 'txn', ops },
      output: ops,
      outcome: 'ok' as const,
      invokedAt: 10 * i,
      completedAt: 10 * i + 1,
    }),
  );

test.each([causal, eventual])('lists are judged by what was appended (%#)', (check) => {
  const options = { settling: { since: 0, forUs: 1, isFinal: true } };
  expect(check(readsOfList([1, 2], [1, 2]), 'list-append', options).verdict).toBe('valid');
  expect(check(readsOfList([1, 2], [1]), 'list-append', options).verdict).toBe('invalid');
});

test.each([[[2]], [[1, 9, 2]], [[1, 1, 2]]])(
  'the list %j is not causal, despite its end',
  (list) => {
    expect(causal(readsOfList(list), 'list-append').verdict).toBe('invalid');
  },
);

test('a list must hold the causes of its elements, and may lack concurrent appends', () => {
  const by = (...clients: string[]) =>
    readsOfList([2]).map((one, i) => Object.assign(one, { client: clients[i] as string }));
  expect(causal(by('c1', 'c1', 'c3'), 'list-append').verdict).toBe('invalid');
  expect(causal(by('c1', 'c2', 'c3'), 'list-append').verdict).toBe('valid');
});

test('clients suit an advised protocol, and replicas that refuse every write do not pass', () => {
  const input = { problem_type: 'conflict_resolution', ...three, duration: '1s' } as const;
  expect(judge({ ...input, workload: { clients: 2 } }).required).toBe('holds');
  const refused = judge({ ...input, workload: { operations: 'register' } });
  expect(refused.reasons).toEqual(['requirement-no-reads']);
});

slow('a failure of eventual consistency is saved as a scenario that fails again', async () => {
  const input = JSON.stringify({
    problem_type: 'replication',
    cluster_config: { nodes: 5, failure_tolerance: 2 },
    network_assumptions: { latency_ms: 20, partition_probability: 0.2 },
    options: { reads: 'replica', apply_ms: 2000 },
    duration: '1s',
  });
  const flags = ['--seed', '1', '--runs', '20', '--jobs', '1', '--out', `${folder}/`];
  const { out } = await cli(['search', '-', ...flags, '--strategy', 'timelines'], { input });
  const again = await cli(['run', savedFiles(out).scenario, '--no-trace']);
  expect(again.out).toContain('✗ history/eventual: ');
  expect(again.code).toBe(1);
});

test('a skipped requirement warns, and one that programs do not use is inconclusive', async () => {
  const skip = ['history/eventual'];
  const { warnings } = judge({ problem_type: 'consensus', duration: '1s', skip });
  expect(warnings).toEqual(['requirement-skipped']);
  writeFileSync(`${folder}/app.mjs`, 'setInterval(() => {}, 1000);');
  writeFileSync(
    `${folder}/app.yaml`,
    'program: ./app.mjs\nconsistency_requirement: causal\nseed: 1',
  );
  const { code, out } = await cli(['run', `${folder}/app.yaml`, '--no-trace', '--json']);
  expect([code, out]).toEqual([3, expect.stringContaining('requirement-no-operations')]);
});
