/** Correct protocols are not blamed for what they do not promise. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import { subjectOf } from '../../sim/load/run/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

function run(scenario: object) {
  const all = { name: 'test', cluster_config: { nodes: 4 }, duration: '20s', ...scenario };
  return runScenario(subjectOf(JSON.stringify(all), 'test.yaml', catalogue).prepare('1'), {});
}

test.each(['raft', 'multi-paxos', 'pbft'])(
  '%s need not make progress when most messages are lost',
  (protocol) => {
    const workload = { clients: 1, operations: 'register' };
    const { verdicts } = run({ protocol, workload, network_assumptions: { loss: 0.95 } });
    expect(verdicts.find(({ id }) => id === `${protocol}/liveness`)?.outcome).toBe('unknown');
  },
);

test('raft need not make progress when a round trip outlasts its election timeout', () => {
  const { violation } = run({
    protocol: 'raft',
    options: { election_timeout_ms: [150, 300] },
    network_assumptions: { latency_ms: 2000 },
  });
  expect(violation).toBe(null);
});

test('the report says that raft does not promise to tolerate lies', async () => {
  const file = join(folder, 'lies.yaml');
  const workload = { clients: 2, operations: 'register' };
  const scenario = { name: 'lies', protocol: 'raft', cluster_config: { nodes: 4 }, workload };
  const faults = [{ at: '500ms', byzantine: '{leader}', behaviours: ['equivocate'], for: '1s' }];
  const lying = { network_assumptions: { byzantine: true }, faults, duration: '2s' };
  writeFileSync(file, JSON.stringify({ ...scenario, ...lying }));
  const args = ['run', file, '--seed', '1', '--out', join(folder, 'lies.msgpack'), '--no-html'];
  const { out } = await cli(args);
  expect(out).toMatch(/raft does not promise to tolerate Byzantine nodes[^]*\n {2}Replay /);
  expect(out).not.toMatch(/`known`|Check fix/);
  const mutant = await cli([...args, '--set', 'mutants=[commit-old-term]']);
  expect(mutant.out).toMatch(/Check fix[^]*`known`/);
});

test.each(['pbft/two-of-four-lie', 'paxos/acceptor-amnesia'])(
  '%s is outside the fault model, so it gets no entry for `known`',
  async (name) => {
    const args = [`scenarios/${name}.yaml`, '--set', 'expect=holds'];
    const { out, code } = await cli([...args, '--no-trace']);
    expect(code).toBe(1);
    expect(out).toContain('does not promise to tolerate');
    const many = await cli([...args, '--runs', '2', '--jobs', '1']);
    expect(many.code).toBe(1);
    expect(out + many.out).not.toContain('`known`');
  },
);

slow.each([
  [[], false],
  [['commit-old-term'], true],
])('a campaign on lies in raft with the mutants %j offers a fix: %s', async (mutants, hasFix) => {
  const file = join(folder, 'campaign.yaml');
  const cluster = { protocol: 'raft', cluster_config: { nodes: 4 }, mutants };
  const schedule = [
    'expire n1 election',
    'run 100ms',
    'request n1 put x 1',
    {
      lie: { message: 'n2<-n1 AppendEntries +1', field: 'entries.0.request.command.value', add: 1 },
    },
  ];
  const lying = { network_assumptions: { byzantine: ['n1'] }, schedule, duration: '2s' };
  writeFileSync(file, JSON.stringify({ name: 'lies', ...cluster, ...lying }));
  const flags = ['--seed', '1', '--runs', '2', '--jobs', '1', '--store', join(folder, 'store')];
  const { out, code } = await cli(['campaign', 'start', file, ...flags]);
  expect(code, out).toBe(1);
  expect(out).toMatch(/ replay \S+\.msgpack/);
  expect(out.includes('`known`'), out).toBe(hasFix);
  expect(out.includes('Check fix'), out).toBe(hasFix);
  expect(out.includes('does not promise to tolerate'), out).toBe(!hasFix);
});

slow("a wiped disk does not excuse a user's own rule", async () => {
  const file = join(folder, 'own-rule.yaml');
  const rule = 'export const always = { leaderless: (all) => all.every((one) => !one.leads) };';
  const faults = [{ at: '1ms', wipe: 'n3', for: '1ms' }];
  const raft = { protocol: 'raft', cluster_config: { nodes: 3 } };
  writeFileSync(join(folder, 'rule.mjs'), rule);
  writeFileSync(file, JSON.stringify({ ...raft, always: './rule.mjs', faults }));
  const { out } = await cli([file, '--seed', '1', '--no-trace']);
  expect(out).toContain('`known`');
  expect(out).not.toContain('does not promise');
});
