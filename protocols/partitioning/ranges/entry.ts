/** Registers range partitioning for scenarios, with Raft as the directory's protocol. */
import { z } from 'zod';
import { administration } from './administration.ts';
import { boundaryProblems, rangePromises, rangeWarnings } from './entry-promises.ts';
import { raftGroup, type RaftGroup } from './entry-raft.ts';
import { rangeRequests } from './entry-requests.ts';
import { rangePartitioning } from './index.ts';
import { asksOnce } from './invariants/asks-once.ts';
import { rangeInvariants } from './invariants/index.ts';
import { progress } from './invariants/progress.ts';
import { reachable } from './invariants/reachable.ts';
import { rangeMutants } from './mutants.ts';
import { defaultOptions, type RangeOptions } from './options.ts';
import { paperRules, switchedSteps, type AllRules } from './switches.ts';
import { erase, nodeName } from '../../../sim/engine/index.ts';
import { TOLERANCES } from '../../../sim/faults/index.ts';
import type { ClusterFacts, ProtocolEntry, ScriptCommand } from '../../../sim/scenario/index.ts';
import {
  innerProblems,
  innerTimeouts,
  keyOption,
  mutantEntry,
  nodeOption,
} from '../../common/entry.ts';
import { withMutants } from '../../common/index.ts';
import { raftEntry } from '../../raft/entry.ts';

const count = z.int().min(1).max(1_000_000).optional();
const milliseconds = z.number().positive().max(3_600_000).optional();

const optionsSchema = z
  .strictObject({
    directory: z
      .array(nodeOption())
      .min(1)
      .optional()
      .describe(
        'The nodes that replicate the directory, such as [n1, n2, n3]. One node is a single ' +
          'point of failure. Default: the first three.',
      ),
    raft: raftEntry.optionsSchema.optional().describe('The Raft options of the directory.'),
    boundaries: z
      .array(keyOption().min(1))
      .optional()
      .describe('The keys at which the initial ranges are split, such as [k4, k7].'),
    owners: z
      .array(nodeOption())
      .min(1)
      .optional()
      .describe('The owners of the initial ranges, assigned round-robin. Default: all nodes.'),
    balance: z
      .boolean()
      .optional()
      .describe('Whether nodes split, merge and move ranges automatically. Default: false.'),
    balance_ms: milliseconds.describe('How often nodes check their load. Default: 500.'),
    split_operations: count.describe(
      'A range with more operations than this in one interval is split. Default: 30.',
    ),
    split_keys: count.describe('A range with more keys than this is split. Default: 100.'),
    merge_operations: count.describe(
      'Adjacent ranges with fewer operations than this in total are merged. Default: 4.',
    ),
    resend_ms: milliseconds.describe(
      'How long a node waits before it resends an unanswered message.',
    ),
    patience: count.describe('How many times a router resends before it gives up. Default: 20.'),
    search_requests: z
      .enum(['moves', 'all'], { error: 'expected moves or all' })
      .optional()
      .describe(
        'What a search requests besides the operations of clients. moves (default): it moves the ' +
          'first range. all: it also splits, merges and scans ranges, and moves a second one.',
      ),
  })
  .describe('Range partitioning options.');

type Written = z.output<typeof optionsSchema>;

export const rangePartitioningEntry: ProtocolEntry = {
  name: 'range-partitioning',
  description: 'Key ranges that split, merge and move, with a directory replicated by Raft.',
  create(mutants) {
    const rules = withMutants<AllRules>(paperRules, rangeMutants, mutants);
    return erase(rangePartitioning(raftEntry.create([]), rules, switchedSteps(rules)));
  },
  tolerates: TOLERANCES,
  optionsSchema,
  options,
  optionProblems,
  optionWarnings: (written, facts) =>
    rangeWarnings(written, options(written, facts), facts, raftGroupsIn(written, facts)),
  timeouts: (written, facts) => innerTimeouts(raftEntry, raftGroupsIn(written, facts)),
  consistency: 'linearizable',
  promises: (written, facts) =>
    rangePromises(options(written, facts), facts, raftGroupsIn(written, facts), rangeInvariants),
  invariants: rangeInvariants,
  internal: [asksOnce.id],
  unpromised: [reachable, progress],
  operations: 'map',
  mutants: rangeMutants.map((mutant) => mutantEntry('range-partitioning', mutant)),
  searchOptions: (needs) => ({
    // A spare member of the directory is outside its Raft, and so never knows a leader.
    ...(needs.includes('spare') ? { raft: { members: ['n2'] } } : { directory: ['n1'] }),
    boundaries: ['k5'],
    resend_ms: 20,
    ...(needs.includes('split') && { search_requests: 'all' }),
  }),
  searchRequests: rangeRequests,
  requestProblem,
};

function options(
  writtenOptions: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
): RangeOptions {
  const written: Written = optionsSchema.parse(writtenOptions);
  const { nodes, latencyMs, syncMs, deduplicate, dedupWindowMs } = facts;
  const answerMs = 2 * (latencyMs + syncMs);
  const names = Array.from({ length: Math.min(3, nodes) }, (_, i) => nodeName(i));
  const directory = Object.freeze(written.directory ?? names);
  return Object.freeze({
    directory,
    inner: raftEntry.options(written.raft ?? {}, { ...facts, nodes: directory.length }, []),
    boundaries: Object.freeze(written.boundaries ?? []),
    owners: written.owners === undefined ? null : Object.freeze(written.owners),
    balance: written.balance ?? defaultOptions.balance,
    balanceMs: written.balance_ms ?? defaultOptions.balanceMs,
    splitOperations: written.split_operations ?? defaultOptions.splitOperations,
    splitKeys: written.split_keys ?? defaultOptions.splitKeys,
    mergeOperations: written.merge_operations ?? defaultOptions.mergeOperations,
    resendMs: written.resend_ms ?? Math.max(defaultOptions.resendMs, Math.ceil(3 * answerMs)),
    patience: written.patience ?? defaultOptions.patience,
    deduplicate,
    dedupWindowMs,
  });
}

function raftGroupsIn(
  written: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
): RaftGroup[] {
  return [raftGroup(options(written, facts).directory, written, facts)];
}

function optionProblems(writtenOptions: Readonly<Record<string, unknown>>, nodes: number) {
  const written: Written = optionsSchema.parse(writtenOptions);
  const names = Array.from({ length: nodes }, (_, i) => nodeName(i));
  const strangers = (['directory', 'owners'] as const).flatMap((option) =>
    (written[option] ?? [])
      .filter((name) => !names.includes(name))
      .map((name) => ({ option, message: `expected one of n1 to n${nodes}, found "${name}"` })),
  );
  return [
    ...strangers,
    ...boundaryProblems(written.boundaries ?? [], written.owners ?? names),
    ...innerProblems(raftEntry, written.raft ?? {}, nodes),
  ];
}

/** Checks an administrative request for missing fields and unknown nodes. */
function requestProblem(command: ScriptCommand, nodes: readonly string[]): string | null {
  const fields = administration.get(command.type);
  if (fields === undefined) return null;
  for (const field of fields) {
    if (command[field] === undefined) return `${command.type} needs ${fields.join(' and ')}`;
  }
  const { to } = command;
  if (to !== undefined && !nodes.includes(String(to))) return `there is no node ${String(to)}`;
  return null;
}
