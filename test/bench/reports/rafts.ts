/** Mistakes in a Raft for Node, which runs over UDP, TCP or HTTP. */
import { join, relative } from 'node:path';
import type { Pair } from './pair.ts';
import { edited, failScenario } from './scenario.ts';
import { copyWrong } from './strip.ts';

const SOURCES = join(import.meta.dirname, 'programs/raft');

export interface RaftPair extends Pick<Pair, 'name' | 'cause' | 'reads'> {
  readonly transport: 'udp' | 'tcp' | 'http';
  /** A timeline, or the kinds of faults that a search draws. */
  readonly faults: object;
  /** The mean latency of a slow network, on which it varies from zero to twice as much. */
  readonly latencyMs?: number;
  readonly seed: number;
}

export function raftPair(set: Pair['set'], pair: RaftPair): Pair {
  const { transport, faults, latencyMs, seed, ...about } = pair;
  const env = { TRANSPORT: transport, SERVERS: 'raft-1,raft-2,raft-3' };
  const scenario = {
    name: 'a Raft',
    programs: {
      raft: { run: './server.mjs', count: 3, env },
      client: { run: './client.mjs', env: { ...env } },
    },
    faults,
    ...(Array.isArray(faults) && {
      allowed_faults: { kill: ['raft'], partition: true, delay: true, pause: true },
    }),
    ...(latencyMs && { network_assumptions: { latency_ms: latencyMs, spread: 1 } }),
    duration: '5s',
  };
  return {
    ...about,
    set,
    seconds: 10,
    writeWrong: (folder) => copyWrong(['server.mjs', 'client.mjs'], SOURCES, folder, pair.name),
    fail: (_folder, seconds) => failScenario(scenario, seed, seconds),
    opened: (_folder, text) => edited(text, []),
    switched: async (told) => (ms) =>
      edited(told, [
        { path: ['programs', 'raft', 'run'], value: relative('.', join(SOURCES, 'server.mjs')) },
        { path: ['programs', 'raft', 'env', 'MISTAKE'], value: pair.name },
        { path: ['programs', 'raft', 'env', 'FIXED_FROM'], value: String(ms) },
      ]),
  };
}

/** The others start late, so that raft-1 is the first candidate. */
export const FIRST_LEADS = { at: '0ms', kill: ['raft-2', 'raft-3'], for: '150ms' };

/** raft-1 collects entries alone. The others commit without it, and then it meets one of them. */
export const DIVERGED = [
  { at: '600ms', kill: ['raft-2', 'raft-3'], for: '1400ms' },
  { at: '2000ms', kill: 'raft-1', for: '1100ms' },
  { at: '3100ms', kill: '{leader}' },
];

const long: readonly RaftPair[] = [
  {
    name: 'raft-figure-8',
    cause: 'A leader commits an entry of an earlier term by counting its copies.',
    reads: ['success', 'matchIndex'],
    transport: 'udp',
    faults: [
      { at: '700ms', kill: ['raft-2', 'raft-3'], for: '600ms' },
      { at: '1300ms', kill: 'raft-1', for: '1300ms' },
      { at: '1250ms', isolate: 'client', for: '700ms' },
      { at: '1950ms', kill: 'raft-3', for: '650ms' },
      { at: '2550ms', isolate: 'client', for: '2400ms' },
      { at: '2600ms', kill: 'raft-2', for: '1200ms' },
      { at: '3800ms', kill: 'raft-1' },
    ],
    seed: 36,
  },
  {
    name: 'raft-stale-vote',
    cause: 'A candidate counts a vote that was granted in an earlier term.',
    reads: ['term', 'voteGranted'],
    transport: 'udp',
    faults: [
      FIRST_LEADS,
      { at: '160ms', pause: ['raft-2', 'raft-3'], for: '250ms' },
      { at: '400ms', delay: { median: '1800ms', between: 'raft-1' }, for: '50ms' },
      { at: '450ms', isolate: 'raft-1' },
    ],
    seed: 1,
  },
  {
    name: 'raft-match-is-own-length',
    cause: 'On a successful reply, the leader sets matchIndex to the length of its own log.',
    reads: ['success', 'matchIndex'],
    transport: 'tcp',
    faults: { kill: ['raft'], partition: true },
    latencyMs: 60,
    seed: 3,
  },
  {
    name: 'raft-longer-log-wins',
    cause: 'A voter compares only the lengths of the logs, and not their last terms.',
    reads: ['lastLogIndex', 'lastLogTerm'],
    transport: 'tcp',
    faults: DIVERGED,
    seed: 4,
  },
  {
    name: 'raft-truncates-always',
    cause: 'A follower cuts its log at every AppendEntries, so a late one removes newer entries.',
    reads: ['prevLogIndex', 'entries'],
    transport: 'http',
    faults: { delay: true, partition: true },
    latencyMs: 30,
    seed: 2,
  },
  {
    name: 'raft-previous-term-unchecked',
    cause: 'A follower checks that it has an entry at prevLogIndex, but not the term of it.',
    reads: ['prevLogIndex', 'prevLogTerm'],
    transport: 'http',
    faults: [FIRST_LEADS, ...DIVERGED],
    seed: 1,
  },
];

export const rafts = long.map((pair) => raftPair('long', pair));
