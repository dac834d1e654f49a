/** What `init --class` writes: a whole Raft and a bare election, each with a property. */
import { readFileSync } from 'node:fs';
import { packageRoot } from '../../support/package/index.ts';
import { compilerText } from './texts.ts';

const IMPORTS = `import * as fc from 'fast-check';
import { plugin, schedules, subject } from 'schism/property';
import { test } from 'vitest';
`;

const RAFT_TEST = `${IMPORTS}
test.each([3, 5])('Raft is safe and live on %i nodes', { timeout: 600_000 }, async (nodes) => {
  const cluster = subject({
    protocol: './consensus/node.ts',
    cluster_config: { nodes },
    invariants: [
      'consensus/same-data',
      'liveness/every-member-decides',
      'liveness/idle-members-catch-up',
    ],
    total_outages: true,
    extra_faults: ['cut-broadcast'],
  });
  const anyRun = schedules(cluster, { strict: true });
  const property = fc.asyncProperty(anyRun, async (run) => run.holds());
  await fc.assert(property, { seed: 1, numRuns: 200, plugins: [plugin()] });
});
`;

const RAFT_SCENARIO = `name: Raft is safe and live
protocol: ./node.ts
cluster_config: { nodes: 3 }
# A search also cuts the power of all nodes, and the whole network for ten minutes.
total_outages: true
# The next line compares the nodes' data, and makes a stall a failure. It is only for searches.
# invariants: [consensus/same-data, liveness/every-member-decides]
`;

const ELECTION_TEST = `${IMPORTS}
const cluster = subject({
  protocol: './election/node.ts',
  cluster_config: { nodes: 3 },
  total_outages: true,
});

test('no term has two leaders', { timeout: 600_000 }, async () => {
  const anyRun = schedules(cluster, { strict: true });
  const property = fc.asyncProperty(anyRun, async (run) => run.holds());
  await fc.assert(property, { seed: 1, numRuns: 200, plugins: [plugin()] });
});
`;

const ELECTION_SCENARIO = `name: no term has two leaders
protocol: ./node.ts
cluster_config: { nodes: 3 }
total_outages: true
`;

export function classExamples(): Readonly<Record<string, string>> {
  return {
    'consensus/raft.ts': example('consensus/raft.ts'),
    'consensus/node.ts': example('consensus/node.ts'),
    'consensus/raft.test.ts': RAFT_TEST,
    'consensus/raft.yaml': RAFT_SCENARIO,
    'consensus/tsconfig.json': compilerText,
    'election/election.ts': example('election/election.ts'),
    'election/node.ts': example('election/node.ts'),
    'election/election.test.ts': ELECTION_TEST,
    'election/election.yaml': ELECTION_SCENARIO,
    'election/tsconfig.json': compilerText,
  };
}

function example(name: string): string {
  return readFileSync(new URL(`test/examples/${name}`, packageRoot()), 'utf8');
}
