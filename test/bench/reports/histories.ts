/** Stores that report no state, so only their history fails: under Maelstrom, and over sockets. */
import { join, relative } from 'node:path';
import type { Edit } from '../../../sim/scenario/index.ts';
import type { Pair } from './pair.ts';
import { edited, failScenario } from './scenario.ts';
import { copyWrong } from './strip.ts';

const SOURCES = join(import.meta.dirname, 'programs');
const FILES = ['node', 'arguments', 'server', 'adapter'].map((name) => `stores/${name}.mjs`);

interface Mistake extends Pick<Pair, 'name' | 'cause' | 'reads'> {
  readonly store: 'raft' | 'quorum' | 'sequencer';
  /** Between servers over sockets. Default: UDP, since most mistakes need a lost message. */
  readonly transport?: 'tcp' | 'udp';
}

/** Three clients take turns on four keys, and two of five requests write. */
const REQUESTS = Array.from({ length: 56 }, (_, i) => ({
  at: `${450 + 60 * i}ms`,
  client: 1 + (i % 3),
  body: i % 5 < 2 ? { type: 'write', key: i % 4, value: 1 + i } : { type: 'read', key: i % 4 },
}));

/** Each server is cut off from the others in turn. */
const faultsOf = (servers: readonly string[]) =>
  servers.map((server, i) => ({
    at: `${700 + 900 * i}ms`,
    for: '700ms',
    partition: [[server], servers.filter((other) => other !== server)],
  }));

const underMaelstrom = ({ store }: Mistake) => ({
  maelstrom: {
    bin: './stores/node.mjs',
    args: [`STORE=${store}`],
    workload: 'lin-kv',
    node_count: 3,
    time_limit: '4s',
    latency: 10,
    operations: REQUESTS.map((one) => ({ ...one, client: `c${one.client}` })),
  },
  faults: faultsOf(['n0', 'n1', 'n2']),
});

function overSockets({ store, transport = 'udp' }: Mistake) {
  const env = { STORE: store, TRANSPORT: transport };
  return {
    programs: { db: { run: './stores/server.mjs', count: 3, env } },
    workload: { kind: 'register', adapter: './stores/adapter.mjs', cas: false, requests: REQUESTS },
    faults: faultsOf(['db-1', 'db-2', 'db-3']),
    duration: '4s',
    recovery_time: '3s',
  };
}

type Env = Readonly<Record<string, string>>;

const sourceOf = (file: string) => relative('.', join(SOURCES, 'stores', file));

const switchedNode = (env: Env): Edit[] => [
  { path: ['maelstrom', 'bin'], value: sourceOf('node.mjs') },
  { path: ['maelstrom', 'args'], value: Object.entries(env).map((entry) => entry.join('=')) },
];

const switchedServer = (env: Env): Edit[] => [
  { path: ['programs', 'db', 'run'], value: sourceOf('server.mjs') },
  ...Object.entries(env).map(([name, value]) => ({ path: ['programs', 'db', 'env', name], value })),
];

const FORMS = [
  { form: 'maelstrom', of: underMaelstrom, switched: switchedNode },
  { form: 'sockets', of: overSockets, switched: switchedServer },
];

function pairsOf(set: Pair['set'], mistake: Mistake): Pair[] {
  const { name, cause, reads, store } = mistake;
  return FORMS.map(({ form, of, switched }) => ({
    name: `${form}-${name}`,
    set,
    cause,
    reads,
    seconds: 5,
    writeWrong: (folder) => copyWrong(FILES, SOURCES, folder, name),
    fail: (_folder, seconds) => failScenario({ name: 'a store', ...of(mistake) }, 1, seconds),
    opened: (_folder, text) => edited(text, []),
    switched: async (told) => (ms) =>
      edited(told, switched({ STORE: store, MISTAKE: name, FIXED_FROM: String(ms) })),
  }));
}

const tuned: readonly Mistake[] = [
  {
    name: 'shorter-log-wins',
    transport: 'tcp',
    store: 'raft',
    cause: 'A voter compares the last terms of the logs, but not their lengths.',
    reads: ['lastIndex'],
  },
  {
    name: 'previous-term-unchecked',
    store: 'raft',
    cause: 'A follower checks that it has the previous entry, but not its term.',
    reads: ['prev', 'prevTerm'],
  },
  {
    name: 'commits-before-check',
    store: 'raft',
    cause: 'A follower takes the commit index from a message that it then refuses.',
    reads: ['commit'],
  },
  {
    name: 'own-copy-ignored',
    store: 'quorum',
    cause: 'A server takes the first reply, although its own copy is newer.',
    reads: ['version'],
  },
  {
    name: 'own-version-raised',
    store: 'quorum',
    cause: 'A writer raises its own version, and not the highest of the majority.',
    reads: ['version'],
  },
];

const untuned: readonly Mistake[] = [
  {
    name: 'refused-vote-counts',
    transport: 'tcp',
    store: 'raft',
    cause: 'A candidate counts a vote that was refused.',
    reads: ['granted'],
  },
  {
    name: 'longer-log-wins',
    store: 'raft',
    cause: 'A voter compares the lengths of the logs, but not their last terms.',
    reads: ['lastIndex', 'lastTerm'],
  },
  {
    name: 'conflict-kept',
    store: 'raft',
    cause: 'A follower gives a conflicting entry the new term, but keeps its command.',
    reads: ['prev', 'entries'],
  },
  {
    name: 'gap-skipped',
    store: 'sequencer',
    cause: 'A server applies an operation although it has missed earlier ones.',
    reads: ['upTo'],
  },
  {
    name: 'repair-reversed',
    store: 'sequencer',
    cause: 'The sequencer sends missed operations with the newest first.',
    reads: ['applied'],
  },
];

export const histories = [
  ...tuned.flatMap((mistake) => pairsOf('histories', mistake)),
  ...untuned.flatMap((mistake) => pairsOf('further-histories', mistake)),
];
