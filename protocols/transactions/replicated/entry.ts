/** Registers two-phase commit over Raft groups for scenarios. */
import { z } from 'zod';
import { answerIsCommitted } from '../invariants/answer-is-committed.ts';
import { oneFate } from '../invariants/one-fate.ts';
import { votesLast } from '../invariants/votes-last.ts';
import { raft } from '../../raft/index.ts';
import { mutatedReplicated, replicatedMutants } from './mutants.ts';
import type { ReplicatedOptions } from './state.ts';
import { erase, nodeName, type Plain } from '../../../sim/engine/index.ts';
import type { ClusterFacts, ProtocolEntry } from '../../../sim/scenario/index.ts';
import { innerProblems, mutantEntry } from '../../common/entry.ts';
import { raftEntry } from '../../raft/entry.ts';

const optionsSchema = z
  .strictObject({
    groups: z
      .record(z.string(), z.array(z.string()).min(1))
      .optional()
      .describe(
        'The shards, each a Raft group: { g1: [n1, n2, n3], g2: [n3, n4, n5] }. Default: two ' +
          'groups of all nodes.',
      ),
    placement: z
      .record(z.string(), z.string())
      .optional()
      .describe('Explicit key placement, such as { x: g1 }. Other keys are placed by hash.'),
    raft: raftEntry.optionsSchema.optional().describe('The Raft options of the groups.'),
    patience: z
      .int()
      .min(0)
      .max(1000)
      .optional()
      .describe(
        'How often a transaction runs into a lock before it aborts the holder. Default: 5.',
      ),
    attempts: z
      .int()
      .min(1)
      .max(1_000_000)
      .optional()
      .describe('The number of attempts before the client gets TIMEOUT. Default: 20.'),
    backoff_ms: z
      .number()
      .positive()
      .max(3_600_000)
      .optional()
      .describe(
        'The delay before the first retry. Doubles with each attempt. Default: scaled to the ' +
          'latency.',
      ),
  })
  .describe('Options of two-phase commit over Raft groups.');

type Written = z.output<typeof optionsSchema>;

export const replicatedCommitEntry: ProtocolEntry = {
  name: 'commit-over-raft',
  description: 'Non-blocking two-phase commit, with votes and decisions stored in Raft groups.',
  create: (mutants) => erase(mutatedReplicated(erase(raft()), mutants)),
  optionsSchema,
  options,
  optionProblems,
  consistency: 'linearizable',
  invariants: [oneFate, votesLast, answerIsCommitted],
  operations: 'list-append',
  // A transaction that runs into a lock starts recovery immediately.
  searchOptions: () => ({ patience: 0 }),
  mutants: replicatedMutants.map((mutant) => mutantEntry('commit-over-raft', mutant)),
};

function options(
  writtenOptions: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
): ReplicatedOptions {
  const written: Written = optionsSchema.parse(writtenOptions);
  const { nodes, latencyMs, syncMs } = facts;
  const all = Array.from({ length: nodes }, (_, i) => nodeName(i));
  const groups = Object.entries(written.groups ?? { g1: all, g2: all }).map(([name, members]) =>
    Object.freeze({ name, members: Object.freeze(members) }),
  );
  const inner = groups.map(
    ({ name, members }) =>
      [
        name,
        raftEntry.options(written.raft ?? {}, { ...facts, nodes: members.length }, []) as Plain,
      ] as const,
  );
  return Object.freeze({
    groups: Object.freeze(groups),
    placement: Object.freeze(written.placement ?? {}),
    inner: Object.freeze(Object.fromEntries(inner)),
    patience: written.patience ?? 5,
    attempts: written.attempts ?? 20,
    backoffMs: written.backoff_ms ?? Math.max(10, Math.ceil(4 * (latencyMs + syncMs))),
  });
}

function optionProblems(writtenOptions: Readonly<Record<string, unknown>>, nodes: number) {
  const { groups, placement, raft: inner = {} }: Written = optionsSchema.parse(writtenOptions);
  const names = Array.from({ length: nodes }, (_, i) => nodeName(i));
  const known = Object.keys(groups ?? { g1: [], g2: [] });
  return [
    ...innerProblems(raftEntry, inner, nodes),
    ...Object.values(groups ?? {})
      .flat()
      .filter((name) => !names.includes(name))
      .map((name) => ({
        option: 'groups',
        message: `expected one of n1 to n${nodes}, found "${name}"`,
      })),
    ...Object.values(placement ?? {})
      .filter((name) => !known.includes(name))
      .map((name) => ({
        option: 'placement',
        message: `expected one of ${known.join(', ')}, found "${name}"`,
      })),
  ];
}
