/** What `init --class` writes: a whole Raft and a bare election, each with a property. */
import { readFileSync } from 'node:fs';
import { packageRoot } from '../../support/package/index.ts';
import { compilerText } from './texts.ts';

const IMPORTS = `import * as fc from 'fast-check';
import { schedules, subject } from 'schism/property';
import { test } from 'vitest';
`;

const RAFT_TEST = `${IMPORTS}
test.each([3, 5])('Raft is safe and live on %i nodes', { timeout: 600_000 }, async (nodes) => {
  const cluster = subject({
    protocol: './consensus/node.ts',
    cluster_config: { nodes },
    workload: { clients: 2, operations: { kind: 'map', keys: 3 } },
  });
  const anyRun = schedules(cluster, { regressions: \`regressions/raft-\${nodes}\` });
  const property = fc.asyncProperty(anyRun, async (run) => run.holds());
  await fc.assert(property, { seed: 1, numRuns: 200 });
});
`;

const RAFT_SCENARIO = `name: Raft is safe and live
protocol: ./node.ts
cluster_config: { nodes: 3 }
workload: { clients: 2, operations: { kind: map, keys: 3 } }
`;

const ELECTION_TEST = `${IMPORTS}
const cluster = subject({ protocol: './election/node.ts', cluster_config: { nodes: 3 } });

test('no term has two leaders', { timeout: 600_000 }, async () => {
  const anyRun = schedules(cluster, { regressions: 'regressions/election' });
  const property = fc.asyncProperty(anyRun, async (run) => run.holds());
  await fc.assert(property, { seed: 1, numRuns: 200 });
});
`;

const ELECTION_SCENARIO = `name: no term has two leaders
protocol: ./node.ts
cluster_config: { nodes: 3 }
`;

export const classWorkflow = (install: string) => `\
# Runs the properties on every push. A failure uploads its trace, report and regression file.
name: properties
on: [push, pull_request]
permissions: { contents: read }
jobs:
  properties:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      # package.json says where schism comes from: a repository, or a file that is committed.
      - run: ${install}
      - run: npx --no vitest run consensus election
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: traces
          path: |
            out
            regressions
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
