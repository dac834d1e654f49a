/** Weaker and replicated protocols under faults: each keeps its promise; mutants are found. */
import { describe, expect, test } from 'vitest';
import { errors } from '../helpers/mutant-trial.ts';
import { everyFault, runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

function scenario(protocol: string, options: string, more = ''): string {
  return `name: transactions under random faults
protocol: ${protocol}
options: ${options}
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 5 }
workload: { clients: 4, operations: list-append }
duration: 4s
random_faults: { ${everyFault} }
${more}`;
}

slow.each([
  ['percolator', 'keeps strong snapshot isolation', '{}'],
  ['percolator with locked reads', 'is strictly serializable', '{ isolation: serializable }'],
  ['saga', 'leaves nothing half done', '{ capacity: 5 }'],
  ['commit-over-raft', 'is strictly serializable', '{ patience: 1 }'],
])('%s %s under every fault (8 seeds)', (name, _promise, options) => {
  const text = scenario(name.split(' ')[0] ?? '', options);
  let operations = 0;
  for (let seed = 1; seed <= 8; seed++) {
    const world = runText(text, String(seed));
    expect(world.violation, `seed ${seed}`).toBeNull();
    operations += world.clients.reduce((sum, { sequence }) => sum + sequence, 0);
  }
  // Raft groups have to elect first, after every other fault.
  expect(operations).toBeGreaterThan(name === 'commit-over-raft' ? 60 : 200);
});

/** Seeds 1 to 30. Stops at the first violation. */
const MAX_SEEDS = 30;

describe(`within ${MAX_SEEDS} seeds`, () => {
  const optionsOf: Record<string, string> = {
    percolator: '{}',
    'commit-over-raft': '{ patience: 1 }',
    saga: '{ capacity: 5 }',
  };
  // The mutants that random faults expose. mutants.test.ts searches for the others.
  const ids = [
    'lost-update-rmw',
    'percolator-reads-past-locks',
    'percolator-commit-without-lock',
    'tso-goes-back',
    'txn-recovery-stale-state',
    'txn-record-forgotten',
    'saga-step-twice',
    'saga-undone-in-order',
    'saga-log-not-forced',
  ];
  test.each(errors.filter(({ id }) => ids.includes(id)))(
    '$id is caught by an invariant that it declares',
    ({ protocol, id, violates }) => {
      let found: string | undefined;
      for (let seed = 1; seed <= MAX_SEEDS && found === undefined; seed++) {
        const text = scenario(protocol, optionsOf[protocol] ?? '', `mutants: [${id}]\n`);
        found = runText(text, String(seed)).violation?.invariant;
      }
      expect(violates).toContain(found);
    },
  );
});
