/** Some checks of progress begin right after an administrative command, and crash no node. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Rng } from '../../sim/faults/index.ts';
import { subject } from '../../sim/api/property.ts';
import { searchFor } from '../../sim/pipeline/index.ts';
import { drawPlan } from '../../sim/progress/index.ts';
import { Runner } from '../../sim/search/index.ts';
import { playRelief } from '../../sim/search/strategies/relief.ts';
import { stalls } from '../../sim/search/strategies/stalls.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

test('the check after a command keeps all nodes, even with bounded losses (seeds 0 to 59)', () => {
  const raft = subject({ protocol: 'raft', cluster_config: { nodes: 3 }, bounds: { losses: 1 } });
  const search = searchFor({ subject: raft, seed: '1' });
  const requests = [{ type: 'put', key: 'setting', value: 1 }];
  const scope = { ...search.scope, requests };
  const { context } = new Runner({ ...search, scope });
  const ended = Array.from({ length: 60 }, (_, seed) => ({ seed, ...playRelief(context, seed) }));
  const atCommand = ended.filter(({ victim }) => victim === 'nobody');
  expect(atCommand.length).toBeGreaterThan(4);
  for (const { world, victim, seed } of atCommand) {
    const plan = drawPlan(world, scope, new Rng(seed), { hasPhase: true, victim });
    expect(plan.core).toEqual([0, 1, 2]);
    expect(plan.interrupted).toBeUndefined();
  }
});

const folder = temporaryFolder();
const example = (name: string) => readFileSync(`test/examples/consensus/${name}`, 'utf8');
const STEPS_DOWN = 'if (this.#isRemoved) this.#follow();';
const REFUSES = "raft.role !== 'leader'";

// After etcd-io/etcd#11038: a leader that has removed itself refuses every command.
slow.each([
  ['never steps down', '', true],
  ['steps down', STEPS_DOWN, false],
])('a Raft whose removed leader %s (seeds 0 to 39)', (_, line, stalled) => {
  const [raft, protocol] = [`raft-${stalled}.ts`, join(folder, `node-${stalled}.ts`)];
  writeFileSync(join(folder, raft), example('raft.ts').replace(STEPS_DOWN, line));
  const node = example('node.ts')
    .replace('raft.ts', raft)
    .replace(REFUSES, `${REFUSES} || !raft.members.includes(id)`);
  writeFileSync(protocol, node);
  const cluster = subject({ protocol, cluster_config: { nodes: 3 } });
  const runner = new Runner(searchFor({ subject: cluster, seed: '1' }));
  const seeds = Array.from({ length: 40 }, (_none, seed) => seed);
  const isStall = (seed: number) =>
    runner.run(stalls, seed).violation?.invariant.startsWith('liveness/');
  expect(seeds.some(isStall)).toBe(stalled);
});
