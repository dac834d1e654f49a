/** Raft's options as a scenario writes them, and how they become those of `options.ts`. */
import { z } from 'zod';
import { merged } from '../../sim/engine/index.ts';
import type { ClusterFacts } from '../../sim/scenario/index.ts';
import { nodeOption } from '../common/entry.ts';
import { raftMutants } from './mutants/index.ts';
import { clockBoundMsFor, heartbeatMsFor, scaledOptions, type RaftOptions } from './options.ts';

const count = (least: number) => z.int().min(least).max(1_000_000_000).optional();
const milliseconds = z.number().min(0).max(3_600_000).optional();

export const optionsSchema = z
  .strictObject({
    members: z
      .array(nodeOption())
      .min(1)
      .optional()
      .describe(
        'The initial members, such as [n1, n2, n3]. Other nodes stay idle until a ' +
          'change-membership request adds them. Default: all nodes.',
      ),
    priorities: z
      .record(nodeOption(), z.int().min(0).max(1000))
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

export type Written = z.output<typeof optionsSchema>;

/** Each option comes from the scenario, else from the mutants, else from the cluster's facts. */
export function resolvedOptions(
  writtenOptions: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
  mutants: readonly string[] = [],
): RaftOptions {
  const written: Written = optionsSchema.parse(writtenOptions);
  const needed = raftMutants.filter(({ id }) => mutants.includes(id)).map((m) => m.options ?? {});
  const { nodes, latencyMs, syncMs, deduplicate, dedupWindowMs } = facts;
  const [electionTimeoutMinMs, electionTimeoutMaxMs] = written.election_timeout_ms ?? [];
  const heartbeatMs =
    electionTimeoutMinMs === undefined ? undefined : heartbeatMsFor(electionTimeoutMinMs);
  const chosen = Object.assign(
    {},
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
  ) as Partial<RaftOptions>;
  const all = merged(scaledOptions(nodes, latencyMs, syncMs), { deduplicate, dedupWindowMs });
  // Only a lease uses the bound, and every recorded state would show another value.
  if (chosen.reads === 'lease' && electionTimeoutMinMs !== undefined) {
    Object.assign(all, { clockBoundMs: clockBoundMsFor(electionTimeoutMinMs) });
  }
  // Freezing lets all servers and incarnations share the cached result of `sparse`.
  return Object.freeze(Object.assign(all, chosen));
}

function defined(fields: { readonly [name: string]: unknown }): object {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}
