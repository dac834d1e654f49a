/** The doctor names the cause of a violation, and blames nothing else. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ImpossibleStep, type Finding } from '../../sim/frontends/advice/index.ts';
import { scriptScenario } from '../../sim/load/registry/mutant-scenarios.ts';
import { mutants } from '../../sim/load/registry/catalogue.ts';
import { scenarioSchema } from '../../sim/scenario/index.ts';
import { ask, scenarioOf } from '../helpers/doctor.ts';
import { slow } from '../helpers/slow.ts';

const changes = ({ remedies }: Finding) => remedies.map(({ change }) => change);

test('two leaders in one epoch of the original run fail the fencing check', () => {
  const split = scenarioOf(`name: both halves of a split cluster have a primary
protocol: replication
options: { acknowledgement: asynchronous }
cluster_config: { nodes: 6 }
workload: { clients: 1 }
duration: 2s
mutants: [promotion-without-view-service]
faults: [{ at: 400ms, partition: [[n1, n2], [n3, n4], [n5, n6]], for: 1s }]
invariants: [replication/one-primary-an-epoch]
expect: violates`);
  const { answer, evidence } = ask('fencing', split);
  expect(answer).toBe('no');
  expect(evidence[0]?.text).toMatch(
    /^in the original run, n\d and n\d were both leader in epoch 2/,
  );
});

test('if one bug hides another, both are named', () => {
  const { remedies } = ask(
    'cause',
    scenarioOf(`name: asynchronous writes and an uncoordinated promotion
protocol: replication
options: { acknowledgement: asynchronous }
cluster_config: { nodes: 5 }
workload: { clients: 1 }
duration: 2s
mutants: [promotion-without-view-service]
faults: [{ at: 400ms, partition: [[n1], [n2, n3], [n4, n5]], for: 1s }]`),
  );
  const [first, second] = remedies;
  expect(first?.change).toBe('set options.acknowledgement to semi-synchronous, not asynchronous');
  expect(first?.outcome).toMatch(/^replication\/one-primary-an-epoch: /);
  expect(second?.change).toContain('the mutant promotion-without-view-service');
  expect(second?.outcome).toMatch(/^all \d+ invariants held$/);
});

slow('a violation that needs no skew is not blamed on clocks', () => {
  const flood = scenarioOf(`name: every node forwards to every other
protocol: broadcast
options: { spread: flood, order: fifo }
cluster_config: { nodes: 4 }
duration: 500ms
invariants: [broadcast/fifo-order, broadcast/frugal]
schedule: [request n3 post text=hello]`);
  const { answer, evidence } = ask('clocks', flood);
  expect(answer).toBe('yes');
  expect(evidence.map(({ text }) => text).slice(-2)).toEqual([
    expect.stringMatching(/: all \d invariants held$/),
    'ignored because also violated with exact clocks: broadcast/frugal',
  ]);
  expect(changes(ask('cause', flood))).toContain('set options.spread to direct, not flood');
});

test('a scheduled backward clock jump is the cause if the run passes without it', () => {
  const schedule = (more: string) =>
    scenarioOf(`name: a server's clock jumps backwards
protocol: unique-ids
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
${more}
schedule:
  - run 40ms
  - request n3 id
  - run 12ms
  - request n3 id
  - clock-step: { nodes: n3, by: -12ms }
  - request n3 id
after_schedule: stop`);
  const failing = ask('clocks', schedule('mutants: [id-clock-back]'));
  expect(failing.answer).toBe('no');
  expect(failing.evidence[0]?.text).toContain('and 1 jump');
  expect(changes(failing)).toEqual([
    expect.stringContaining('the mutant id-clock-back'),
    'keep the clocks synchronized',
  ]);
  expect(ask('clocks', schedule('')).answer).toBe('yes');
});

test('a check passes only if invariants were exercised', () => {
  const late = scenarioOf(`name: the replicas are never compared
protocol: quorum-register
cluster_config: { nodes: 3 }
options: { settle_ms: 3600000 }
duration: 1s
invariants: [quorum-register/liveness]
expect: violates`);
  // The variants fall back on the protocol's invariants. The original run exercises none.
  const clocks = ask('clocks', late);
  expect(clocks.answer).toBe('yes');
  expect(clocks.evidence.at(-1)?.text).toMatch(/: all [1-9]\d* invariants held$/);
  expect(ask('quorum', late).answer).toBe('unknown');
});

test('an impossible schedule gives no answers', () => {
  const impossible = scenarioOf(`name: an answer is delivered before the question
protocol: multi-paxos
cluster_config: { nodes: 3 }
schedule:
  - fire n1 election
  - deliver n1<-n2 Promised`);
  expect(() => ask('quorum', impossible)).toThrow(ImpossibleStep);
  expect(() => ask('quorum', impossible)).toThrow(/is not pending/);
});

/** One scenario per kind of cause. `npm run soak -- doctor` covers all shipped scenarios. */
const shipped: readonly (readonly [id: string, change: RegExp])[] = [
  ['broadcast/answer-before-question', /^set options.order to causal, not fifo$/],
  ['paxos/flexible-quorum-miss', /^set options.prepare_quorum to 3: /],
  ['pbft/two-of-four-lie', /^run 7 nodes, not 4: 2 may be Byzantine/],
  ['quorum-register/missed-writes', /^set options.anti_entropy_ms to /],
  ['transactions/three-phase-commit-partition', /^use the protocol two-phase-commit/],
  ['paxos/acceptor-amnesia', /^never restart n2 with an empty disk/],
  ['byzantine/corrupt-message-without-checksum', /^authenticate and validate messages/],
];

describe('the cause of a violation is named, with a change that helps', () => {
  test.for(shipped)('%s', ([id, change]) => {
    const cause = ask('cause', scenarioOf(readFileSync(`scenarios/${id}.yaml`, 'utf8')));
    expect(cause.answer).toBe('no');
    expect(cause.remedies[0]?.change).toMatch(change);
    expect(cause.remedies[0]?.outcome).toMatch(/invariants? held$/);
  });

  slow("every mutant with a script is named as the cause of the script's violation", () => {
    const missed = mutants().flatMap((mutant) => {
      const script = scriptScenario(mutant);
      if (script === null) return [];
      const named = changes(ask('cause', scenarioSchema.parse(script))).join();
      return named.includes(`the mutant ${mutant.id} `) ? [] : [`${mutant.id}: ${named}`];
    });
    expect(missed).toEqual([]);
  });
});
