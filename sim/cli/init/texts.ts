/** What `init` writes: a scenario, its test and a workflow, each explained in its comments. */
import { basename } from 'node:path';
import { testFileText, type TestRunner } from '../../support/test-runner/index.ts';

/** Points editors to the schema; the path is relative to the scenario. */
const schemaLine = (schema: string) => `# yaml-language-server: $schema=${schema}`;

export const scenarioText = (schema: string) => `${schemaLine(schema)}
# The line above lets your editor complete and explain every field.
name: the leader crashes, another takes over, and the first comes back as a follower
protocol: raft
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 10 }
# Two clients read and write all the time; what they see must be linearizable.
# They use several keys, because with one the next write would hide a lost one.
workload: { clients: 2, operations: { kind: map, keys: 3 } }
# Virtual time. The same seed gives the same run on every machine.
duration: 5s
seed: 1
faults:
  - { when: leader elected, after: 1s, crash: '{leader}', for: 1s }
# Every invariant of Raft is checked after every event.
expect: holds
# A gap, such as an untested check, makes the result inconclusive.
strict: true

# To see a failure, uncomment the last line: followers then accept entries
# without checking that their log matches the leader's.
#mutants: [no-prev-check]
`;

export const testText = (runner: TestRunner, scenario: string): string =>
  testFileText(runner, {
    comment: [
      'The scenario is one run. This test tries many, with other crashes, partitions and delays.',
      'To see it fail, uncomment the last line of leader-crash.yaml.',
    ],
    imports: { schism: ['search'] },
    tests: [
      {
        title: "'no schedule violates an invariant'",
        body: [
          `search('${scenario}', {`,
          '  runs: 500,',
          '  strict: true,',
          `  regressions: './regressions/${basename(scenario, '.yaml')}',`,
          '})',
        ],
      },
    ],
  });

export const workflowText = (install: string, test: string, scenarios: readonly string[]) => `\
# Runs the scenarios and the test on every push, and then searches each scenario.
# A failure uploads its trace and HTML report. Add each new scenario to both lists.
name: scenarios
on: [push, pull_request]
permissions: { contents: read }
jobs:
  scenarios:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      # package.json says where schism comes from: a repository, or a file that is committed.
      - run: ${install}
      - run: npx --no schism run --strict ${scenarios.join(' ')}
      - run: ${test}
      - uses: actions/upload-artifact@v7
        if: failure()
        with: { name: traces, path: out }
      - uses: ./node_modules/schism
        with:
          scenarios: |
            ${scenarios.join('\n            ')}
          runs: 2000
          strict: true
          # For a comment on pull requests, remove the next line and permit pull-requests: write.
          token: ''
`;

export const ownScenarioText = (schema: string) => `${schemaLine(schema)}
name: one node after the other holds the lock, while messages are lost
protocol: ../lock.ts
cluster_config: { nodes: 3 }
network_assumptions: { latency_ms: 10, loss: 0.1 }
duration: 5s
expect: holds
strict: true
`;

/** For editors: tests import modules with their extension, as Node requires. */
export const compilerText = `{
  "compilerOptions": {
    "strict": true,
    "skipLibCheck": true,
    "noEmit": true,
    "target": "es2025",
    "module": "preserve",
    "allowImportingTsExtensions": true
  }
}
`;
