/** Mistakes in a Raft for Node, which runs over UDP, TCP or HTTP. */
import { join } from 'node:path';
import type { Faults } from '../../../sim/simulate/index.ts';
import type { Pair } from './pair.ts';
import { simulatedPair } from './simulated.ts';

interface RaftPair extends Pick<Pair, 'name' | 'cause' | 'reads'> {
  readonly transport: 'udp' | 'tcp' | 'http';
  readonly servers?: number;
  readonly faults: Faults;
  readonly seed: number;
}

function raftPair(set: Pair['set'], pair: RaftPair): Pair {
  const { transport, servers = 3, faults, seed, ...about } = pair;
  const names = Array.from({ length: servers }, (_, i) => `raft-${i + 1}`);
  const env = { TRANSPORT: transport, SERVERS: names.join() };
  const programs = {
    raft: { run: './server.mjs', count: servers, env },
    client: { run: './client.mjs', env },
  };
  return simulatedPair({
    ...about,
    set,
    sources: join(import.meta.dirname, 'programs/raft'),
    test: { programs, faults, seed, duration: '4s' },
  });
}

const long: readonly RaftPair[] = [
  {
    name: 'raft-figure-8',
    cause: 'A leader commits an entry of an earlier term by counting its copies.',
    reads: ['success', 'matchIndex'],
    transport: 'udp',
    faults: { kill: ['raft'], partition: true },
    seed: 1,
  },
  {
    name: 'raft-stale-vote',
    cause: 'A candidate counts a vote that was granted in an earlier term.',
    reads: ['term', 'voteGranted'],
    transport: 'udp',
    faults: { delay: true, pause: ['raft'] },
    seed: 1,
  },
  {
    name: 'raft-match-is-own-length',
    cause: 'On a successful reply, the leader sets matchIndex to the length of its own log.',
    reads: ['success', 'matchIndex'],
    transport: 'tcp',
    faults: { kill: ['raft'], partition: true },
    seed: 1,
  },
  {
    name: 'raft-longer-log-wins',
    cause: 'A voter compares only the lengths of the logs, and not their last terms.',
    reads: ['lastLogIndex', 'lastLogTerm'],
    transport: 'tcp',
    faults: { kill: ['raft'], partition: true },
    seed: 1,
  },
  {
    name: 'raft-truncates-always',
    cause: 'A follower cuts its log at every AppendEntries, so a late one removes newer entries.',
    reads: ['prevLogIndex', 'entries'],
    transport: 'http',
    faults: { delay: true, partition: true },
    seed: 1,
  },
  {
    name: 'raft-previous-term-unchecked',
    cause: 'A follower checks that it has an entry at prevLogIndex, but not the term of it.',
    reads: ['prevLogIndex', 'prevLogTerm'],
    transport: 'http',
    faults: { kill: ['raft'], partition: true },
    seed: 1,
  },
];

export const rafts = long.map((pair) => raftPair('long', pair));
