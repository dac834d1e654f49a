/** PBFT with Byzantine nodes and bad networks. A search finds the effects of collusion. */
import { describe, expect } from 'vitest';
import { run, timed, World } from '../../sim/engine/index.ts';
import { failureOf, searchOf } from '../../sim/pipeline/index.ts';
import { shrinkRequestOf } from '../../sim/shrink/request.ts';
import { subjectOf } from '../../sim/load/run/subject.ts';
import { mutantScenario } from '../../sim/load/registry/mutant-scenarios.ts';
import { catalogue, mutants } from '../../sim/load/registry/catalogue.ts';
import { loadScenario, prepare } from '../../sim/scenario/index.ts';
import type { MutantEntry, ProtocolEntry } from '../../sim/scenario/index.ts';
import { writeYaml } from '../../sim/scenario/write/yaml.ts';
import { explore, only, swarm } from '../../sim/search/index.ts';
import { shrink } from '../../sim/shrink/steps/index.ts';
import { amount } from '../helpers/amount.ts';
import { slow } from '../helpers/slow.ts';

/** All kinds of Byzantine behaviour and random partitions for six seconds, then no faults. */
function byzantineScenario(nodes: number, kinds: string): string {
  return `
name: random Byzantine nodes among ${nodes} replicas
protocol: pbft
options: { checkpoint_interval: 8 }
cluster_config: { nodes: ${nodes} }
network_assumptions: { latency_ms: 5, byzantine: true }
consistency_requirement: linearizable
workload: { clients: 3, operations: { kind: register, reads: 0.4 } }
random_faults: { kinds: [${kinds}], every: 2s, until: 6s }
duration: 14s
`;
}

function worldOf(
  text: string,
  seed: string,
): { readonly world: World; readonly lies: () => number } {
  const loaded = loadScenario(text, { file: 'byzantine.yaml', catalogue });
  if (!loaded.ok) throw new Error(loaded.problems.map(({ message }) => message).join('\n'));
  let lies = 0;
  const observer = {
    afterEvent() {},
    onFault: (done: object) => (lies += 'how' in done && !('skipped' in done) ? 1 : 0),
  };
  const { world } = prepare(loaded.scenario, { seed, catalogue });
  return { world: new World(world, timed, observer), lies: () => lies };
}

const SECOND = 1_000_000;
const until = (seconds: number) => ({ untilUs: seconds * SECOND, maxEvents: 2_000_000 });

const clusters = [
  [4, 1, 'byzantine, partitions, messages', amount(1, 2)],
  [7, 2, 'byzantine, messages', 2],
] as const;

describe.each(clusters.slice(0, amount(1, 2)))(
  '%i replicas, %i of them Byzantine (%s)',
  (nodes, f, kinds, seeds) => {
    slow(`agree, answer linearizably, and resume once faults end (${seeds} runs)`, () => {
      for (let seed = 1; seed <= seeds; seed++) {
        const name = `${nodes} ${kinds} ${seed}`;
        const { world, lies } = worldOf(byzantineScenario(nodes, kinds), name);
        expect(world.correctNodes).toHaveLength(nodes - f);
        expect(run(world, until(9)).violation, name).toBe(null);
        expect(lies(), name).toBeGreaterThan(20);
        const before = world.clients.map(({ sequence }) => sequence);
        expect(run(world, until(14)).violation, name).toBe(null);
        world.clients.forEach(({ sequence }, client) => {
          expect(sequence, `${name}: c${client + 1}`).toBeGreaterThan(
            (before[client] as number) + 3,
          );
        });
      }
    });
  },
);

slow.each([
  ['pbft-preprepare-any-sender', 'pbft/one-pre-prepare'],
  ['pbft-tentative-f1', 'pbft/believed-is-prepared'],
])('a search finds that %s violates %s', (name, invariant) => {
  const mutant = mutants().find(({ id }) => id === name) as MutantEntry;
  const entry = catalogue.protocols.get('pbft') as ProtocolEntry;
  const subject = subjectOf(writeYaml(mutantScenario(mutant, entry)), 'any.yaml', catalogue);
  const { found } = explore(searchOf(subject, { seed: '1' }), { runs: 1024 });
  expect(found?.violation.invariant).toBe(invariant);
});

const twoOfFour = `
name: two of four replicas may lie
protocol: pbft
options: { max_batch: 1 }
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: [n1, n2] }
invariants: [pbft/agreement, pbft/prepared-unique]
expect: violates
beyond_tolerance: true
`;

slow('a search finds that f + 1 Byzantine nodes make correct replicas prepare differently', () => {
  const subject = subjectOf(twoOfFour, 'two-of-four.yaml', catalogue);
  const { found } = explore(searchOf(subject, { seed: '1', scope: { lies: 8 } }), { runs: 4096 });
  expect(found).not.toBe(null);
  if (found === null) return;
  const shrunk = shrink(shrinkRequestOf(failureOf(subject, found)));
  const kinds = shrunk?.steps.flatMap(({ fault }) => (fault === undefined ? [] : [fault.kind]));
  const byzantine = kinds?.filter((kind) => ['lie', 'twin', 'amnesia'].includes(kind));
  expect(byzantine?.length).toBeGreaterThan(0);
});

slow('f + 1 colluding nodes break agreement, and most searches of six runs find it', () => {
  const text = twoOfFour.replace(', pbft/prepared-unique', '');
  const subject = subjectOf(`${text}workload: { clients: 2 }\n`, 'collusion.yaml', catalogue);
  const finds = ['1', '2', '3', '4', '5'].filter((seed) => {
    const { found } = explore(searchOf(subject, { seed, portfolio: only(swarm) }), { runs: 6 });
    return found?.violation.invariant === 'pbft/agreement';
  });
  expect(finds.length).toBeGreaterThanOrEqual(3);
});
