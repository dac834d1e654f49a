/** Registers Raft for scenarios: its options, invariants and mutants. */
import { z } from 'zod';
import { countingWarnings } from './invariants/counting.ts';
import { internal, raftInvariants } from './invariants/index.ts';
import { administrationProblem } from './membership/administration.ts';
import { Log } from '../common/index.ts';
import { mutantEntry } from '../common/entry.ts';
import type { Entry } from './messages.ts';
import { mutatedRaft, raftMutants } from './mutants/index.ts';
import { scaledOptions, type RaftOptions } from './options.ts';
import { erase, merged, nodeName } from '../../sim/engine/index.ts';
import type {
  ClusterFacts,
  InitialNode,
  ProtocolEntry,
  ScriptCommand,
} from '../../sim/scenario/index.ts';
import { raftModelChecking } from './entry-exhaustive-search.ts';

const count = (least: number) => z.int().min(least).max(1_000_000_000).optional();
const milliseconds = z.number().min(0).max(3_600_000).optional();

const optionsSchema = z
  .strictObject({
    members: z
      .array(z.string())
      .min(1)
      .optional()
      .describe(
        'The initial members, such as [n1, n2, n3]. Other nodes stay idle until a ' +
          'change-membership request adds them. Default: all nodes.',
      ),
    priorities: z
      .record(z.string(), z.int().min(0).max(1000))
      .optional()
      .describe(
        'Election priorities, such as { n1: 2, n2: 1 }. Unlisted servers have 0. If logs are ' +
          'equal, a server does not vote for a candidate of lower priority. Default: all equal.',
      ),
    election_timeout_ms: z
      .tuple([z.number().min(0).max(3_600_000), z.number().min(0).max(3_600_000)], {
        error: 'expected a minimum and a maximum, such as [150, 300]',
      })
      .refine(([least, most]) => least <= most, { error: 'expected the smaller number first' })
      .optional()
      .describe(
        'The range of the random election timeout, in milliseconds (§9.3: 150 to 300). ' +
          'Default: that range, scaled up as the latency requires.',
      ),
    heartbeat_ms: z
      .number()
      .positive()
      .max(3_600_000)
      .optional()
      .describe(
        'The heartbeat interval in milliseconds. Default: a third of the minimum election timeout.',
      ),
    pre_vote: z
      .boolean()
      .optional()
      .describe(
        'Collect pre-votes before starting a new term (dissertation §9.6). Default: false.',
      ),
    check_quorum: z
      .boolean()
      .optional()
      .describe('A leader that does not hear from a majority steps down (§6.2). Default: false.'),
    max_entries: count(1).describe(
      'The maximum number of entries in one AppendEntries. Default: 64.',
    ),
    max_inflight: count(0).describe(
      'The maximum number of messages with entries in flight to one follower. The leader ' +
        'probes the follower first. Default: 0 (no flow control).',
    ),
    max_inflight_bytes: count(0).describe(
      'The maximum size of the commands in flight to one follower, in characters. Default: 0 ' +
        '(no limit).',
    ),
    max_uncommitted_bytes: count(0).describe(
      'A leader stops accepting requests when its uncommitted commands reach this size, in ' +
        'characters. Default: 0 (no limit).',
    ),
    reads: z
      .enum(['log', 'read-index', 'lease', 'follower', 'local'])
      .optional()
      .describe(
        'How a get is answered. log (default): through the log. read-index: by the leader, ' +
          'after a majority confirms its leadership (§6.4). lease: by the leader, while its ' +
          'lease is valid (§6.4.1). follower: by any server, after it gets a read index from the ' +
          'leader. local (unsafe): by any server that believes it is the leader, from its own ' +
          'state.',
      ),
    clock_bound_ms: milliseconds.describe(
      'The maximum clock drift during one minimum election timeout. Leases are shortened by ' +
        'this amount. Default: a fifth of that timeout.',
    ),
    batch_ms: milliseconds.describe('How long a leader waits to batch requests. Default: 0.'),
    async_storage: z
      .boolean()
      .optional()
      .describe(
        'A follower keeps processing messages during disk writes, and acknowledges entries as ' +
          'they become durable (etcd/raft). Default: false.',
      ),
    apply_ms: milliseconds.describe(
      'Apply committed entries in a separate event, at most this much later. Default: 0 ' +
        '(immediately).',
    ),
    snapshot_threshold: count(0).describe(
      'Take a snapshot after this many applied entries (§7); 0 means never. Default: 1000.',
    ),
    trailing_entries: count(0).describe(
      'How many applied entries stay in the log after a snapshot. Default: 0.',
    ),
    snapshot_chunk: count(1).describe(
      'The size of a snapshot chunk, in characters. Default: 4096.',
    ),
  })
  .describe('Raft options.');

type Written = z.output<typeof optionsSchema>;

