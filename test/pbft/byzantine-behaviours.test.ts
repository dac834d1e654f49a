/** Each Byzantine behaviour alone: one Byzantine replica of four breaks nothing in PBFT. */
import { describe, expect } from 'vitest';
import { run, timed, World, type FaultAction } from '../../sim/engine/index.ts';
import { behaviourNames, type BehaviourName } from '../../sim/faults/index.ts';
import { subjectOf } from '../../sim/load/run/subject.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { slow } from '../helpers/slow.ts';

/** n2 misbehaves as a backup, and as the primary of view 1 while n1 is partitioned. */
const scenario = (behaviour: BehaviourName) => `
name: one replica of four lies in one way
protocol: pbft
options: { checkpoint_interval: 4 }
cluster_config: { nodes: 4 }
network_assumptions: { latency_ms: 5, byzantine: true }
workload: { clients: 3, operations: { kind: register, reads: 0.4 } }
retry: { attempt_timeout_ms: 200, max_attempts: 1000 }
faults:
  - { at: 300ms, byzantine: n2, behaviours: [${behaviour}], probability: 0.5, for: 3700ms }
  - { at: 600ms, isolate: n1, for: 1s }
duration: 7s
`;

const SECOND = 1_000_000;
const MOST = 1_000_000;

/** Recognizes this behaviour in a trace. */
function isOf(behaviour: BehaviourName, { kind, how, skipped }: FaultAction): boolean {
  if (skipped !== undefined) return false;
  if (behaviour === 'twins') return kind === 'twin';
  if (behaviour === 'amnesia') return kind === 'amnesia';
  // A colluding node with no other behaviour equivocates.
  return kind === 'lie' && how === (behaviour === 'collude' ? 'equivocate' : behaviour);
}

describe.each(behaviourNames)('with a replica whose behaviour is %s', (behaviour) => {
  const subject = subjectOf(scenario(behaviour), 'one-lie.yaml', catalogue);
  const { world: config } = subject.prepare('1');
  let lies = 0;
  const world = new World(config, timed, {
    afterEvent() {},
    onFault: (done) => (lies += isOf(behaviour, done) ? 1 : 0),
  });

  slow('the others agree, execute what clients have signed, and answer linearizably', () => {
    const watched = config.invariants.map(({ id }) => id);
    const promised = ['pbft/agreement', 'pbft/validity', 'history/linearizable'];
    expect(watched).toEqual(expect.arrayContaining(promised));
    expect(run(world, { untilUs: 5 * SECOND, maxEvents: MOST }).violation).toBe(null);
    expect(lies).toBeGreaterThan(0);
  });

  slow('every client continues after the Byzantine behaviour ends', () => {
    const before = world.clients.map(({ sequence }) => sequence);
    run(world, { untilUs: 7 * SECOND, maxEvents: MOST });
    world.finish();
    expect(world.violation).toBe(null);
    world.clients.forEach(({ sequence }, client) => {
      expect(sequence).toBeGreaterThan((before[client] as number) + 3);
    });
  });
});
