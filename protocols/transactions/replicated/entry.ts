/** Registers two-phase commit over Raft groups for scenarios. */
import { z } from 'zod';
import { answerIsCommitted } from '../invariants/answer-is-committed.ts';
import { commitIsForgotten } from '../invariants/commit-is-forgotten.ts';
import { replicatedProgress } from '../invariants/progress/replicated.ts';
import { oneFate } from '../invariants/one-fate.ts';
import { votesLast } from '../invariants/votes-last.ts';
import { mutatedReplicated, replicatedMutants } from './mutants.ts';
import type { ReplicatedOptions } from './state.ts';
import { erase, nodeName, type Plain } from '../../../sim/engine/index.ts';
import { TOLERANCES } from '../../../sim/faults/index.ts';
import type { ClusterFacts, OptionProblem } from '../../../sim/scenario/index.ts';
import type { ProtocolEntry, StatedPromises } from '../../../sim/scenario/index.ts';
import {
  groupOption,
  innerProblems,
  innerTimeouts,
  keyOption,
  mutantEntry,
  nodeOption,
} from '../../common/entry.ts';
import { raftEntry } from '../../raft/entry.ts';

const optionsSchema = z
  .strictObject({
    groups: z
      .record(groupOption(), z.array(nodeOption()).min(1))
      .optional()
      .describe(
        'The shards, each a Raft group: { g1: [n1, n2, n3], g2: [n3, n4, n5] }. Default: two ' +
          'groups of all nodes.',
      ),
    placement: z
      .record(keyOption(), groupOption())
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
  create: (mutants) => erase(mutatedReplicated(raftEntry.create([]), mutants)),
  tolerates: TOLERANCES,
  optionsSchema,
  options,
  optionProblems,
  optionWarnings,
  timeouts: (written, facts) => innerTimeouts(raftEntry, groupsIn(written, facts)),
  consistency: 'linearizable',
  promises,
  invariants: [oneFate, votesLast, answerIsCommitted, commitIsForgotten],
  unpromised: [replicatedProgress],
  operations: 'list-append',
  outlivesSessions: true,
  // A transaction that runs into a lock starts recovery immediately.
  searchOptions: (needs) => ({
    patience: 0,
    ...(needs.includes('spare') && { raft: { members: ['n3'] } }),
  }),
  mutants: replicatedMutants.map((mutant) => mutantEntry('commit-over-raft', mutant)),
};

function options(
  writtenOptions: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
): ReplicatedOptions {
  const written: Written = optionsSchema.parse(writtenOptions);
  const groups = groupsIn(written, facts);
  const inner = groups.map(
    (group) => [group.name, raftEntry.options(group.raft, group.facts, []) as Plain] as const,
  );
  return Object.freeze({
    groups: Object.freeze(groups.map(({ name, members }) => Object.freeze({ name, members }))),
    placement: Object.freeze(written.placement ?? {}),
    inner: Object.freeze(Object.fromEntries(inner)),
    patience: written.patience ?? 5,
    attempts: written.attempts ?? 20,
    backoffMs: written.backoff_ms ?? Math.max(10, Math.ceil(4 * (facts.latencyMs + facts.syncMs))),
  });
}

/** A group, with the options and the facts that its Raft gets. */
interface RaftGroup {
  readonly name: string;
  readonly members: readonly string[];
  readonly raft: Readonly<Record<string, unknown>>;
  readonly facts: ClusterFacts;
}

function groupsIn({ groups, raft = {} }: Written, facts: ClusterFacts): RaftGroup[] {
  const all = Array.from({ length: facts.nodes }, (_, i) => nodeName(i));
  return Object.entries(groups ?? { g1: all, g2: all }).map(([name, listed]) => {
    const members = Object.freeze([...new Set(listed)]);
    return { name, members, raft, facts: { ...facts, nodes: members.length } };
  });
}

/** The nodes that `raft.members` names, but that do not run this group. */
function strangersIn({ members, raft }: RaftGroup): readonly string[] {
  return ((raft['members'] ?? []) as readonly string[]).filter((node) => !members.includes(node));
}

/** A transaction over several rows validates its reads, but one of a single row trusts Raft. */
function promises(written: Written, facts: ClusterFacts): StatedPromises {
  const groups = groupsIn(written, facts);
  const inner = groups.map((group) => raftEntry.promises?.(group.raft, group.facts) ?? {});
  // A search does not keep the clocks and timers of an embedded Raft within a lease's bound.
  const leases = written.raft?.['reads'] === 'lease';
  const mayBeStale = leases || inner.some(({ consistency }) => consistency === 'nothing');
  const elects = groups.every((group) => strangersIn(group).length === 0);
  return {
    atRisk: mayBeStale ? ['history/linearizable'] : [],
    progress: elects && inner.every(({ progress = true }) => progress),
    kept: [replicatedProgress.id],
  };
}

function optionWarnings(written: Written, facts: ClusterFacts): OptionProblem[] {
  const groups = groupsIn(written, facts);
  const ofRaft = groups
    .flatMap((group) => raftEntry.optionWarnings?.(group.raft, group.facts) ?? [])
    .map(({ option, message }) => `${option}: ${message}`);
  const ofStrangers = groups.flatMap((group) =>
    strangersIn(group).map(
      (node) =>
        `members: ${node} is not in the group ${group.name}, which may then elect no leader`,
    ),
  );
  const ofRepeats = Object.entries(written.groups ?? {})
    .filter(([, listed]) => new Set(listed).size < listed.length)
    .map(([name]) => ({
      option: 'groups',
      message: `${name} lists a node twice, which counts once`,
    }));
  const inner = [...new Set([...ofRaft, ...ofStrangers])];
  return [...ofRepeats, ...inner.map((message) => ({ option: 'raft', message }))];
}

function optionProblems(writtenOptions: Readonly<Record<string, unknown>>, nodes: number) {
  const { groups, placement, raft: inner = {} }: Written = optionsSchema.parse(writtenOptions);
  const names = Array.from({ length: nodes }, (_, i) => nodeName(i));
  const known = Object.keys(groups ?? { g1: [], g2: [] });
  return [
    ...innerProblems(raftEntry, inner, nodes),
    ...(known.length === 0 ? [{ option: 'groups', message: 'expected at least one group' }] : []),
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
