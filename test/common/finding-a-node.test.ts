/** A client finds a node that serves it, whatever the others answer and however it retries. */
import { expect, test } from 'vitest';
import { defaultClient, defaultRetry } from '../../protocols/common/index.ts';
import { stayingClient } from '../../protocols/raft/mutants/staying-client.ts';
import type { RetryConfig } from '../../protocols/common/index.ts';
import type { ClientEffects, ClientProtocol, Response } from '../../sim/engine/index.ts';
import { historyOf as recordedIn, type ClientHistory } from '../../sim/history/index.ts';
import { cautiousClient } from '../../sim/classes/client.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';
import { defaultClientOptions } from '../helpers/workloads.ts';

/** What a node does with a request: `ok`, `silent`, `refuses`, or the node that it names. */
type Answer = string;

function responseOf(answer: Answer): Response {
  if (answer === 'ok') return { type: 'ok', value: null };
  return { type: 'error', code: 'LEADER_NOT_FOUND', ...(answer !== 'refuses' && { hint: answer }) };
}

/** Whether a client that begins at n1 is served within `most` attempts. */
function isServed<State extends { request: unknown }>(
  client: ClientProtocol<State>,
  answers: readonly Answer[],
  retry: Partial<RetryConfig>,
  most: number,
): boolean {
  const nodes = answers.map((_, i) => `n${i + 1}`);
  const seen = { attempts: 0, asked: '', timer: '', isOk: false };
  const effects = {
    nodes,
    now: () => 0,
    choose: () => 0,
    send: (to: string) => Object.assign(seen, { asked: to, attempts: seen.attempts + 1 }),
    complete: ({ type }: { type: string }) => (seen.isOk = type === 'ok'),
    setTimer: (name: string) => (seen.timer = name),
    cancelTimer() {},
  } as unknown as ClientEffects;
  const options = { ...defaultClientOptions, retry: { ...defaultRetry, ...retry } };
  const state = client.start(options, effects);
  let sequence = 0;
  while (!seen.isOk && seen.attempts <= most) {
    const answer = answers[nodes.indexOf(seen.asked)] ?? 'silent';
    if (state.request === null) {
      const request = { client: 'c1', sequence: ++sequence, attempt: 1, command: { type: 'put' } };
      client.onOperation(state, request, effects);
    } else if (seen.timer === 'retry' || answer === 'silent') {
      client.onTimer(state, seen.timer, effects);
    } else client.onResponse(state, seen.asked, sequence, responseOf(answer), effects);
  }
  return seen.isOk;
}

/** All clusters in which one node serves, and each other one answers in any fixed way. */
function clustersOf(size: number, kinds: readonly Answer[]): Answer[][] {
  let all: Answer[][] = [[]];
  for (let i = 0; i < size; i++) all = all.flatMap((some) => kinds.map((one) => [...some, one]));
  return all.filter((answers) => answers.filter((one) => one === 'ok').length === 1);
}

const RETRIES: Partial<RetryConfig>[] = [
  {},
  { maxAttempts: 1 },
  { maxAttempts: 2 },
  { retryOn: ['LEADER_NOT_FOUND'] },
  { retryOn: ['TIMEOUT'] },
  { abortOn: ['TIMEOUT', 'LEADER_NOT_FOUND'] },
];

test.each(RETRIES)('with %j, it finds the one node of five that serves', (retry) => {
  const clusters = clustersOf(5, ['ok', 'silent', 'refuses', 'n1', 'n2', 'n3', 'n4']);
  const missed = (client: typeof defaultClient) =>
    clusters.filter((answers) => !isServed(client, answers, retry, 20));
  expect(missed(defaultClient)).toEqual([]);
  expect(missed(stayingClient)).not.toEqual([]);
});

