/** What ranges take over from the Raft of their directory and their groups. */
import type { NodeId } from '../../../sim/engine/index.ts';
import type { ClusterFacts, OptionProblem } from '../../../sim/scenario/index.ts';
import { raftEntry } from '../../raft/entry.ts';

type Written = Readonly<Record<string, unknown>>;

/** A group, with the options and the facts that its Raft gets. */
export interface RaftGroup {
  readonly members: readonly NodeId[];
  readonly raft: Written;
  readonly facts: ClusterFacts;
}

export function raftGroup(
  members: readonly NodeId[],
  written: Written,
  facts: ClusterFacts,
): RaftGroup {
  const raft = (written['raft'] ?? {}) as Written;
  return { members, raft, facts: { ...facts, nodes: members.length } };
}

/** A search does not keep the clocks of an embedded Raft within the bound of its lease. */
export function mayReadStale({ raft, facts }: RaftGroup): boolean {
  return raft['reads'] === 'lease' || raftEntry.promises?.(raft, facts).consistency !== undefined;
}

export function makesProgress(group: RaftGroup): boolean {
  const { members, raft, facts } = group;
  if (strangersIn(group).length > 0 || new Set(members).size < members.length) return false;
  return raftEntry.promises?.(raft, facts).progress ?? true;
}

/** The nodes that `raft.members` names, but that do not run this group. */
function strangersIn({ members, raft }: RaftGroup): NodeId[] {
  return ((raft['members'] ?? []) as readonly NodeId[]).filter((node) => !members.includes(node));
}

export function raftWarnings(groups: readonly RaftGroup[]): OptionProblem[] {
  const ofRaft = groups
    .flatMap(({ raft, facts }) => raftEntry.optionWarnings?.(raft, facts) ?? [])
    .map(({ option, message }) => `${option}: ${message}`);
  const ofStrangers = groups
    .flatMap(strangersIn)
    .map((node) => `members: ${node} is not in the directory, which may then elect no leader`);
  return [...new Set([...ofRaft, ...ofStrangers])].map((message) => ({ option: 'raft', message }));
}
