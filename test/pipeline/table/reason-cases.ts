/** A pass, a failure and each kind of inconclusive result, for the tests of all entry points. */
import { raftProperties } from '../../../invariants/index.ts';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Programs } from '../../../sim/programs/cluster/index.ts';
import { writeYaml } from '../../../sim/scenario/index.ts';
import { temporaryFolder } from '../../cli/harness.ts';

export const folder = temporaryFolder();
export const out = `${folder}/out/`;
export const RUNS = 4;
export const budget = ['--seed', '1', '--jobs', '1', '--runs', String(RUNS)];

export function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

export const serve = (handler: string) =>
  `require('node:http').createServer((request, response) => { ${handler} }).listen(80);`;
const idle = 'setInterval(() => {}, 500);';
const observing = (value: string) => `require('schism/observe').observe(${value}); ${idle}`;
export const overflow = `fs.writeFileSync('/tmp/a', ''); fs.truncateSync('/tmp/a', 2e9);`;
const client = file(
  'client.mjs',
  `export default async () => (await fetch('http://app/')).text();`,
);
const raftNode = (state: string) => observing(`{ term: 1, commitIndex: 0, ${state} }`);

/** The expected verdict, a program, and what the test adds. `simulate` can express these too. */
const programs: [string, string, Record<string, unknown>?][] = [
  ['passed', serve('response.end()'), { client }],
  ['failed always/wrong', observing('{ n: 1 }'), { always: { wrong: () => false } }],
  ['inconclusive not-simulated', `require('node:child_process').execSync('ls');`],
  ['inconclusive limit', `const fs = require('node:fs'); setTimeout(() => { ${overflow} }, 50);`],
  ['inconclusive not-started', idle, { ready: { port: 80 } }],
  ['inconclusive no-request-succeeded', serve('response.writeHead(500).end()'), { client }],
  ['inconclusive named-untested', serve('response.end()'), { checks: ['no-hang'] }],
  [
    'inconclusive named-untested',
    serve('response.end()'),
    { client, checks: ['graceful-shutdown'] },
  ],
  ['inconclusive sometimes-never-true', idle, { sometimes: { never: () => false } }],
  [
    'inconclusive eventually-had-no-time',
    idle,
    { eventually: { never: () => false }, duration: '500ms' },
  ],
  [
    'inconclusive value-read-of-list',
    observing('{ late: true }'),
    { always: { early: ({ app }: { app: { late?: boolean } }) => !app.late } },
  ],
  [
    'inconclusive value-never-observed',
    observing('{ count: 1 }'),
    { always: { small: ({ app }: Programs) => app?.every((one) => one['cuont'] !== 2) } },
  ],
  [
    'inconclusive no-checkable-operations',
    `require('schism/observe').operation('write', 'x', 1, () => Promise.reject(new Error('no')))
      .catch(() => {}); ${idle}`,
  ],
  [
    'inconclusive operation-pending',
    `const { operation } = require('schism/observe'); ${idle}
    operation('write', 'x', 1, async () => {})
      .then(() => operation('read', 'x', async () => 1))
      .then(() => operation('write', 'x', 2, () => new Promise(() => {})));`,
    { duration: '500ms' },
  ],
  ['inconclusive named-untested', serve('response.end()'), { client, checks: ['recovery'] }],
  [
    'inconclusive stops-without-faults',
    serve('setTimeout(() => response.writeHead(process.uptime() < 15 ? 200 : 503).end(), 9000)'),
    { client, checks: ['recovery'], duration: '100s' },
  ],
];

export const raft = { protocol: 'raft', cluster_config: { nodes: 3 }, duration: '1s' };
const own = (name: string, text: string) => ({
  programs: { app: { run: file(`${name}.cjs`, text) } },
  duration: '1s',
});
/** Otherwise a search adds faults of its own, and so has other runs than `run` has. */
const ownFaultsOnly = { allowed_faults: [] };
const timeline = (entry: object) => ({ ...raft, ...ownFaultsOnly, faults: [entry] });
const ownRaft = (name: string, state: string, invariant: string) => ({
  ...own(name, state === '' ? idle : raftNode(state)),
  invariants: [`raft/${invariant}`],
  skip: raftProperties.map(({ id }) => id).filter((id) => id !== `raft/${invariant}`),
});
const machine = (name: string, apply: string, clients: number) => ({
  ...raft,
  state_machine: file(
    `${name}.mjs`,
    `export const initial = { n: 0 }, operation = () => ({ type: 'add' });
    export function apply(state) { ${apply} }`,
  ),
  workload: { clients },
});