test.each([true, false])('so does the client of a class (with roles: %s)', (hasRoles) => {
  const clusters = [4, 5].flatMap((size) => clustersOf(size, ['ok', 'silent', 'refuses']));
  const client = cautiousClient(hasRoles);
  const missed = (one: typeof client) =>
    RETRIES.flatMap((retry) => clusters.filter((answers) => !isServed(one, answers, retry, 25)));
  expect(missed(client)).toEqual([]);
});

function historyOf(fields: object, retry: object): ClientHistory {
  const text = JSON.stringify({ name: 'a client looks for a node', ...fields, retry });
  return recordedIn(runText(text, '1'));
}

/** The clients that have a write confirmed in the last two of eight seconds. */
function servedIn(fields: object, retry: object): number {
  const late = historyOf({ duration: '8s', ...fields }, retry).filter(
    ({ outcome, completedAt }) => outcome === 'ok' && (completedAt ?? 0) > 6_000_000,
  );
  return new Set(late.map(({ client }) => client)).size;
}

const WRITES = { kind: 'register', reads: 0, cas: 0 };
const ONE_CLIENT = { clients: 1, operations: WRITES };
const STEADY = { clients: 3, operations: WRITES, arrivals: { kind: 'fixed-rate', per_second: 60 } };
const CUT_OFF = ['expire n1 election', 'run 500ms', 'partition n1 n2 | n3 n4 n5'];
const ONE_ATTEMPT = { max_attempts: 1, attempt_timeout_ms: 200 };
const FILLING = ['a', 'b', 'c'].map((key) => `request n1 put ${key} 1`);

slow.each([
  ['raft', {}, CUT_OFF, ONE_ATTEMPT],
  ['multi-paxos', {}, CUT_OFF, ONE_ATTEMPT],
  ['raft', { max_uncommitted_bytes: 100 }, [...CUT_OFF, ...FILLING], {}],
  [
    'multi-paxos',
    { acceptors: ['n1', 'n3', 'n4', 'n5'] },
    [...CUT_OFF, 'crash n1', 'restart n1'],
    {},
  ],
])(
  'in %s with %j, clients leave a former leader and its follower',
  (protocol, options, schedule, retry) => {
    const fields = { protocol, options, schedule, cluster_config: { nodes: 5 } };
    expect(servedIn({ ...fields, workload: ONE_CLIENT }, retry)).toBe(1);
    expect(servedIn({ ...fields, workload: STEADY }, retry)).toBe(3);
  },
);

slow.each([
  ['raft', {}, ['expire n1 election', 'run 500ms', 'crash n1 n2']],
  ['multi-paxos', {}, ['expire n1 election', 'run 500ms', 'crash n1 n2']],
  ['replication', { wait_for: 2 }, ['run 500ms', 'crash n1 n2']],
  ['chain-replication', {}, ['run 500ms', 'crash n1 n2']],
])('in %s, clients that retry no timeout leave two dead nodes', (protocol, options, schedule) => {
  const fields = { protocol, options, schedule, cluster_config: { nodes: 5 }, workload: STEADY };
  for (const retry_on of [['LEADER_NOT_FOUND'], ['QUORUM_UNREACHABLE']]) {
    const retry = { retry_on, attempt_timeout_ms: 200 };
    expect(servedIn(fields, retry)).toBe(3);
  }
});

test.each([
  [0, 'fail'],
  [0.2, 'info'],
])("with %d duplicates, the error of a chain's tail ends an update as %s", (duplicate, outcome) => {
  const fields = {
    protocol: 'chain-replication',
    cluster_config: { nodes: 4 },
    network_assumptions: { duplicate },
    workload: { clients: 1, limit: 4, operations: { kind: 'counter', keys: 1, reads: 0 } },
    duration: '1s',
    faults: [{ at: '0ms', request: { node: 'n1', type: 'put', key: 'k1', value: 'text' } }],
  };
  const updates = historyOf(fields, {}).filter(({ input }) => input.type === 'add');
  expect(updates.map((one) => [one.outcome, one.error])).toEqual(
    Array.from({ length: 4 }, () => [outcome, 'PERMANENT_FAILURE']),
  );
});