export const raftEntry: ProtocolEntry = {
  name: 'raft',
  description: 'A replicated log with a strong leader that tolerates crashes (Ongaro, Ousterhout).',
  create: (mutants) => ({ ...erase(mutatedRaft(mutants)), isBuiltIn: true }),
  optionsSchema,
  options,
  // One entry per message and early snapshots expose bugs in fewer events. Snapshots are chunked
  // only for mutants that need it, because each chunk costs a round trip.
  searchOptions: (needs) => ({
    max_entries: 1,
    snapshot_threshold: needs.includes('snapshot') ? 1 : 0,
    ...(needs.includes('pieces') ? { snapshot_chunk: 60 } : {}),
  }),
  consistency: 'linearizable',
  weakenedBy: ['reads'],
  invariants: [...raftInvariants, ...countingWarnings],
  promisesProgress: true,
  internal: internal.map(({ id }) => id),
  mutants: raftMutants.map((mutant) => mutantEntry('raft', mutant, mutant.options)),
  initialDurable,
  optionProblems,
  searchRequests,
  exhaustion: raftModelChecking,
  requestProblem: administrationProblem,
};

function options(
  writtenOptions: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
  mutants: readonly string[],
): RaftOptions {
  const written: Written = optionsSchema.parse(writtenOptions);
  const needed = raftMutants.filter(({ id }) => mutants.includes(id)).map((m) => m.options ?? {});
  const { nodes, latencyMs, syncMs, deduplicate, dedupWindowMs } = facts;
  const [electionTimeoutMinMs, electionTimeoutMaxMs] = written.election_timeout_ms ?? [];
  const heartbeatMs = electionTimeoutMinMs && Math.max(1, Math.floor(electionTimeoutMinMs / 3));
  const all = Object.assign(
    merged(scaledOptions(nodes, latencyMs, syncMs), { deduplicate, dedupWindowMs }),
    ...needed,
    defined({
      members: written.members && Object.freeze(written.members),
      priorities: written.priorities && Object.freeze(written.priorities),
      electionTimeoutMinMs,
      electionTimeoutMaxMs,
      heartbeatMs: written.heartbeat_ms ?? heartbeatMs,
      reads: written.reads,
      clockBoundMs: written.clock_bound_ms,
      preVote: written.pre_vote,
      checkQuorum: written.check_quorum,
      maxEntriesPerAppend: written.max_entries,
      maxInflight: written.max_inflight,
      maxInflightBytes: written.max_inflight_bytes,
      maxUncommittedBytes: written.max_uncommitted_bytes,
      batchMs: written.batch_ms,
      asyncStorage: written.async_storage,
      applyMs: written.apply_ms,
      snapshotThreshold: written.snapshot_threshold,
      trailingEntries: written.trailing_entries,
      snapshotChunkSize: written.snapshot_chunk,
    }),
  ) as RaftOptions;
  // Freezing lets all servers and incarnations share the cached result of `sparse`.
  return Object.freeze(all);
}

function optionProblems(writtenOptions: Readonly<Record<string, unknown>>, count: number) {
  const written: Written = optionsSchema.parse(writtenOptions);
  const { members = [], priorities = {}, clock_bound_ms: boundMs = 0 } = written;
  const [leastMs = Infinity] = written.election_timeout_ms ?? [];
  const nodes = Array.from({ length: count }, (_, i) => nodeName(i));
  const problem = (option: string, name: string) =>
    nodes.includes(name) ? [] : [{ option, message: `there is no node ${name}` }];
  const endless =
    `expected less than the minimum election timeout (${leastMs}), or leases would have no ` +
    'duration';
  const twice = members.filter((name, i) => members.indexOf(name) < i);
  return [
    ...members.flatMap((name) => problem('members', name)),
    ...Object.keys(priorities).flatMap((name) => problem('priorities', name)),
    ...(boundMs >= leastMs ? [{ option: 'clock_bound_ms', message: endless }] : []),
    ...twice.map((name) => ({ option: 'members', message: `${name} is listed twice` })),
  ];
}

/** The requests that the mutants need, plus all kinds of membership change if nodes are idle. */
function searchRequests(
  writtenOptions: Readonly<Record<string, unknown>>,
  nodes: readonly string[],
  mutants: readonly string[],
): readonly ScriptCommand[] {
  const wanted = raftMutants.filter(({ id }) => mutants.includes(id));
  const asked = wanted.flatMap(({ requests = [] }) => requests);
  const { members }: Written = optionsSchema.parse(writtenOptions);
  if (members === undefined) return asked;
  const type = 'change-membership';
  const waiting = nodes.filter((node) => !members.includes(node));
  const [first = ''] = members;
  return [
    ...asked,
    ...members.map((node) => ({ type, remove: node })),
    ...waiting.map((node) => ({ type, add: node })),
    ...waiting.map((node) => ({ type, learn: node })),
    { type, add: [first, ...waiting].join(','), remove: members.slice(1).join(',') },
    { type: 'transfer-leadership', to: first },
  ];
}

function initialDurable({ term, votedFor, log }: InitialNode): object {
  const entries = log.map(({ term: entryTerm, command }, i): Entry => {
    if (command === null) return { term: entryTerm, request: null };
    // No client sent this entry. Index and term give it an id that is the same on every server.
    return {
      term: entryTerm,
      request: { client: `initial-${entryTerm}`, sequence: i + 1, command, stamp: 0 },
    };
  });
  return { currentTerm: term, votedFor, log: new Log(entries), snapshot: null };
}

function defined(fields: { readonly [name: string]: unknown }): object {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}