/** What only a scenario file can express. */
const scenarios: [string, object][] = [
  ['inconclusive max-events', { ...raft, max_events: 3 }],
  ['inconclusive no-byzantine-tolerance', { ...raft, network_assumptions: { byzantine: true } }],
  ['inconclusive fault-hit-nothing', timeline({ at: '1ms', for: '1ms', 'error-reply': 'n1' })],
  ['inconclusive fault-matched-no-node', timeline({ at: '1ms', crash: '{leader}' })],
  [
    'inconclusive fault-condition-unmet',
    timeline({ when: 'leader elected', after: '50s', crash: 'n1' }),
  ],
  [
    'inconclusive no-random-fault',
    { ...raft, ...ownFaultsOnly, random_faults: { kinds: ['crashes'], every: '1h' } },
  ],
  [
    'inconclusive rules-in-test',
    { ...own('saved', idle), test: { file: 'a.test.ts', rules: ['mine'] } },
  ],
  ['inconclusive raft-no-server', ownRaft('server', '', 'election-safety')],
  [
    'inconclusive raft-no-leader',
    ownRaft('leader', "role: 'follower', log: []", 'election-safety'),
  ],
  ['inconclusive raft-no-entry', ownRaft('entry', "role: 'leader', log: []", 'log-matching')],
  [
    'inconclusive raft-no-commit',
    ownRaft('commit', "role: 'leader', log: [{ term: 1 }]", 'state-machine-safety'),
  ],
  [
    'inconclusive raft-liveness-untested',
    { ...ownRaft('live', "role: 'follower', log: []", 'liveness'), ...ownFaultsOnly },
  ],
  [
    'inconclusive no-operation-confirmed',
    {
      ...raft,
      ...ownFaultsOnly,
      workload: { clients: 1, operations: 'register' },
      network_assumptions: { latency_ms: 900 },
    },
  ],
  [
    'inconclusive late-server',
    {
      programs: {
        app: { run: file('late.cjs', `setTimeout(() => { ${serve('process.exit(1)')} }, 4000);`) },
        peer: { run: file('peer.cjs', `require('net').connect(80, 'app').on('error', () => {});`) },
      },
      duration: '1s',
      faults: [{ at: '100ms', pause: 'app', for: '10ms' }],
      ...ownFaultsOnly,
    },
  ],
  ['inconclusive no-command', machine('unused', 'state.n++;', 0)],
  ['inconclusive state-unchanged', machine('constant', 'return 1;', 1)],
];

export const cases = [
  ...programs.map(([expected, text, more], i) => {
    const { ready, ...rest } = more ?? {};
    const app = { run: file(`app-${i}.cjs`, text), ...(ready !== undefined && { ready }) };
    const options = { programs: { app }, duration: '2s', ...rest };
    const rules = ['always', 'sometimes', 'eventually'].flatMap((kind) => {
      const [[title, rule] = []] = Object.entries(more?.[kind] ?? {});
      const source = `export const ${kind} = { ${title}: ${String(rule)} };`;
      return rule === undefined ? [] : [[kind, file(`rules-${i}.mjs`, source)]];
    });
    return {
      expected,
      options,
      scenario: { ...options, ...ownFaultsOnly, ...Object.fromEntries(rules) },
    };
  }),
  ...scenarios.map(([expected, scenario]) => ({ expected, options: null, scenario })),
].map((one, i) => ({
  ...one,
  path: file(
    `case-${i}.yaml`,
    writeYaml({ name: 'a', ...one.scenario })
      .replaceAll(join(folder, '/'), './')
      .replaceAll(folder, '.'),
  ),
}));
