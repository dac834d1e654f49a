/** Says that the running nodes of a stalled cluster disagree about who its members are. */
import type { World } from '../../engine/index.ts';
import { verb } from '../../faults/index.ts';
import { byName, some } from './format.ts';
import { groupBy } from './group-by.ts';
import type { Seen } from './partitions.ts';

/** Raft (extended), §6, sets no bound for this race. Ongaro's dissertation, §9.6, has pre-votes. */
const REMEDY =
  'if elections keep failing, that may be why, even if each node follows its paper; ' +
  'pre-votes end such a race';

/** The rows about it, or none if all agree. `seen` is null for a node that is down. */
export function differentMembers({ nodeIds }: World, seen: readonly Seen[]): string[] {
  const membersAt = (node: string): string[] => {
    const groups = seen[nodeIds.indexOf(node)]?.electorates ?? [];
    const texts = groups.map((group) => [...group].toSorted(byName).join(' '));
    return texts.some((text) => text !== '') ? [texts.join(' and ')] : [];
  };
  const parties = [...groupBy(nodeIds, membersAt)];
  if (parties.length < 2) return [];
  const texts = parties.map(
    ([members, nodes]) => `${some(nodes)} ${verb(nodes.length, 'takes', 'take')} ${members}`,
  );
  return [`the running nodes use different members: ${texts.join('; ')}`, REMEDY];
}
