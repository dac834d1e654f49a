/** Registers replicated ranges for scenarios, with Raft as the protocol of every group. */
import { z } from 'zod';
import { erase, nodeName } from '../../../sim/engine/index.ts';
import { TOLERANCES } from '../../../sim/faults/index.ts';
import type {
  ClusterFacts,
  OptionProblem,
  ProtocolEntry,
  ScriptCommand,
} from '../../../sim/scenario/index.ts';
import { groupOption, innerTimeouts, mutantEntry, nodeOption } from '../../common/entry.ts';
import { withMutants } from '../../common/index.ts';
import { raftEntry } from '../../raft/entry.ts';
import { rangePartitioningEntry as ranges } from '../ranges/entry.ts';
import { boundaryProblems, rangePromises, rangeWarnings } from '../ranges/entry-promises.ts';
import { raftGroup, type RaftGroup } from '../ranges/entry-raft.ts';
import { rangeRequests } from '../ranges/entry-requests.ts';
import { ownerInvariants } from '../ranges/invariants/index.ts';
import { sessionsMove } from '../ranges/invariants/sessions-move.ts';
import type { RangeOptions } from '../ranges/options.ts';
import { firstHeld } from '../ranges/state.ts';
import { amongOwners, inEachGroup } from './invariants/groups.ts';
import { progress } from './invariants/progress.ts';
import { asksOnce, scanIsWhole } from './invariants/replicas.ts';
import { replicatedMutants } from './mutants.ts';
import { paperRules, switchedRanges, type ReplicatedRules } from './switches.ts';
import type { ReplicatedOptions } from './state.ts';

const GROUP_NAME = /^g\d+$/;
const DEFAULT_GROUP_SIZE = 3;

const ownSchema = z.object({
  groups: z
    .record(groupOption(), z.array(nodeOption()).min(1))
    .optional()
    .describe(
      'The Raft groups, which get the initial ranges round-robin: { g1: [n1, n2, n3], g2: [n3, ' +
        'n4, n5] }. Default: the first three nodes and the last three.',
    ),
  raft: raftEntry.optionsSchema
    .omit({ members: true, reads: true })
    .optional()
    .describe('The Raft options of the directory and the groups.'),
});

type Written = Readonly<Record<string, unknown>>;

export const replicatedRangesEntry: ProtocolEntry = {
  name: 'replicated-ranges',
  description: 'Key ranges that split, merge and move between Raft groups.',
  create(mutants) {
    const rules = withMutants<ReplicatedRules>(paperRules, replicatedMutants, mutants);
    return erase(switchedRanges(raftEntry.create([]), rules));
  },
  tolerates: TOLERANCES,
  optionsSchema: ranges.optionsSchema
    .omit({ owners: true })
    .extend(ownSchema.shape)
    .describe('Options of replicated ranges.'),
  options,
  optionProblems,
  optionWarnings: (written, facts) =>
    rangeWarnings(written, options(written, facts).owner, facts, raftGroupsIn(written, facts)),
  timeouts: (written, facts) => innerTimeouts(raftEntry, raftGroupsIn(written, facts)),
  consistency: 'linearizable',
  promises: (written, facts) =>
    rangePromises(options(written, facts), facts, raftGroupsIn(written, facts), [
      ...ownerInvariants,
      scanIsWhole,
    ]),
  invariants: [
    ...amongOwners([...ownerInvariants, sessionsMove], firstHeld),
    asksOnce,
    scanIsWhole,
    // The view of a group does not show the faults that excuse a wrong count.
    ...inEachGroup(raftEntry.invariants.filter(({ isOnDemand }) => !isOnDemand)),
  ],
  unpromised: [progress],
  internal: [asksOnce.id, ...(raftEntry.internal ?? [])],
  operations: 'map',
  mutants: replicatedMutants.map((mutant) => mutantEntry('replicated-ranges', mutant)),
  searchOptions: (needs) => ({
    directory: ['n1'],
    ...(needs.includes('split') && { search_requests: 'all' }),
  }),
  searchRequests: (written, nodes) =>
    rangeRequests(
      written,
      groupsIn(written, nodes.length).map(([name]) => name),
    ),
  requestProblem,
};

function namesOf(nodes: number): string[] {
  return Array.from({ length: nodes }, (_, i) => nodeName(i));
}

function groupsIn(written: Written, nodes: number): [name: string, members: string[]][] {
  const all = namesOf(nodes);
  const usual = { g1: all.slice(0, DEFAULT_GROUP_SIZE), g2: all.slice(-DEFAULT_GROUP_SIZE) };
  return Object.entries(ownSchema.parse(written).groups ?? usual);
}

function withoutGroups({ groups: _groups, ...shared }: Written): Written {
  return shared;
}

function options(written: Written, facts: ClusterFacts): ReplicatedOptions {
  const { raft: inner = {} } = ownSchema.parse(written);
  const groups = groupsIn(written, facts.nodes).map(([name, members]) => {
    // Each range has its own sessions, so the log needs none.
    const groupFacts = { ...facts, nodes: members.length, deduplicate: false };
    const options = raftEntry.options(inner, groupFacts, []);
    return Object.freeze({ name, members: Object.freeze(members), options });
  });
  const owners = groups.map(({ name }) => name);
  const shared = ranges.options(withoutGroups(written), facts, []) as RangeOptions;
  const owner = Object.freeze({ ...shared, owners: Object.freeze(owners) });
  return Object.freeze({ ...owner, balance: false, groups: Object.freeze(groups), owner });
}

function raftGroupsIn(written: Written, facts: ClusterFacts): RaftGroup[] {
  const { directory, groups } = options(written, facts);
  const all = [directory, ...groups.map(({ members }) => members)];
  return all.map((members) => raftGroup(members, written, facts));
}

function optionProblems(written: Written, nodes: number): OptionProblem[] {
  const names = namesOf(nodes);
  const groups = groupsIn(written, nodes);
  const messages = groups.length === 0 ? ['expected at least one group'] : [];
  for (const [name, members] of groups) {
    if (!GROUP_NAME.test(name)) messages.push(`expected a name such as g1, found "${name}"`);
    for (const [i, member] of members.entries()) {
      if (!names.includes(member))
        messages.push(`expected one of n1 to n${nodes}, found "${member}"`);
      else if (members.indexOf(member) < i) messages.push(`${member} is listed twice in ${name}`);
    }
  }
  const { boundaries = [], ...shared } = withoutGroups(written);
  const owners = groups.map(([name]) => name);
  return [
    ...(ranges.optionProblems?.(shared, nodes, false) ?? []),
    ...boundaryProblems(boundaries as readonly string[], owners),
    ...messages.map((message) => ({ option: 'groups', message })),
  ];
}

function requestProblem(
  command: ScriptCommand,
  nodes: readonly string[],
  written: Written = {},
): string | null {
  // Malformed options are reported at their own place.
  if (!ownSchema.safeParse(written).success) return null;
  const names = groupsIn(written, nodes.length).map(([name]) => name);
  const { type, to } = command;
  if (type === 'move-range' && to !== undefined && !names.includes(String(to))) {
    return `there is no group ${String(to)} (there are: ${names.join(', ')})`;
  }
  return ranges.requestProblem?.(command, names) ?? null;
}
