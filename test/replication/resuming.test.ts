/** A primary that has fallen back waits for its backups again, also under load. */
import { expect, test } from 'vitest';
import { played, witness } from '../partitioning/witness.ts';
import { slow } from '../helpers/slow.ts';
import { onlyListed } from '../helpers/only-listed.ts';

const MUTANT = 'fallback-awaits-quiet';
const RESUMES = 'replication/resumes-waiting';
const SURVIVES = 'replication/acknowledged-survives';

test('the check tells a primary that resumes from one that waits for a quiet moment', () => {
  const scenario = onlyListed({ ...witness(MUTANT), duration: '300ms', invariants: [RESUMES] });
  expect(played(scenario).violation).toBeNull();
  expect(played({ ...scenario, mutants: [MUTANT] }).violation?.invariant).toBe(RESUMES);
});

for (const [name, nodes, options] of [
  ['one backup', 3, {}],
  ['all backups', 3, { acknowledgement: 'synchronous' }],
  ['two of four backups', 5, { wait_for: 2 }],
  ['a round trip longer than a heartbeat', 3, { heartbeat_ms: 8 }],
] as const) {
  slow(`with ${name}, a failover long after a fallback loses no write`, () => {
    const scenario = {
      protocol: 'replication',
      options: { ...options, fallback_ms: 100, failover_timeout_ms: [400, 800] },
      cluster_config: { nodes },
      network_assumptions: { latency_ms: 5 },
      workload: {
        clients: 40,
        operations: { kind: 'map', reads: 0 },
        arrivals: { kind: 'fixed-rate', per_second: 400 },
      },
      invariants: [SURVIVES, RESUMES],
      duration: '2500ms',
      faults: [
        { at: '100ms', isolate: 'n1', for: '200ms' },
        { at: '1s', isolate: 'n1' },
        { at: '1050ms', crash: 'n1' },
      ],
    };
    expect(played(scenario).violation).toBeNull();
    const earlier = { ...scenario, mutants: [MUTANT] };
    expect(played(earlier).violation?.invariant).toBe(RESUMES);
    expect(played(onlyListed({ ...earlier, invariants: [SURVIVES] })).violation?.invariant).toBe(
      SURVIVES,
    );
  });
}
